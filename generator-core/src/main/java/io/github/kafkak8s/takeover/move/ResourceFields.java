package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.takeover.description.Choices;
import io.github.kafkak8s.takeover.description.SettingOptions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the custom resources of all operators say in the same way. */
record ResourceFields(Choices choices) {
    static JavaExpression<KafkaCluster> named(Resource resource) {
        resource.object().keep("apiVersion");
        resource.object().keep("metadata", "namespace");
        resource.object().at("metadata", "name").became(Outcome.OURS, "the new cluster needs a name of its own");
        return NewCluster.named(resource.name(), resource.objects().namespace());
    }

    void setting(Map<String, String> settings, Field field, String key) {
        SettingOptions.setting(choices, field, "brokers", key, field.text())
                .ifPresent(value -> settings.put(key, value));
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
            // What brokers have by default, and ours do not: with two copies, one may be away.
            config.put(SettingOptions.MIN_INSYNC, "1");
        }
        field.entries("config").forEach((key, value) -> {
            if (key.equals("message.format.version")) {
                value.became(Outcome.OURS, "the new cluster writes the current format");
            } else if (key.startsWith("message.timestamp.")) {
                value.became(Outcome.LEFT, SettingOptions.AFTER_THE_SWITCH);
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
