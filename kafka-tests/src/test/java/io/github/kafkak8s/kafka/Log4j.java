package io.github.kafkak8s.kafka;

import io.github.kafkak8s.products.PropertiesFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Log4j, of the generation that the Kafka on the class path uses. */
final class Log4j {
    static final String FILE_1 = "log4j.properties";
    static final String FILE_2 = "log4j2.yaml";

    private static final String CORE = "org.apache.logging.log4j.core.";

    private Log4j() {}

    /**
     * The configuration of the root logger.
     *
     * @param appenders the name and the layout pattern of each appender
     */
    record Root(String level, List<String> appenders) {}

    static Root read(String file, String text) throws IOException {
        return FILE_1.equals(file) ? first(text) : second(text);
    }

    /** The effective level of a logger, which may be inherited from a parent. */
    static String level(String file, String text, String logger) {
        if (FILE_1.equals(file)) {
            configureFirst(text);
            Object found = Reflection.callStatic("org.apache.log4j.LogManager", "getLogger", logger);
            return Reflection.call(found, "getEffectiveLevel").toString();
        }
        Object found = Reflection.call(configureSecond(text), "getLoggerConfig", logger);
        return Reflection.call(found, "getLevel").toString();
    }

    /** The text that the root logger of Log4j 2 writes for an error. */
    static String written(String text, String logger, String message, Throwable thrown) {
        Map<?, ?> appenders =
                (Map<?, ?>) Reflection.call(Reflection.call(configureSecond(text), "getRootLogger"), "getAppenders");
        Object event = Reflection.callStatic(CORE + "impl.Log4jLogEvent", "newBuilder");
        Reflection.call(event, "setLoggerName", logger);
        Reflection.call(event, "setLevel", Reflection.constant("org.apache.logging.log4j.Level", "ERROR"));
        Reflection.call(
                event, "setMessage", Reflection.construct("org.apache.logging.log4j.message.SimpleMessage", message));
        Reflection.call(event, "setThrown", thrown);
        Object layout = Reflection.call(appenders.get("stdout"), "getLayout");
        return (String) Reflection.callAs(CORE + "Layout", layout, "toSerializable", Reflection.call(event, "build"));
    }

    private static void configureFirst(String text) {
        Properties properties = new Properties();
        properties.putAll(PropertiesFile.parse(text));
        Reflection.callStatic("org.apache.log4j.LogManager", "resetConfiguration");
        Reflection.callStatic("org.apache.log4j.PropertyConfigurator", "configure", properties);
    }

    private static Root first(String text) {
        configureFirst(text);
        Object root = Reflection.callStatic("org.apache.log4j.LogManager", "getRootLogger");
        Enumeration<?> appenders = (Enumeration<?>) Reflection.call(root, "getAllAppenders");
        return new Root(
                Reflection.call(root, "getLevel").toString(),
                Collections.list(appenders).stream()
                        .map(appender -> Reflection.call(appender, "getName") + " "
                                + Reflection.call(Reflection.call(appender, "getLayout"), "getConversionPattern"))
                        .toList());
    }

    private static Object configureSecond(String text) {
        Object source = Reflection.construct(
                CORE + "config.ConfigurationSource", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        Object context = Reflection.construct(CORE + "LoggerContext", "test");
        Object configuration = Reflection.call(
                Reflection.construct(CORE + "config.yaml.YamlConfigurationFactory"),
                "getConfiguration",
                context,
                source);
        Reflection.call(configuration, "initialize");
        return configuration;
    }

    private static Root second(String text) {
        Object configuration = configureSecond(text);
        Object root = Reflection.call(configuration, "getRootLogger");
        Map<?, ?> appenders = (Map<?, ?>) Reflection.call(root, "getAppenders");
        return new Root(
                Reflection.call(root, "getLevel").toString(),
                appenders.values().stream()
                        .map(appender ->
                                Reflection.call(appender, "getName") + " " + Reflection.call(appender, "getLayout"))
                        .toList());
    }
}
