package io.github.kafkak8s.layout;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.KafkaScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The pods of one StatefulSet.
 *
 * @param layout of the cluster that they are part of
 * @param kind what the pods do
 * @param pool name of the broker pool; absent for the brokers themselves and for other pods
 * @param path where the pods are described, e.g. {@code brokers}, as messages show it
 * @param group their description
 */
public record PodSet(Layout layout, Kind kind, Optional<String> pool, String path, PodGroup<?> group) {
    private static final Image ZOOKEEPER = Image.zooKeeper("docker.io/library/zookeeper:3.9.5");

    public enum Kind {
        BROKER("broker"),
        CONTROLLER("controller"),
        ZOOKEEPER("zookeeper");

        private final String component;

        Kind(String component) {
            this.component = component;
        }

        public String component() {
            return component;
        }
    }

    public KafkaCluster cluster() {
        return layout.cluster();
    }

    /** The name of the StatefulSet and of most of its objects. */
    public String name() {
        return group.pods().names().statefulSet().orElseGet(() -> cluster().name() + "-" + component());
    }

    /** Whether the description gives the name. Otherwise, it follows from that of the cluster. */
    public boolean isNamed() {
        return group.pods().names().statefulSet().isPresent();
    }

    /** The name of the headless service. */
    public String service() {
        return group.pods().names().service().orElseGet(() -> name() + "-headless");
    }

    /** Whether the description gives the name of the headless service, or the name of the StatefulSet, from which it follows. */
    public boolean isServiceNamed() {
        return isNamed() || group.pods().names().service().isPresent();
    }

    /** The name of the ConfigMap with the files that the pods read. */
    public String configMap() {
        return name() + "-config";
    }

    /** The value of the label {@code app.kubernetes.io/component}: that of no two sets of a cluster is the same. */
    public String component() {
        return kind.component() + pool.map(name -> "-" + name).orElse("");
    }

    /** Where a broker setting is described, as messages show it. */
    public String settingPath(String key) {
        return path + ".config[" + key + "]";
    }

    public boolean isKafka() {
        return kind != Kind.ZOOKEEPER;
    }

    /** Whether the pods mount certificates: the cluster's, or those of a listener. */
    public boolean mountsCertificates() {
        return (layout.hasCertificates() && (isKafka() || layout.isZooKeeperEncrypted()))
                || clientListeners().stream()
                        .anyMatch(listener -> listener.certificates().isPresent());
    }

    /** Where clients connect to these pods. */
    public List<Listener> clientListeners() {
        return kind == Kind.BROKER ? layout.clientListeners() : List.of();
    }

    /** Whether the set has {@linkplain #voters voters}: controllers, ZooKeeper servers, or brokers that are controllers too. */
    public boolean isQuorum() {
        return kind != Kind.BROKER || (layout.isCombined() && pool.isEmpty());
    }

    /** How many of the pods vote on the metadata, counted from the first pod. Further pods are plain brokers. */
    public int voters() {
        if (kind != Kind.BROKER) {
            return group.count();
        }
        // Four is no size of a quorum, so the default cluster of three can get one more broker without an option.
        return isQuorum() ? layout.describedVoters().orElse(group.count() == 4 ? 3 : group.count()) : 0;
    }

    /** Whether these are controllers that decide who votes. */
    public boolean isDynamicQuorum() {
        return group instanceof KRaft.Dedicated controllers && controllers.dynamic();
    }

    /** Whether these pods keep their metadata in Kafka itself: new controllers do while brokers still use ZooKeeper. */
    public boolean isWithKRaft() {
        return kind == Kind.CONTROLLER || (isKafka() && layout.isWithKRaft());
    }

    /** Whether these pods know both ZooKeeper and controllers, while the metadata moves. */
    public boolean isMigrating() {
        return layout.migration()
                .map(KRaft.Migration::phase)
                .filter(phase -> kind == Kind.CONTROLLER
                        ? phase != KRaft.Phase.KRAFT
                        : kind == Kind.BROKER && phase == KRaft.Phase.DUAL_WRITE)
                .isPresent();
    }

    /** The image of the main container: the given one; else for controllers and pools the brokers' one; else the project's own. */
    public Image image() {
        if (!isKafka()) {
            return group.pods().image().orElse(ZOOKEEPER);
        }
        return group.pods()
                .image()
                .or(() -> cluster().brokers().pods().image())
                .orElseGet(
                        () -> Image.kafka("docker.io/apache/kafka:" + cluster().version()));
    }

    /** Where the image of a Kafka pod has Kafka's commands. */
    public KafkaScripts scripts() {
        return image().scripts().orElse(KafkaScripts.APACHE);
    }

    /** What the pods listen to, if they run Kafka. */
    public List<Endpoint> endpoints() {
        List<Endpoint> endpoints = new ArrayList<>();
        if (kind == Kind.BROKER) {
            endpoints.addAll(layout.replication());
            layout.clientListeners().stream()
                    .map(Endpoint::of)
                    .filter(endpoint -> !endpoints.contains(endpoint))
                    .forEach(endpoints::add);
        }
        if (isWithKRaft() && isQuorum()) {
            endpoints.addAll(layout.control());
        }
        return endpoints;
    }

    /** The ports that the main container serves, apart from metrics and those that users add. */
    public List<Port> ports() {
        return isKafka()
                ? endpoints().stream().map(Endpoint::port).toList()
                : List.of(layout.zooKeeperPort(), Port.ZOOKEEPER_SERVER, Port.ZOOKEEPER_ELECTION);
    }

    public String pod(int ordinal) {
        return name() + "-" + ordinal;
    }

    /** The name of the pods' ServiceAccount. */
    public String serviceAccount() {
        return group.pods().names().serviceAccount().orElseGet(this::name);
    }

    /** Whether that ServiceAccount is generated. */
    public boolean createsServiceAccount() {
        return !group.pods().names().serviceAccountExists();
    }

    /** What follows the pod's name in its DNS name, dot included. */
    public String domain() {
        return "." + service() + "." + cluster().namespace().name() + ".svc."
                + cluster().networking().clusterDomain();
    }

    /** The DNS names of all pods, in the order of their ordinals. */
    public List<String> hosts() {
        String domain = domain();
        return IntStream.range(0, group.count())
                .mapToObj(ordinal -> pod(ordinal) + domain)
                .toList();
    }

    public NodeIds nodeIds() {
        if (group instanceof Brokers brokers) {
            return new NodeIds(brokers.firstNodeId(), brokers.count(), brokers.nodeIds());
        }
        return new NodeIds(
                group instanceof KRaft.Dedicated controllers ? controllers.firstNodeId() : 0, group.count(), List.of());
    }

    /** The ids of brokers that are to have no replica; a wrong number of them is the business of rules. */
    public List<Integer> leaving() {
        int leaving = group instanceof Brokers brokers ? Math.max(0, brokers.leaving()) : 0;
        NodeIds ids = nodeIds();
        return IntStream.range(Math.max(0, ids.count() - leaving), ids.count())
                .filter(ordinal -> ids.isInRow() || ordinal < ids.each().size())
                .mapToObj(ids::of)
                .toList();
    }

    /** Where the volume of a Kafka pod is mounted. */
    public String mountPath() {
        if (group instanceof Brokers brokers) {
            return brokers.mountPath();
        }
        if (group instanceof KRaft.Dedicated controllers) {
            return controllers.mountPath();
        }
        return "/data";
    }

    /** The folder of each volume of a Kafka pod that holds its logs. */
    public String logFolder() {
        return group instanceof KRaft.Dedicated controllers
                ? controllers.logFolder()
                : group instanceof Brokers brokers ? brokers.logFolder() : "";
    }
}
