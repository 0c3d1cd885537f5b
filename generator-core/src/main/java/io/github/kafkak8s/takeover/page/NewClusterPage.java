package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.stream.Collectors;

/** For installations whose pods belong to an operator: a new cluster, and Kafka's own MirrorMaker 2 for the records. */
public final class NewClusterPage {
    private static final List<String> OWN_TOPICS = List.of(
            "",
            "config.storage.",
            "offset.storage.",
            "status.storage.",
            "offset-syncs.topic.",
            "checkpoints.topic.",
            "heartbeats.topic.");

    private NewClusterPage() {}

    public static String of(KafkaCluster cluster, Field resource, String rendered) {
        String namespace = cluster.namespace().name();
        String start = """
                # A new cluster: %1$s

                `mvn kafka-k8s:import` read a custom resource. Its pods cannot be taken over, because the operator would undo any change to them. The
                description therefore defines a new cluster next to the old one. Create the new cluster:

                ```sh
                mvn kafka-k8s:generate
                kubectl apply --server-side -k %2$s/manifests
                ```
                """.formatted(cluster.name(), Shell.word(rendered));
        if (!resource.text("kind").equals("Kafka")) {
            return start;
        }
        String old = resource.name() + "-kafka-bootstrap." + namespace + ".svc:9092";
        return start
                + """

                ## Copy the records

                Kafka's MirrorMaker 2 copies topics and consumer group offsets while clients keep using the old cluster. Save the following as
                `mirror.properties`. If a listener requires authentication, add the credentials. Then run `connect-mirror-maker.sh mirror.properties` on
                a host that can reach both clusters.

                ```properties
                clusters=old,new
                old.bootstrap.servers=%1$s
                new.bootstrap.servers=%2$s
                old->new.enabled=true
                old->new.sync.group.offsets.enabled=true
                new->old.emit.heartbeats.enabled=false
                replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
                %3$s```

                When MirrorMaker has caught up, switch the clients:

                1. Stop the producers.
                2. Wait until MirrorMaker has copied the remaining records.
                3. Restart all clients with the address of the new cluster.

                Offsets differ between the clusters, so consumers may read some records twice.
                """.formatted(
                                old,
                                Names.bootstrapServers(
                                        Layout.of(cluster),
                                        Layout.of(cluster).clientListeners().get(0)),
                                replicas(Layout.of(cluster).brokerCount()));
    }

    /** By default, two for each topic that the new cluster lacks, and three for those of MirrorMaker, which fewer brokers refuse. */
    private static String replicas(int brokers) {
        int replicas = Math.min(3, brokers);
        return (replicas < 3 ? OWN_TOPICS : List.of(""))
                .stream()
                        .map(topic -> topic + "replication.factor=" + replicas + "\n")
                        .collect(Collectors.joining());
    }
}
