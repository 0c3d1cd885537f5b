package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.discovery.Lens;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.SmallProfile;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The ordinary values of a chart, in the order of values.yaml. Only the description can change an option that has no value. */
public final class ChartValues {
    private ChartValues() {}

    /**
     * The rows of values.yaml, before the switches change them.
     *
     * @param cluster the description with all pods and files that its switches can add
     * @param widest the same, changed to accept each broker setting that some position of the switches accepts
     */
    public static Rows rows(KafkaCluster described, KafkaCluster cluster, KafkaCluster widest) {
        Rows rows = new Rows();
        ClusterValues all = new ClusterValues(rows, cluster);
        BrokerValues brokers = new BrokerValues(rows, cluster);
        PodValues pods = new PodValues(rows, cluster, PodSet.Kind.BROKER);
        AllPods allPods = new AllPods(rows, cluster);
        all.fullname();
        all.clusterId();
        brokers.count();
        brokers.voters(described);
        all.rebalancing();
        ImageValues.addTo(rows, cluster, "image");
        all.finalizedVersion();
        all.pullSecrets();
        all.configuration(widest);
        all.topics();
        pods.resources();
        pods.storage();
        all.storageClasses();
        brokers.spread();
        pods.placement();
        brokers.shutdown();
        brokers.environment();
        allPods.serviceAccount();
        allPods.priority();
        allPods.openShift();
        allPods.metadata();
        all.networking();
        ListenerValues.addTo(rows, cluster);
        SecurityValues.addTo(rows, cluster);
        all.disruptionBudgets();
        MonitoringValues.addTo(rows, described, cluster);
        CompanionValues.addTo(rows, cluster);
        ImageValues.addTo(rows, cluster, ImageValues.RACK);
        for (PodSet podSet : Layout.of(cluster).podSets()) {
            if (podSet.kind() != PodSet.Kind.BROKER) {
                PodValues others = new PodValues(rows, cluster, podSet.kind());
                ImageValues.addTo(rows, cluster, section(podSet.kind()) + "image");
                others.resources();
                others.storage();
                others.placement();
            }
        }
        // The last to change a description, since they hold for what others set.
        GlobalValues.addTo(rows, cluster);
        all.extraObjects();
        return rows;
    }

    /** Whether the brokers have the size for a laptop. */
    public static boolean isSmall(KafkaCluster cluster) {
        return cluster.brokers().pods().resources().memory().compareTo(SmallProfile.MEMORY) <= 0;
    }

    /** The prefix of the paths of a pod set's own values. It is empty for brokers, whose values are at the top. */
    public static String section(PodSet.Kind kind) {
        return kind == PodSet.Kind.BROKER ? "" : kind.component() + ".";
    }

    /** The paths of some values. */
    public static Set<String> paths(List<ChartValue> values) {
        return values.stream().map(ChartValue::path).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The prefix of the names of the chart's named templates. All charts of an umbrella chart share these names, so without a prefix,
     * somebody else's {@code kafka.fullname} would replace this one's.
     */
    public static String prefix(KafkaCluster cluster) {
        return "kafka-k8s." + cluster.name();
    }

    /** All lenses: those of the values, what Helm itself knows, and a value that only older charts had in values.yaml. */
    public static List<Lens<KafkaCluster>> lenses(KafkaCluster cluster, List<ChartValue> values) {
        List<Lens<KafkaCluster>> lenses = new ArrayList<>();
        lenses.add(new Lens<>(
                "include \"" + prefix(cluster) + ".fullname\" $",
                "name of the cluster",
                Type.LABEL,
                cluster.name(),
                (before, name) -> before.name((String) name),
                List.of("other", "x2", "third-one")));
        lenses.add(new Lens<>(
                "$.Release.Namespace",
                "namespace",
                Type.LABEL,
                cluster.namespace().name(),
                (before, name) -> before.namespace(Namespace.existing((String) name)),
                List.of("elsewhere", "ns7", "third-space")));
        lenses.add(ListenerValues.bootstrapType(cluster));
        values.forEach(value -> lenses.add(value.lens()));
        return lenses;
    }

    /** The comments of the sections of values.yaml, by path. */
    public static Map<String, String> sections(KafkaCluster cluster) {
        Map<String, String> sections = new LinkedHashMap<>();
        sections.put("image", "Image of Kafka.");
        sections.put("resources", "CPU and memory of each broker.");
        sections.put(
                "storage",
                "PersistentVolumeClaims of the brokers. "
                        + claims(cluster.brokers().pods().claimRetention()));
        sections.put("storageClass", "StorageClasses for the claims. They are shared by the whole Kubernetes cluster.");
        sections.put("serviceAccount", "ServiceAccount of the brokers.");
        sections.put("service", "The bootstrap Service, which clients connect to first.");
        sections.put("networkPolicy", "NetworkPolicies. They work only if your network plugin enforces them.");
        sections.put(
                "networkPolicy.egress",
                "Connections that the pods may open. The lists have an effect only if enabled is true.");
        sections.put("listeners", "Listeners that clients connect to.");
        for (Listener listener : Layout.of(cluster).clientListeners()) {
            sections.put("listeners." + listener.name(), "Port " + listener.port() + ", " + listener.protocol() + ".");
        }
        sections.put("certificates", "TLS certificates for encryption and authentication.");
        sections.put("podDisruptionBudget", "Protection of the pods during node drains.");
        sections.put("metrics", "The JMX exporter.");
        sections.put("metrics.image", "Image of the JMX exporter.");
        sections.put("metrics.podMonitor", "The PodMonitor, with which Prometheus finds the pods.");
        sections.put("metrics.prometheusRule", "Prometheus alerts.");
        sections.put("metrics.dashboard", "The Grafana dashboard.");
        sections.put("companions", "Programs that run with the cluster.");
        for (Companion<?> companion : cluster.companions()) {
            sections.put(CompanionValues.section(companion), "Settings of " + companion.name() + ".");
            sections.put(CompanionValues.section(companion) + ".image", "Image of " + companion.name() + ".");
        }
        sections.put("rack", "The init container that looks up the zone of each broker's node.");
        sections.put("rack.image", "Image of the init container, with kubectl and a shell.");
        sections.put("zookeeper", "The ZooKeeper ensemble. Its size is fixed.");
        sections.put("zookeeper.image", "Image of ZooKeeper.");
        sections.put("zookeeper.resources", "CPU and memory of each ZooKeeper server.");
        sections.put("zookeeper.storage", "PersistentVolumeClaims of the ZooKeeper servers.");
        sections.put("controller", "The KRaft controllers. Their number is fixed.");
        sections.put("controller.image", "Image of the controllers.");
        sections.put("controller.resources", "CPU and memory of each controller.");
        sections.put("controller.storage", "PersistentVolumeClaims of the controllers.");
        sections.put("global", "Values shared by all charts in an umbrella chart.");
        for (String group : List.of("", "zookeeper.", "controller.")) {
            sections.put(group + "resources.requests", "Resources that Kubernetes reserves for each pod.");
            sections.put(group + "resources.limits", "Maximum resources that each pod may use.");
        }
        return sections;
    }

    private static String claims(ClaimRetention retention) {
        if (retention.equals(ClaimRetention.KEPT)) {
            return "They are kept when you delete pods, scale down or uninstall the release.";
        }
        if (retention.whenDeleted() == Policy.RETAIN) {
            return "They are kept when you delete pods or uninstall the release. Scaling down deletes the claims of the"
                    + " removed brokers.";
        }
        return retention.whenScaled() == Policy.RETAIN
                ? "They are kept when you delete pods or scale down. Uninstalling the release deletes them and all records."
                : "They are kept when you delete pods. Scaling down or uninstalling the release deletes claims and their"
                        + " records.";
    }
}
