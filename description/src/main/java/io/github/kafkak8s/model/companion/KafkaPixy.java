package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Kafka-Pixy is a proxy that runs in each broker pod. Clients use it to produce and consume over gRPC (port 19091) or HTTP (port 19092). By
 * default, all pods in the cluster's namespace may connect.
 *
 * <p>Caution: Kafka-Pixy has no authentication, so every client that reaches it has full access to all topics. It stores its consumer
 * groups in ZooKeeper, and its last release is from 2022.
 *
 * @param settings image, resources and peers
 * @see <a href="https://github.com/mailgun/kafka-pixy">Kafka-Pixy</a>
 */
public record KafkaPixy(CompanionSettings settings) implements Companion<KafkaPixy> {
    private static final String FILE = "kafka-pixy.yaml";
    private static final int GRPC = 19091;
    private static final int HTTP = 19092;

    /** Runs Kafka-Pixy 0.17.0 from its official image. A running cluster keeps its version of Kafka-Pixy. */
    public static KafkaPixy standard() {
        return new KafkaPixy(CompanionSettings.of(
                        Image.of("docker.io/mailgun/kafka-pixy:0.17.0"),
                        Resources.of(Cpu.millis(100), Size.mebibytes(256)))
                .peers(List.of(NetworkPeer.ownNamespace())));
    }

    @Override
    public KafkaPixy settings(CompanionSettings settings) {
        return new KafkaPixy(settings);
    }

    @Override
    public String name() {
        return "kafka-pixy";
    }

    @Override
    public boolean isSidecar() {
        return true;
    }

    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        return container
                .command(Companion.restarting("kafka-pixy"))
                .args("--config", ClusterAccess.FILES + FILE)
                .port("pixy-grpc", GRPC)
                .port("pixy-http", HTTP);
    }

    @Override
    public SortedMap<String, String> files(ClusterAccess cluster) {
        String[] zooKeeper = cluster.zooKeeper().orElse("").split("/", 2);
        String text = """
                grpc_addr: 0.0.0.0:%s
                tcp_addr: 0.0.0.0:%s
                proxies:
                  %s:
                    kafka:
                      # The newest that it knows; brokers understand it.
                      version: %s
                      seed_peers: ["%s"]
                    zoo_keeper:
                      seed_peers: ["%s"]
                """.formatted(
                        GRPC,
                        HTTP,
                        cluster.clusterName(),
                        newestKafka(),
                        cluster.bootstrapServers(),
                        zooKeeper[0].replace(",", "\", \""));
        String chroot = zooKeeper.length > 1 && !zooKeeper[1].isEmpty() ? "      chroot: /" + zooKeeper[1] + "\n" : "";
        return new TreeMap<>(Map.of(FILE, text + chroot));
    }

    /** Returns the Kafka version in the proxy's configuration. Kafka-Pixy does not start with a version that it does not know. */
    public String newestKafka() {
        return settings.image().parts().tag().startsWith("0.17.") ? "2.1.0" : "2.3.0";
    }

    @Override
    public List<String> problems(ClusterAccess cluster) {
        List<String> problems = new ArrayList<>();
        if (cluster.zooKeeper().isEmpty()) {
            problems.add("requires ZooKeeper for its consumer groups, but this cluster uses KRaft. Remove KafkaPixy.");
        } else if (cluster.isZooKeeperEncrypted()) {
            problems.add(
                    "cannot connect to ZooKeeper with TLS. Remove KafkaPixy, or remove mutualTls() from the ensemble.");
        }
        if (cluster.hasAcls()) {
            problems.add("cannot log in to Kafka, so ACLs would deny all its requests. Remove KafkaPixy.");
        } else if (cluster.protocol() != SecurityProtocol.PLAINTEXT) {
            problems.add(
                    "cannot log in to Kafka. Remove KafkaPixy, or add a Listener.plaintext for pods in the cluster's namespace.");
        }
        return problems;
    }
}
