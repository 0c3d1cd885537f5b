package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.products.SignOfLife;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Set;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka answers the probe on each kind of listener, and does not count the probe as a failed login. */
class KafkaSignOfLifeTest {
    @Test
    void kafkaAnswersWithoutALogin(@TempDir Path folder) throws Exception {
        try (SecuredBroker broker = new SecuredBroker(folder)) {
            assertThat(SignOfLife.OPEN.isGivenAt(port(broker.admin()))).isTrue();
            assertThat(SignOfLife.ENCRYPTED.isGivenAt(port(broker.clients()))).isTrue();
            assertThat(SignOfLife.ENCRYPTED.isGivenAt(port(broker.certified()))).isTrue();
            assertThat(SignOfLife.OPEN.isGivenAt("127.0.0.1", port(broker.admin()), 600))
                    .isTrue();
            assertThat(SignOfLife.ENCRYPTED.isGivenAt("127.0.0.1", port(broker.certified()), 600))
                    .isTrue();

            MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
            Set<ObjectName> listeners = beans.queryNames(
                    new ObjectName("kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*"), null);
            assertThat(listeners).hasSizeGreaterThanOrEqualTo(3);
            for (ObjectName listener : listeners) {
                assertThat(beans.getAttribute(listener, "failed-authentication-total"))
                        .as(listener.toString())
                        .isEqualTo(0.0);
            }
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
