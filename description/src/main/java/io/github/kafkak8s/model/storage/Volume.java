package io.github.kafkak8s.model.storage;

import java.util.List;

/**
 * A single data volume for each pod. It is a {@linkplain Storage#claim new claim}, an {@linkplain Storage#existingClaim existing claim}, a
 * {@linkplain Storage#hostPath directory} or {@linkplain Storage#local disk} on a node, or an {@linkplain Storage#emptyDir() emptyDir}.
 */
public sealed interface Volume extends Storage permits Claim, EmptyDir, ExistingClaim, HostPathVolumes, LocalVolumes {
    @Override
    default List<Volume> volumes() {
        return List.of(this);
    }
}
