package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of brokers, wherever an installation writes them: a file in a ConfigMap, variables that the entrypoint of the image makes
 * settings of, or options of the command. Where several say the same, the last of these wins.
 */
public final class KafkaSettings {
    /** What only brokers and controllers are told: their clients have other variables that begin with KAFKA. */
    static final Set<String> OF_SERVERS =
            Set.of("advertised.listeners", "listeners", "log.dir", "log.dirs", "process.roles", "zookeeper.connect");

    /** What said before Kafka 3 where clients and brokers connect. */
    private static final Set<String> UNTIL_2 = Set.of("advertised.host.name", "advertised.port", "host.name", "port");

    /** Some images take the key as it is written, after the name of its file: {@code SERVER_log_dirs}. */
    private static final Pattern VARIABLE = Pattern.compile("KAFKA_.*|SERVER_[a-z0-9_]+");

    private static final String WITHOUT_EFFECT =
            "it had no effect, because Bitnami images ignore this environment variable when you provide server.properties";

    private KafkaSettings() {}

    /** Whether variables of a container make settings: images of Bitnami read none where they find a file. */
    public static boolean areVariables(KafkaSet set) {
        return set.distribution() != Distribution.BITNAMI
                || properties(set, Commands.of(set)).isEmpty();
    }

    /** Whether a container has its settings in a file that the input lacks. */
    public static boolean areMissing(KafkaSet set) {
        return set.distribution() == Distribution.BITNAMI
                && areVariables(set)
                && set.container().items("volumeMounts").stream()
                        .anyMatch(mount -> mount.text("subPath").equals("server.properties"));
    }

    /** All settings by key. */
    static Map<String, Field> of(KafkaSet set) {
        Map<String, Field> settings = new TreeMap<>();
        Commands commands = Commands.of(set);
        properties(set, commands).forEach(settings::putAll);
        if (!settings.isEmpty() && set.distribution() == Distribution.BITNAMI) {
            set.container().items("env").stream()
                    .filter(variable -> variable.name().startsWith("KAFKA_CFG_"))
                    .forEach(variable -> variable.became(Outcome.LEFT, WITHOUT_EFFECT));
            return settings;
        }
        Variables.fields(set).forEach((name, field) -> put(settings, name, field));
        commands.variables().forEach((name, field) -> put(settings, name, field));
        commands.settings().forEach((key, field) -> {
            if (isKnown(key)) {
                settings.put(key, field);
            }
        });
        return settings;
    }

    /** Files for servers; where there are several, those that the container starts with. */
    private static List<Map<String, Field>> properties(KafkaSet set, Commands commands) {
        List<String> mounted = set.container().items("volumeMounts").stream()
                .map(mount -> mount.text("subPath"))
                .toList();
        Map<Boolean, List<Map<String, Field>>> byName = files(set)
                .filter(file -> !file.getKey().endsWith(".sh"))
                .map(file -> Map.entry(file.getKey(), properties(file.getValue())))
                .filter(file -> isOfServers(file.getValue()))
                .collect(Collectors.partitioningBy(
                        file -> commands.name(file.getKey()) || mounted.contains(file.getKey()),
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return byName.get(!byName.get(true).isEmpty());
    }

    /** Kafka Connect, Schema Registry and REST Proxy have {@code listeners}, too, but are clients of Kafka. */
    private static boolean isOfServers(Map<String, Field> file) {
        return file.keySet().stream().anyMatch(OF_SERVERS::contains)
                && (file.containsKey("process.roles")
                        || file.keySet().stream().noneMatch(key -> key.matches("bootstrap\\.servers|kafkastore\\..*")))
                && !(file.containsKey("listeners")
                        && file.get("listeners").text().matches("(?i)\\s*https?://.*"));
    }

    /** By name, all files of the ConfigMaps that a pod mounts. */
    static Stream<Map.Entry<String, Field>> files(KafkaSet set) {
        return set.configMaps()
                .flatMap(mounted -> set.objects().find("ConfigMap", mounted.name()).stream())
                .flatMap(configMap -> configMap.entries("data").entrySet().stream());
    }

    /** Images of Bitnami make settings of some variables only, those of others of all that begin with KAFKA. */
    private static void put(Map<String, Field> settings, String variable, Field field) {
        if (!VARIABLE.matcher(variable).matches()) {
            return;
        }
        String key = variable.replaceFirst("KAFKA_(CFG_)?|SERVER_", "")
                .toLowerCase(Locale.ROOT)
                .replace("___", "-")
                .replace("__", "\0")
                .replace('_', '.')
                .replace('\0', '_');
        if (variable.startsWith("KAFKA_CFG_") || isKnown(key)) {
            settings.put(key, field);
        }
    }

    /** Others are for Kafka's scripts, or for those of the image. */
    private static boolean isKnown(String key) {
        return UNTIL_2.contains(key)
                || BrokerKeys.isPrefixed(key)
                || KafkaVersion.LINES.stream()
                        .map(line -> BrokerKeys.of(KafkaVersion.of(line + ".0")))
                        .anyMatch(keys -> keys.find(key).isPresent());
    }

    /** The value of a setting, which for a variable is below its name. */
    public static String value(Field setting) {
        return setting.given("value").orElse(setting.text()).strip();
    }

    /** The lines of a file; none if it is damaged. */
    private static Map<String, Field> properties(Field file) {
        Map<String, Field> settings = new TreeMap<>();
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(file.text()));
        } catch (IOException | IllegalArgumentException damaged) {
            return settings;
        }
        List<String> lines = file.text().lines().toList();
        properties.forEach((key, value) -> {
            int line = lines.indexOf(lines.stream()
                    .filter(one -> one.strip().startsWith(key.toString()))
                    .max(Comparator.comparing(one -> one.strip().matches(Pattern.quote(key.toString()) + "[ =:].*")))
                    .orElse(""));
            // A block of text begins in the line after its key.
            settings.put(key.toString(), file.part(key.toString(), file.line() + line + 1, value.toString()));
        });
        return settings;
    }
}
