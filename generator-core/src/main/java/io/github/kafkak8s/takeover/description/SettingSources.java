package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.HiddenSettings;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.KafkaSettings;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Files, scripts and sources of variables that may have settings which the input does not show. */
final class SettingSources {
    private static final String MISSING = "this ConfigMap is missing from the input and may contain Kafka settings."
            + " Add the ConfigMap to the input, or add its settings to the description yourself.";

    /** How scripts of Bitnami's charts set it: in a ConfigMap, and from chart 32 on in an init container. */
    private static final Pattern RACK =
            Pattern.compile("export (KAFKA_CFG_)?BROKER_RACK=|_conf_set .{0,40}broker\\.rack");

    private SettingSources() {}

    static void check(KafkaSet set, ImportProblems findings) {
        // Bitnami's charts add it to the file of settings.
        set.pod().items("volumes").stream()
                .filter(volume -> volume.name().equals("kafka-secret-config")
                        && volume.at("secret").isPresent())
                .forEach(volume -> findings.add(
                        "settings:" + volume.text("secret", "secretName"),
                        volume,
                        "this Secret contains Kafka settings, and import does not read Secrets."
                                + " Add the settings to the description yourself; see docs/configuration.md."));
        set.configMaps()
                .filter(mounted ->
                        set.objects().find("ConfigMap", mounted.name()).isEmpty())
                .forEach(mounted -> findings.add("files:" + mounted.name(), mounted, MISSING));
        Stream<Field> initScripts = set.pod().items("initContainers").stream()
                .flatMap(init -> Stream.concat(init.items("command").stream(), init.items("args").stream()));
        Stream.concat(set.configuration(), initScripts)
                .filter(script -> RACK.matcher(script.text()).find())
                .findFirst()
                .ifPresent(script -> findings.add(
                        "setting:broker.rack",
                        script,
                        "this script sets broker.rack at startup, but the new brokers would have no rack."
                                + " Add rack(…) to the description; see docs/scheduling.md."));
        for (Field source : set.container().items("envFrom")) {
            String secret = source.text("secretRef", "name");
            String configMap = source.text("configMapRef", "name");
            if (!KafkaSettings.areVariables(set)) {
                source.became(
                        Outcome.LEFT,
                        "these environment variables are not Kafka settings."
                                + " If you still need them, use envFromSecret(…) or env(…)");
            } else if (HiddenSettings.copy(set, secret).isPresent()) {
                source.became(Outcome.OURS, "import read the settings from the copy of this Secret in the input");
            } else if (!secret.isEmpty()) {
                findings.add(
                        "variables:" + secret,
                        source,
                        "this Secret may contain Kafka settings, and import does not read Secrets."
                                + " Add any such settings to the description yourself; see docs/configuration.md.");
            } else if (set.objects().find("ConfigMap", configMap).isEmpty()) {
                findings.add("variables:" + configMap, source, MISSING);
            } else {
                source.became(Outcome.OURS, "import read the settings from this ConfigMap");
            }
        }
    }
}
