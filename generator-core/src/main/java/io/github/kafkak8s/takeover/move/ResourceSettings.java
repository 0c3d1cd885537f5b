package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.takeover.comparison.Acls;
import io.github.kafkak8s.takeover.comparison.OldSettings;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.ImageVersion;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Translates the fields of a custom resource into the broker settings that its operator writes. */
final class ResourceSettings {
    private ResourceSettings() {}

    static OldSettings of(Resource resource) {
        return resource.isOfStrimzi() ? ofStrimzi(resource.object()) : ofKafkacluster(resource.object());
    }

    private static OldSettings ofStrimzi(Field object) {
        Field kafka = object.at("spec", "kafka");
        Map<String, Field> fields = new TreeMap<>(kafka.entries("config"));
        Map<String, String> values = texts(fields);
        Field authorization = kafka.at("authorization");
        if (authorization.isPresent()) {
            String type = authorization.text("type");
            fields.put(Acls.AUTHORIZER, authorization.at("type"));
            values.put(
                    Acls.AUTHORIZER,
                    type.equals("simple") ? TlsConfig.ACLS_IN_KRAFT : "an authorizer of the type " + type);
            fields.put(Acls.SUPER_USERS, authorization.at("superUsers"));
            values.put(
                    Acls.SUPER_USERS,
                    authorization.items("superUsers").stream()
                            .map(user -> "User:" + user.text())
                            .collect(Collectors.joining(";")));
        }
        return new OldSettings(object, fields, values, ImageVersion.parse(kafka.text("version")));
    }

    private static OldSettings ofKafkacluster(Field object) {
        Map<String, Field> fields = new TreeMap<>();
        object.entries("spec", "kafkaOptions").forEach((option, field) -> {
            // As in logRetentionHours.
            String key = option.replaceAll("([A-Z])", ".$1").toLowerCase(Locale.ROOT);
            fields.put(key.equals("auto.create.topics") ? "auto.create.topics.enable" : key, field);
        });
        fields.putIfAbsent("leader.imbalance.check.interval.seconds", object.at("spec", "leaderImbalanceInterval"));
        Map<String, String> values = texts(fields);
        Field ratio = object.at("spec", "leaderImbalanceRatio");
        if (ratio.text().matches("[0-9]*[.]?[0-9]{1,20}")) {
            String key = "leader.imbalance.per.broker.percentage";
            fields.put(key, ratio);
            values.put(key, Long.toString(Math.round(Double.parseDouble(ratio.text()) * 100)));
        }
        return new OldSettings(object, fields, values, Optional.empty());
    }

    private static Map<String, String> texts(Map<String, Field> fields) {
        Map<String, String> texts = new TreeMap<>();
        fields.forEach((key, field) -> texts.put(key, field.text().strip()));
        return texts;
    }
}
