package io.github.kafkak8s.chart.values.schema;

import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.SecurityKeys;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The schema of broker settings: the keys of one Kafka version, with what each value must be. */
public final class ConfigSchema {
    private static final String CHARACTER = "([!-\\[\\]-~]|\\\\\\\\|\\\\u[0-9a-f]{4})";
    /** A value as it stands in a properties file: ASCII, and backslashes and outer blanks after a backslash. */
    private static final String ESCAPED = "(\\\\ |" + CHARACTER + ")( *" + CHARACTER + ")*( *\\\\ )?";

    static final String REFERENCE = "|^\\$\\{[A-Za-z0-9_-]+:([ -\\[\\]-z|~]|\\\\\\\\|\\\\u[0-9a-f]{4})+}$";

    private static final String LINE = "a single line, as in server.properties";

    private ConfigSchema() {}

    public static Map<String, Object> of(KafkaCluster cluster) {
        Layout layout = Layout.of(cluster);
        Map<String, Object> properties = new LinkedHashMap<>();
        SettableKeys.of(layout).forEach((key, setting) -> properties.put(key, schema(key, setting)));
        if (!layout.isWithZooKeeper()) {
            properties.remove(SettableKeys.OF_ZOOKEEPER);
            properties.remove(ServerProperties.ZOOKEEPER_TIMEOUT);
        }
        Map<String, String> written = ServerProperties.owned(layout.brokers());
        ServerProperties.SWITCHES.forEach((key, off) -> {
            if (BrokerKeys.of(cluster.version()).find(key).isPresent() && off.equals(written.get(key))) {
                properties.put(key, Schemas.ordered("enum", List.of(Boolean.valueOf(off), off)));
            }
        });
        properties.put(
                EffectiveConfig.LOG_DIRS,
                Schemas.never(
                        "set in the Java description: with a different directory, brokers start without their records"));
        properties.computeIfPresent("cordoned.log.dirs", (key, any) -> folders(layout));
        Map<String, Object> prefixed = new LinkedHashMap<>();
        SettableKeys.patterns(layout).forEach(pattern -> prefixed.put(pattern, Schemas.reference("any")));
        prefixed.put("^allow\\.everyone\\.if\\.no\\.acl\\.found$", Schemas.reference("flag"));
        prefixed.put(SecretPatterns.NAME, Schemas.reference("secret"));
        prefixed.put(
                "^rlmm\\.config\\.remote\\.log\\.metadata\\.topic\\.num\\.partitions$",
                Schemas.never(
                        "set in the Java description: with a different number, brokers cannot find their data in remote storage"));
        prefixed.put(
                SecurityKeys.refused(layout),
                Schemas.never(
                        layout.hasAnyCertificates()
                                ? "set in the Java description"
                                : "removed, because no listener uses TLS or authentication"));
        properties.replaceAll((key, schema) -> Schemas.orNull(schema));
        Map<String, Object> schema = Schemas.closed(properties);
        schema.put("patternProperties", prefixed);
        return schema;
    }

    /** Some of the folders that all brokers have, or a star for all. */
    private static Map<String, Object> folders(Layout layout) {
        String folder = layout.allBrokers().stream()
                .map(podSet -> List.of(ServerProperties.logDirs(podSet).split(" *, *")))
                .reduce((some, others) -> some.stream().filter(others::contains).toList())
                .orElseThrow()
                .stream()
                .map(path -> path.strip().replaceAll("[^A-Za-z0-9/_-]", "\\\\$0"))
                .collect(Collectors.joining("|", "(", ")"));
        return Schemas.pattern(
                "^([*]|" + folder + "( *, *" + folder + ")*)?$" + REFERENCE, "directories from log.dirs, or *");
    }

    /** The settings of a topic, for one Kafka version. */
    public static Map<String, Object> ofTopics(KafkaVersion version) {
        Map<String, Object> keys = new LinkedHashMap<>();
        SettableKeys.ofTopics(version).forEach((key, setting) -> keys.put(key, schema(key, setting)));
        return Schemas.closed(keys);
    }

    /** What the references of {@link #of} refer to. */
    public static Map<String, Object> definitions() {
        Map<String, Object> decimal = Schemas.pattern(
                "^[+-]?([0-9]{1,19}[.]?[0-9]{0,19}|[.][0-9]{1,19})([Ee][+-]?[0-9]{1,3})?$" + REFERENCE, "a number");
        Map<String, Object> secret =
                Schemas.pattern(REFERENCE.substring(1), "a config provider reference such as ${file:/path:key}");
        Map<String, Object> any = Schemas.pattern("^(" + ESCAPED + ")?$", LINE);
        any.put("type", List.of("string", "number", "boolean"));
        Map<String, Object> definitions = Schemas.ordered(
                "flag", flag(),
                "decimal", Schemas.or("number", -WholeNumbers.EXACT, WholeNumbers.EXACT, decimal),
                "secret", secret,
                "text", Schemas.pattern("^(" + ESCAPED + ")?$", LINE),
                "any", any,
                "placed", Schemas.pattern("^" + ESCAPED + "$", LINE));
        definitions.putAll(WholeNumbers.definitions());
        definitions.replaceAll((name, schema) -> Schemas.orNull(schema));
        return definitions;
    }

    private static Map<String, Object> flag() {
        Map<String, Object> flag = Schemas.pattern("^(true|false)$" + REFERENCE, "true or false");
        flag.put("type", List.of("string", "boolean"));
        return flag;
    }

    static Map<String, Object> schema(String key, BrokerKey setting) {
        if (!setting.choices().isEmpty()) {
            String words = "(" + String.join("|", setting.choices()).replace("+", "\\+") + ")";
            String more = setting.type().equals("LIST") ? "( *, *" + words + ")*" : "";
            Map<String, Object> schema = Schemas.pattern(
                    "^" + (setting.isOptional() ? "(" + words + more + ")?" : words + more) + "$" + REFERENCE,
                    (more.isEmpty() ? "one of " : "one or more of ") + String.join(", ", setting.choices()));
            // For the completion in editors.
            schema.put("examples", setting.choices());
            return schema;
        }
        return switch (setting.type()) {
            case "BOOLEAN" -> setting.patterns().isEmpty() ? Schemas.reference("flag") : flag(setting.patterns());
            case "SHORT", "INT", "LONG" -> WholeNumbers.schema(setting.range().orElseThrow());
            case "DOUBLE" -> Schemas.reference("decimal");
            case "PASSWORD" -> Schemas.reference("secret");
            default ->
                text(Schemas.reference(ServerProperties.PLACED.contains(key) ? "placed" : "text"), setting.patterns());
        };
    }

    private static Map<String, Object> text(Map<String, Object> any, List<String> patterns) {
        List<Map<String, Object>> all = new ArrayList<>(List.of(any));
        patterns.forEach(pattern -> all.add(Schemas.ordered("pattern", "^(" + pattern + ")$" + REFERENCE)));
        return patterns.isEmpty() ? any : Schemas.ordered("allOf", all);
    }

    /** Those of both that are allowed, with and without quotes. */
    private static Map<String, Object> flag(List<String> patterns) {
        return Schemas.ordered(
                "enum",
                Stream.of(true, false)
                        .filter(flag -> patterns.stream().allMatch(flag.toString()::matches))
                        .flatMap(flag -> Stream.of(flag, flag.toString()))
                        .toList());
    }
}
