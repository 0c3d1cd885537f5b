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

/** Settings with which Kafka turns away clients that work today, or gives them less than they rely on. */
public final class ClientLimits {
    /** The limits that the plan and a chart's notes both compare. */
    public static final List<Limit> ALL = List.of(
            new Limit(
                    "log.cleaner.delete.retention.ms",
                    "delete.retention.ms",
                    "Slow consumers of compacted topics can then miss deletions."),
            new Limit("max.connections", "", "Clients beyond this limit cannot connect."),
            new Limit("max.connections.per.ip", "", "Clients beyond this limit cannot connect."),
            new Limit("message.max.bytes", "max.message.bytes", "Kafka then rejects larger records."),
            new Limit(
                    "min.insync.replicas",
                    "min.insync.replicas",
                    "Acknowledged records then survive the loss of fewer brokers."),
            new Limit("socket.request.max.bytes", "", "Kafka then rejects larger requests."));

    private static final List<String> TLS = List.of("ssl.cipher.suites", "ssl.enabled.protocols");

    /**
     * A setting that is a limit.
     *
     * @param key of the brokers' setting
     * @param ofTopics the key of the same setting in a topic; empty if topics have none
     * @param effect what a lower value does
     */
    public record Limit(String key, String ofTopics, String effect) {}

    private ClientLimits() {}

    static void ofBrokers(RunningCluster after, RunningSet was, RunningSet is, Findings findings) {
        for (Limit limit : ALL) {
            String key = limit.key();
            // SettingChanges explains min.insync.replicas, which brokers may ignore.
            if (!key.equals("min.insync.replicas")
                    && number(after, is.settings(), key) < number(after, was.settings(), key)) {
                findings.note(Effect.ONE_WAY, is.name() + ": " + key + " gets a lower value. " + limit.effect());
            }
        }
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
            RunningCluster after,
            String path,
            Part old,
            Part now,
            Map<String, String> brokers,
            Map<String, String> next,
            Findings findings) {
        for (Limit limit : ALL) {
            String own = limit.ofTopics();
            long was = LossySettings.number(old.texts(), own, number(after, brokers, limit.key()));
            long is = LossySettings.number(now.texts(), own, number(after, next, limit.key()));
            if (is < was && (old.texts().containsKey(own) || now.texts().containsKey(own))) {
                findings.note(Effect.ONE_WAY, path + ": " + own + " gets a lower value. " + limit.effect());
            }
        }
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
