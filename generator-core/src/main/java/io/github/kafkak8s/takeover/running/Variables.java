package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables of a container whose values the input has.
 *
 * @param values by name
 */
record Variables(Map<String, String> values) {
    /** As Kubernetes writes them, and as shells do. */
    private static final Pattern REFERENCE = Pattern.compile(
            "[$](?:[(][A-Za-z_][A-Za-z0-9_.-]*[)]|[{][A-Za-z_][A-Za-z0-9_]*[}]|[A-Za-z_][A-Za-z0-9_]*)");

    /** Kubernetes allows no longer ones either; variables that double each other would fill the memory. */
    private static final int MOST_CHARACTERS = 1_000_000;

    static Variables of(KafkaSet set) {
        Variables variables = new Variables(new LinkedHashMap<>());
        if (set.replicas() == 1) {
            variables.values.put("HOSTNAME", set.pods().get(0));
        }
        fields(set).forEach((name, variable) -> {
            String value = KafkaSettings.value(variable);
            String field = variable.text("valueFrom", "fieldRef", "fieldPath");
            if (!value.isEmpty()) {
                // Like Kubernetes, which knows the variables above only.
                variables.values.put(name, variables.expand(value));
            } else if (field.equals("metadata.namespace")) {
                variables.values.put(name, set.namespace());
            } else if (field.equals("metadata.name") && set.replicas() == 1) {
                variables.values.put(name, set.pods().get(0));
            }
        });
        return variables;
    }

    /** Those of ConfigMaps and its own ones by name, each where its value is. The last of a name wins. */
    static Map<String, Field> fields(KafkaSet set) {
        KubernetesObjects objects = set.objects();
        Map<String, Field> fields = new LinkedHashMap<>();
        for (Field source : set.container().items("envFrom")) {
            String prefix = source.text("prefix");
            objects.find("ConfigMap", source.text("configMapRef", "name"))
                    .or(() -> HiddenSettings.copy(set, source.text("secretRef", "name")))
                    .map(configMap -> configMap.entries("data"))
                    .ifPresent(data -> data.forEach((name, value) -> fields.put(prefix + name, value)));
        }
        for (Field variable : set.container().items("env")) {
            Field reference = variable.at("valueFrom", "configMapKeyRef");
            Field secret = variable.at("valueFrom", "secretKeyRef");
            fields.put(
                    variable.name(),
                    objects.find("ConfigMap", reference.name())
                            .map(configMap -> configMap.at("data", reference.text("key")))
                            .or(() -> HiddenSettings.copy(set, secret.name())
                                    .map(copy -> copy.at("data", secret.text("key"))))
                            .filter(Field::isPresent)
                            .orElse(variable));
        }
        return fields;
    }

    /** The text with the values of all that are known. */
    String expand(String text) {
        Matcher reference = REFERENCE.matcher(text);
        StringBuilder expanded = new StringBuilder();
        while (reference.find() && expanded.length() < MOST_CHARACTERS) {
            String name = reference.group().replaceAll("[$(){}]", "");
            reference.appendReplacement(
                    expanded, Matcher.quoteReplacement(values.getOrDefault(name, reference.group())));
        }
        reference.appendTail(expanded);
        return expanded.toString();
    }
}
