package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.takeover.comparison.KafkaDefaults;
import io.github.kafkak8s.takeover.comparison.SettingKind;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.ImageVersion;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.SettingKeys;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The broker settings that a description states. The comparison with the rendering adds missing settings, and gives the verdicts. */
public record SettingOptions(KafkaVersion version, Choices choices, ImportProblems findings) {
    public static final String MIN_INSYNC = "min.insync.replicas";
    private static final String OF_CONFLUENT = "io.confluent.metrics.reporter.ConfluentMetricsReporter";

    /** Comments for people, by key or by key and value. */
    private static final Map<String, String> REASONS = Map.of(
            RenderedKeys.PROTOCOL_VERSION,
            "Remove this once all brokers are replaced and you no longer need to roll back.",
            MIN_INSYNC + "=1",
            "As before, topics with two replicas accept writes while one replica is down.");

    /** Those of the brokers, which all pools have as well. */
    SortedMap<String, String> ofBrokers(KafkaSet set) {
        SortedMap<String, String> settings = of(set, "brokers", Map.of());
        String line = set.version().map(ImageVersion::line).orElse(version.line());
        // Brokers of two versions understand each other, and there is a way back, only while all speak as the old one.
        if (set.isWithZooKeeper()
                && !line.equals(version.line())
                && set.setting(RenderedKeys.PROTOCOL_VERSION).isEmpty()) {
            // Before Kafka 1.0, a protocol version has three numbers.
            settings.put(RenderedKeys.PROTOCOL_VERSION, line.startsWith("0.") ? line + ".0" : line);
        }
        return settings;
    }

    /** Those of a new cluster that copies the records. */
    public SortedMap<String, String> ofNewCluster(KafkaSet set) {
        return of(set, "brokers", Map.of(), true);
    }

    /** @param inherited those of all brokers, which a pool need not repeat */
    SortedMap<String, String> of(KafkaSet set, String path, Map<String, String> inherited) {
        return of(set, path, inherited, false);
    }

    private SortedMap<String, String> of(KafkaSet set, String path, Map<String, String> inherited, boolean isMove) {
        SettingSources.check(set, findings);
        SortedMap<String, String> settings = new TreeMap<>();
        set.settings().forEach((key, field) -> {
            String value = set.setting(key).orElse("");
            SettingKind kind = SettingKind.of(key, isMove);
            // The generator chooses at most three replicas, which must not lower a replication factor.
            boolean exceedsOurs = kind == SettingKind.OF_NEW_TOPICS && value.matches("[4-9]|[1-9][0-9]+");
            if (kind != SettingKind.CARRIED && !exceedsOurs) {
                return;
            }
            Optional<String> doubt = SettingSources.doubt(set, key);
            boolean isRedundant = value.equals(inherited.getOrDefault(
                            key, KafkaDefaults.of(version).get(key)))
                    || BrokerKeys.winners(key).stream()
                            .anyMatch(winner -> set.setting(winner).isPresent());
            if (doubt.isPresent()) {
                findings.add("setting:" + key, field, doubt.get());
            } else if (SettingKeys.namesForeignClass(value)) {
                leaveClass(key, field, value);
            } else if (!isRedundant) {
                choices.setting(field, path, key, value).ifPresent(valid -> settings.put(key, valid));
            }
        });
        choices.addCarried(path, settings);
        return settings;
    }

    /** Says why a setting is left out whose class the new image lacks. */
    public void leaveClass(String key, Field field, String value) {
        if (key.equals("metric.reporters") && value.equals(OF_CONFLUENT)) {
            field.became(
                    Outcome.LEFT,
                    "Confluent's chart sets this reporter by default, but the new image does not contain its class");
        } else {
            findings.add(
                    "setting:" + key,
                    field,
                    "the new image does not contain this class. Use a custom image that contains it, and add"
                            + " its settings with plugin(key, value).");
        }
    }

    /** Adds all settings to brokers, which have none yet. */
    public static JavaExpression<Brokers> write(Map<String, String> settings, JavaExpression<Brokers> brokers) {
        return brokers.change(Brokers::config, "c", BrokerConfig.empty(), config -> {
            JavaExpression<BrokerConfig> all = config;
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                String reason = REASONS.getOrDefault(setting.getKey(), REASONS.getOrDefault(setting.toString(), ""));
                all = all.because(reason).call(BrokerConfig::set, setting.getKey(), setting.getValue());
            }
            return all;
        });
    }
}
