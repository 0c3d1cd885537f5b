package io.github.kafkak8s.kafka;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Calls into the version of Kafka that is on the class path. */
public final class KafkaJars {
    private static final String KAFKA_CONFIG = "kafka.server.KafkaConfig";
    /** The validators whose text fully describes the values that they accept. */
    private static final Set<String> TELLING = Set.of("NonEmptyString", "Range", "ValidList", "ValidString");

    private KafkaJars() {}

    public static String version() {
        Properties properties = new Properties();
        try (InputStream file = Reflection.type("org.apache.kafka.common.Uuid")
                .getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }

    /** Parses the settings as a server and its log do at startup, and throws the same exceptions. */
    static void readConfig(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        boolean log = false;
        Object config = Reflection.callStatic(KAFKA_CONFIG, "fromProps", properties, log);
        Reflection.construct(
                "org.apache.kafka.storage.internals.log.LogConfig", Reflection.call(config, "extractLogConfigMap"));
    }

    /** The rows of the table of broker keys, by key: key, type, valid values and the default of numbers. */
    public static SortedMap<String, String> keys() {
        Object definition = version().startsWith("3.")
                ? Reflection.callStatic(KAFKA_CONFIG, "configDef")
                : Reflection.constant("org.apache.kafka.server.config.AbstractKafkaConfig", "CONFIG_DEF");
        SortedMap<String, String> rows = new TreeMap<>();
        ((Map<?, ?>) Reflection.call(definition, "configKeys"))
                .forEach((name, key) -> rows.put(
                        (String) name,
                        String.join(
                                        "\t",
                                        (String) name,
                                        Reflection.field(key, "type").toString(),
                                        valid(Reflection.field(key, "validator")),
                                        Reflection.field(key, "defaultValue") instanceof Number number
                                                ? number.toString()
                                                : "")
                                .stripTrailing()));
        return rows;
    }

    /** The rows of the table of topic keys: key, type, and the broker key that sets the default. */
    static Collection<String> topicKeys() {
        Map<?, ?> ofBrokers = (Map<?, ?>) Reflection.constant(
                "org.apache.kafka.server.config.ServerTopicConfigSynonyms", "TOPIC_CONFIG_SYNONYMS");
        SortedSet<String> rows = new TreeSet<>();
        ((Map<?, ?>) Reflection.callStatic("org.apache.kafka.storage.internals.log.LogConfig", "configKeys"))
                .forEach((name, key) -> rows.add(String.join(
                                "\t",
                                (String) name,
                                Reflection.field(key, "type").toString(),
                                Objects.toString(ofBrokers.get(name), ""))
                        .stripTrailing()));
        return rows;
    }

    /** The rows of the table of features: name, and the level that a new cluster has. */
    static Collection<String> features() {
        boolean old = version().startsWith("3.");
        String common = "org.apache.kafka.server.common.";
        Object metadata = Reflection.callStatic(common + "MetadataVersion", "latestProduction");
        SortedSet<String> rows = new TreeSet<>();
        rows.add(Reflection.call(metadata, "featureName") + "\t" + Reflection.call(metadata, "featureLevel"));
        for (Object feature :
                (Collection<?>) Reflection.constant(common + (old ? "Features" : "Feature"), "PRODUCTION_FEATURES")) {
            Object name = Reflection.call(feature, "featureName");
            short level = (Short) Reflection.call(feature, old ? "defaultValue" : "defaultLevel", metadata);
            if (level > 0 && !name.equals("kraft.version")) {
                rows.add(name + "\t" + level);
            }
        }
        return rows;
    }

    /** Runs {@code kafka-storage.sh} and returns its output. Throws if the tool fails. */
    public static String storageTool(List<String> arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Object exitCode = Reflection.callStatic(
                "kafka.tools.StorageTool",
                "execute",
                arguments.toArray(String[]::new),
                new PrintStream(output, true, StandardCharsets.UTF_8));
        String text = output.toString(StandardCharsets.UTF_8);
        if (!Integer.valueOf(0).equals(exitCode)) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    private static String valid(Object validator) {
        if (validator == null || !TELLING.contains(validator.getClass().getSimpleName())) {
            return "";
        }
        String values = validator.toString();
        return values.startsWith("[") && Reflection.isSet(validator, "isEmptyAllowed")
                ? values + " or nothing"
                : values;
    }
}
