package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.takeover.comparison.Acls;
import io.github.kafkak8s.takeover.comparison.OldSettings;
import io.github.kafkak8s.takeover.comparison.SettingKind;
import io.github.kafkak8s.takeover.description.Choices;
import io.github.kafkak8s.takeover.description.SettingOptions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import io.github.kafkak8s.takeover.running.SettingKeys;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the custom resources of all operators say in the same way. */
record ResourceFields(Choices choices, OldSettings old) {
    static JavaExpression<KafkaCluster> named(Resource resource) {
        resource.object().keep("apiVersion");
        resource.object().keep("metadata", "namespace");
        resource.object().at("metadata", "name").became(Outcome.OURS, "the new cluster needs a name of its own");
        return NewCluster.named(resource.name(), resource.objects().namespace());
    }

    /** The settings of all brokers. A custom resource contains only what its author chose, so stated defaults stay. */
    SortedMap<String, String> settings(KafkaVersion version, ImportProblems findings) {
        SortedMap<String, String> settings = new TreeMap<>();
        old.values().forEach((key, value) -> {
            Field field = old.fields().get(key);
            SettingKind kind = SettingKind.of(key, true);
            if (SettingKeys.namesForeignClass(value)) {
                new SettingOptions(version, choices, findings).leaveClass(key, field, value);
            } else if (kind != SettingKind.OF_OLD_CLUSTER
                    && kind != SettingKind.OF_TIMESTAMPS
                    && !key.equals(Acls.AUTHORIZER)) {
                choices.setting(field, "brokers", key, value).ifPresent(valid -> settings.put(key, valid));
            }
        });
        choices.addCarried("brokers", settings);
        return settings;
    }

    JavaExpression<Brokers> brokers(Field count, String path) {
        return JavaExpression.of(
                Brokers::of,
                choices.take(count, path + ".count", Integer::valueOf).orElse(3));
    }

    static JavaExpression<Topic> topic(Field field, Field name, Field replicas) {
        JavaExpression<Topic> topic = JavaExpression.of(
                        Topic::named, name.keep().text())
                .callIfPresent(Topic::partitions, number(field.at("partitions")))
                .callIfPresent(Topic::replicationFactor, number(replicas));
        SortedMap<String, String> config = new TreeMap<>();
        if (topic.value().replicationFactor().equals(Optional.of(2))) {
            // The rules refuse a topic that cannot accept writes while one replica is down.
            config.put(SettingOptions.MIN_INSYNC, "1");
        }
        field.entries("config").forEach((key, value) -> {
            if (key.equals("message.format.version")) {
                value.became(Outcome.OURS, "the new cluster writes the current format");
            } else if (key.startsWith("message.timestamp.")) {
                value.became(Outcome.LEFT, SettingKind.OF_TIMESTAMPS.reason());
            } else {
                config.put(key, value.keep().text());
            }
        });
        for (Map.Entry<String, String> setting : config.entrySet()) {
            topic = topic.call(Topic::config, setting.getKey(), setting.getValue());
        }
        return topic;
    }

    static Optional<Integer> number(Field field) {
        return field.given()
                .filter(text -> text.matches("[0-9]{1,6}"))
                .map(text -> Integer.valueOf(field.keep().text()));
    }
}
