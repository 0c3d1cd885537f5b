package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.StatedSetting.Effect;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A setting that the manifests state, but that the brokers do not run with.
 *
 * @param reason what happens instead
 */
public record IdleSetting(Field field, String reason) {
    /** Scripts replace what the manifests state for these. */
    private static final Set<String> PER_POD = Set.of("advertised.listeners", "broker.id", "node.id");

    public static List<IdleSetting> of(KafkaSet set) {
        return KafkaSettings.stated(set).stream()
                .flatMap(stated -> (set.isCollected() ? contradiction(stated, set) : ignored(stated, set))
                        .map(reason -> new IdleSetting(stated.field(), reason)).stream())
                .toList();
    }

    private static Optional<String> ignored(StatedSetting stated, KafkaSet set) {
        if (stated.effect() != Effect.IGNORED) {
            return Optional.empty();
        }
        if (stated.key().equals("log.dir") && set.distribution().setsLogDirs() && KafkaSettings.areVariables(set)) {
            return Optional.of("it had no effect, because the old image sets log.dirs, which overrides log.dir");
        }
        return Optional.of(
                KafkaSettings.areVariables(set)
                        ? "it had no effect, because the old image does not read it"
                        : "it had no effect, because Bitnami images ignore this environment variable when you provide server.properties");
    }

    private static Optional<String> contradiction(StatedSetting stated, KafkaSet set) {
        String key = stated.key();
        String value = KafkaSettings.value(stated.field());
        List<String> running = set.values(key);
        if (PER_POD.contains(key) || !SettingKeys.isKnown(key) || running.contains(value)) {
            return Optional.empty();
        } else if (running.equals(List.of(""))) {
            return Optional.of("it has no effect, because the pods run without " + key);
        }
        boolean isComparable =
                !value.isEmpty() && !KafkaSettings.isComputed(value) && !KafkaSettings.isComputed(running.get(0));
        return Optional.of("it says " + value + ", but the pods run with " + key + "=" + String.join(" or ", running))
                .filter(reason -> isComparable);
    }
}
