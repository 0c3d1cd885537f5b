package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.MirrorProperties;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.KafkaScripts;

/** {@code mirror.sh}, and the logging of the two JVMs that it starts. */
public final class MirrorScript {
    /** The variable with the password for the old cluster. */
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

    private static final String SCRIPT = """
            #!/bin/sh
            # Rendered by kafka-k8s. "status" compares both clusters once, and "wait" until they are equal. The container calls "run".
            set -eu
            files=@FILES@
            logging="-Dlog4j.configuration=file:$files/log4j.properties -Dlog4j2.configurationFile=$files/log4j2.properties"
            export LOG_DIR=/tmp/logs
            @LOGIN@
            compare() {
              export CLASSPATH="$files/@JAR@" KAFKA_LOG4J_OPTS="-Dlevel=OFF $logging"
              export KAFKA_HEAP_OPTS=-Xmx160m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
              exec @JAVA@ io.github.kafkak8s.mirror.Comparison "$1" "$files/mm2.properties"
            }

            case "${1:-}" in
              status | wait) compare "$1" ;;
              run)
                # MirrorMaker never restarts a connector that could not reach its cluster at the start.
                trap 'exit 0' TERM
                until compare reach & wait $!; do sleep 5 & wait $!; done
                # The rest of the memory is for the comparison.
                export KAFKA_HEAP_OPTS="-XX:MaxRAMPercentage=40 -XX:+ExitOnOutOfMemoryError" KAFKA_LOG4J_OPTS="-Dlevel=WARN $logging"
                exec @JAVA@ org.apache.kafka.connect.mirror.MirrorMaker "$files/mm2.properties"
                ;;
              *)
                echo "Usage: sh $0 status|wait" >&2
                exit 2
                ;;
            esac
            """;

    private static final String LOGIN = """
            # Kafka puts the password between the quotes of a JAAS line as it is. A "$" could start a reference to a config provider.
            %1$s=$(printf '%%s\\n' "$%2$s" |
              LC_ALL=C sed -e 's/[\\\\"]/\\\\&/g' -e 's/[$]/\\\\044/g' -e "s/$(printf '\\r')/\\\\\\\\r/g" -e '$!s/$/\\\\n/' | tr -d '\\n')
            # Java decodes variables by the locale.
            export %1$s LC_ALL=C.UTF-8
            """.formatted(MirrorProperties.QUOTED_PASSWORD, PASSWORD);

    private MirrorScript() {}

    public static String of(MirrorMaker mirror) {
        KafkaScripts scripts = mirror.settings().image().scripts().orElse(KafkaScripts.APACHE);
        return SCRIPT.replace("@FILES@", PodPaths.CONFIG_DIR)
                .replace("@JAR@", ProgramJar.MIRROR.file())
                .replace("@JAVA@", scripts.path("kafka-run-class"))
                .replace("@LOGIN@", mirror.login().isPresent() ? LOGIN : "");
    }
}
