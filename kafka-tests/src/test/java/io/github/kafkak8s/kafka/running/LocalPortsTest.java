package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalPortsTest {
    /** Without reservations, 500 random ports contain a duplicate in more than 99 of 100 runs. */
    @Test
    void clustersThatHaveNotStartedYetShareNoPort() {
        assertThat(Stream.generate(() -> new LocalPorts().of("a-broker-0", "9092"))
                        .limit(500))
                .doesNotHaveDuplicates();
    }
}
