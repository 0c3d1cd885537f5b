package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the part of {@code start.sh} that stops a pod if its settings name an empty folder while its data is in another folder. Kafka
 * would format and use the empty folder. Other nodes would then treat the missing data as deleted, and discard their own replicas.
 */
final class DataFolders {
    private DataFolders() {}

    static String guard(PodSet podSet) {
        List<DataVolume> volumes = DataVolume.of(podSet);
        String folders = volumes.stream()
                .map(DataVolume::mountPath)
                .map(path -> path + " " + path + "/* " + path + "/*/*")
                .collect(Collectors.joining(" "));
        return TextFile.of(DataFolders.class, "data-folders.sh")
                .with("FOLDERS", folders)
                .when("CONTROLLER_WITH_SEVERAL_VOLUMES", podSet.isQuorum() && volumes.size() > 1)
                .text();
    }
}
