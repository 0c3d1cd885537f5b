package io.github.kafkak8s.changes.settings;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.yaml.Part;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Settings with which Kafka turns away clients that work today, or gives them less than they rely on. */
final class ClientLimits {
    /** What a lower value does, by the key of the brokers' setting. */
    private static final SortedMap<String, String> LOWER = new TreeMap<>(Map.of(
            "log.cleaner.delete.retention.ms", "Slow consumers of compacted topics can then miss deletions.",
            "max.connections", "Clients beyond this limit cannot connect.",
            "max.connections.per.ip", "Clients beyond this limit cannot connect.",
            "message.max.bytes", "Kafka then rejects larger records.",
            "min.insync.replicas", "Acknowledged records then survive the loss of fewer brokers.",
            "socket.request.max.bytes", "Kafka then rejects larger requests."));

    /** The keys of the same settings in a topic. */
    private static final Map<String, String> OF_TOPICS = Map.of(
            "log.cleaner.delete.retention.ms", "delete.retention.ms",
            "message.max.bytes", "max.message.bytes",
            "min.insync.replicas", "min.insync.replicas");

    private static final List<String> TLS = List.of("ssl.cipher.suites", "ssl.enabled.protocols");

    private ClientLimits() {}

    static void ofBrokers(RunningCluster after, RunningSet was, RunningSet is, Findings findings) {
        LOWER.forEach((key, effect) -> {
            // SettingChanges explains min.insync.replicas, which brokers may ignore.
            if (!key.equals("min.insync.replicas")
                    && number(after, is.settings(), key) < number(after, was.settings(), key)) {
                findings.note(Effect.ONE_WAY, is.name() + ": " + key + " gets a lower value. " + effect);
            }
        });
        for (String key : TLS) {
            List<String> now = List.of(is.setting(key).split(" *, *", -1));
            if (!is.setting(key).isEmpty()
                    && !now.containsAll(List.of(was.setting(key).split(" *, *", -1)))) {
                findings.note(
                        Effect.ONE_WAY,
                        is.name() + ": clients that support nothing in the new " + key + " cannot connect.");
            }
        }
    }

    /** Compares the settings of a topic that both renderings have. Where the topic has none, the brokers' setting applies. */
    static void ofTopic(
            RunningCluster after, String path, Part old, Part now, Map<String, String> brokers, Findings findings) {
        LOWER.forEach((key, effect) -> {
            String own = OF_TOPICS.get(key);
            if (own == null) {
                return;
            }
            long standard = number(after, brokers, key);
            if (LossySettings.number(now.texts(), own, standard) < LossySettings.number(old.texts(), own, standard)) {
                findings.note(Effect.ONE_WAY, path + ": " + own + " gets a lower value. " + effect);
            }
        });
    }

    private static long number(RunningCluster cluster, Map<String, String> settings, String key) {
        long standard = cluster.version()
                .flatMap(version -> BrokerKeys.of(version).number(Map.of(), key))
                .map(BigDecimal::longValue)
                .orElse(Long.MAX_VALUE);
        long number = LossySettings.number(settings, key, standard);
        // A reference to a file or a variable is no number.
        return number < 0 ? standard : number;
    }
}
