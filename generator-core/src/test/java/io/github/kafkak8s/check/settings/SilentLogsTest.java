package io.github.kafkak8s.check.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log configurations that only look wrong are accepted, and configurations that silence Log4j are rejected. */
class SilentLogsTest {
    private static final String FILE = """
            Configuration:
              Appenders:
                Console:
                  name: stdout
                  PatternLayout:
                    pattern: "%m%n"
              Loggers:
                Root:
                  level: info
                  AppenderRef:
                    ref: stdout
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Configuration: | \uFEFFConfiguration: | []
            Configuration: | `Configuration: # Never log a password: it ends up in Splunk` | []
            %m%n | %replace{%m}{password=[^ ]+}{password=***}%n | []
            %m%n | %d filename: %F %m%n | []
            level: info | level: OFF | []
            level: info | level: ${env:LEVEL} | []
            level: info | level: WARNING | has the level "WARNING", which Log4j does not know.
            ref: stdout | ref: STDOUT | refers to the appender "STDOUT", but no appender has exactly this name.
            `  Loggers:` | Loggers: | has no key Loggers below Configuration
            """)
    void aFile(String text, String replacement, String says) {
        assertThat(FILE).contains(text);

        assertThat(Check.problems(KafkaCluster.named("shop").logConfiguration(FILE.replace(text, replacement)))
                        .toString())
                .contains(says);
    }
}
