package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.github.kafkak8s.config.MirrorProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.products.PropertiesFile;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MirrorMaker ignores a setting with a wrong prefix, so its own parser must say where each rendered setting ends up. */
@Tag("mirror")
class MirrorPropertiesReadTest {
    private static final String PACKAGE = "org.apache.kafka.connect.mirror.";

    @Test
    void theConnectorReadsCommittedRecordsAndKeepsTheNames() throws ReflectiveOperationException {
        MirrorMaker mirror = MirrorMaker.from("old.example.com:9092").topics("orders");
        Map<String, String> file = PropertiesFile.parse(
                MirrorProperties.of(Layout.of(KafkaCluster.named("copy").companions(mirror)), mirror));
        Class<?> parser = Class.forName(PACKAGE + "MirrorMakerConfig");
        Class<?> pair = Class.forName(PACKAGE + "SourceAndTarget");
        Object config = parser.getConstructor(Map.class).newInstance(file);
        Object flow = pair.getConstructor(String.class, String.class).newInstance("old", "new");

        assertThat(parser.getMethod("clusterPairs").invoke(config)).hasToString("[old->new]");
        assertThat(parser.getMethod("connectorBaseConfig", pair, Class.class)
                        .invoke(config, flow, Class.forName(PACKAGE + "MirrorSourceConnector")))
                .asInstanceOf(MAP)
                .containsEntry("enabled", "true")
                .containsEntry("topics", "orders")
                .containsEntry("source.cluster.bootstrap.servers", "old.example.com:9092")
                .containsEntry("source.consumer.isolation.level", "read_committed")
                .containsEntry("offset-syncs.topic.location", "target")
                .containsEntry("replication.policy.class", PACKAGE + "IdentityReplicationPolicy");
    }
}
