package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.MirrorProperties;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.KafkaScripts;
import io.github.kafkak8s.text.TextFile;

/** Renders {@code mirror.sh}, and the logging settings of the two JVMs that the script starts. */
public final class MirrorScript {
    /** The environment variable with the password for the old cluster. */
    public static final String PASSWORD = "OLD_PASSWORD";

    /** The image's version is unknown, so there is a file for Kafka 3.9, and a file for Kafka 4. */
    public static final String LOG4J_1 = """
            log4j.rootLogger=${level}, stdout
            log4j.appender.stdout=org.apache.log4j.ConsoleAppender
            log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
            log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
            """;

    public static final String LOG4J_2 = """
            rootLogger.level=${sys:level}
            rootLogger.appenderRef.stdout.ref=stdout
            appender.stdout.type=Console
            appender.stdout.name=stdout
            appender.stdout.layout.type=PatternLayout
            appender.stdout.layout.pattern=[%d] %p %m (%c)%n
            """;

    private MirrorScript() {}

    public static String of(MirrorMaker mirror) {
        KafkaScripts scripts = mirror.settings().image().scripts().orElse(KafkaScripts.APACHE);
        return TextFile.of(MirrorScript.class, "mirror.sh")
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("JAR", ProgramJar.MIRROR.file())
                .with("KAFKA_RUN_CLASS", scripts.path("kafka-run-class"))
                .when("LOGIN", mirror.login().isPresent())
                .with("PASSWORD", PASSWORD)
                .with("QUOTED_PASSWORD", MirrorProperties.QUOTED_PASSWORD)
                .text();
    }
}
