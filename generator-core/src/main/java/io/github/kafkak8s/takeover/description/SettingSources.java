package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.collected.RunningSettings;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.HiddenSettings;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.KafkaSettings;
import io.github.kafkak8s.takeover.running.StatedSetting;
import java.util.List;
import java.util.Optional;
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

    /** Why the input does not tell which value a setting has in all pods. */
    static Optional<String> doubt(KafkaSet set, String key) {
        List<String> values = set.values(key);
        String value = values.get(0);
        String yourself = "add the setting to the description yourself";
        if (values.size() > 1) {
            return Optional.of("the pods run with different values, " + values + ". Choose one, and " + yourself + ".");
        } else if (set.isCollected()) {
            return Optional.of(
                            "the value is secret, or comes from a config provider. Look it up, and " + yourself + ".")
                    .filter(reason -> value.startsWith(RunningSettings.HIDDEN) || value.contains("${"));
        } else if (value.isEmpty() && set.settings().get(key).at("valueFrom").isPresent()) {
            return Optional.of("the value comes from a Secret, or from a ConfigMap that is missing from the input."
                    + " Add the ConfigMap to the input, or " + yourself + ".");
        }
        return Optional.of("only the running pod knows this value. Either " + yourself + ", or " + RunningPods.COLLECT)
                .filter(reason -> KafkaSettings.isComputed(value));
    }

    static void check(KafkaSet set, ImportProblems findings) {
        if (set.isCollected()) {
            return;
        }
        for (StatedSetting setting : KafkaSettings.doubtful(set)) {
            findings.add(
                    "setting:" + setting.key(),
                    setting.field(),
                    "import cannot tell whether the old brokers read this setting. If they do not, it would delete records that"
                            + " they keep. If they do, add it to the description yourself. To find out, "
                            + RunningPods.COLLECT);
        }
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
        // The entrypoint of wurstmeister's image runs the command in this variable.
        Stream<Field> command = Stream.of(set.variable("RACK_COMMAND")).filter(Field::isPresent);
        Stream.concat(
                        Stream.concat(set.configuration(), initScripts)
                                .filter(script -> RACK.matcher(script.text()).find()),
                        command)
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
