package ${package};

import io.github.kafkak8s.model.*;
import io.github.kafkak8s.model.provisioning.*;
import java.time.Duration;

public final class MyKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("my-kafka")
                .namespace(Namespace.created("kafka"))
                .brokers(Brokers.of(3).config(c -> c.logRetention(Duration.ofDays(7))))
                .topics(Topic.named("orders").partitions(3))
                .small(); // Call this last. It shrinks the cluster to fit a laptop.
    }
}
