package io.github.kafkak8s.pages;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders README.md, the page next to the manifests that describes the cluster for a reviewer. */
public final class ReviewPage {
    private ReviewPage() {}

    public static String of(
            KafkaCluster cluster,
            ResourceSet resources,
            List<String> more,
            SortedMap<String, KafkaCluster> environments) {
        Layout layout = Layout.of(cluster);
        List<Workload> workloads = Workload.in(resources);
        String namespace = cluster.namespace().name();
        Page page = new Page()
                .title("Kafka cluster " + cluster.name())
                .text(
                        "These manifests run Kafka " + cluster.version() + " in the namespace `" + namespace
                                + "`, on Kubernetes "
                                + cluster.kubernetes() + " or newer. " + coordination(layout) + ".\n"
                                + "kafka-k8s generates these files, so do not edit them. Change the description (the Java class) and generate them again.")
                .code("mermaid", diagram(layout))
                .section("Pods and storage");
        Totals.table(page, cluster, workloads, resources);
        StoragePage.items(page, layout);
        page.section("Key facts");
        summary(page, layout, more);
        LossBudget.sections(page, layout);
        beforeApply(page, layout, workloads, resources);
        StorageSteps.growth(page, cluster);

        List<String> commands = new ArrayList<>();
        if (!cluster.namespace().created() && !namespace.equals("default")) {
            commands.add("kubectl create namespace " + namespace + "   # unless it exists");
        }
        commands.add("kubectl apply --server-side -k .");
        page.section("Apply the manifests").commands(commands);
        TopicPage.runAgain(page, layout);
        page.text("To operate the running cluster, see [OPERATIONS.md](OPERATIONS.md).");
        ClientPage.section(page, layout);
        TopicPage.section(page, layout);
        MirrorPage.section(page, layout);
        Deletion.section(page, layout);
        EnvironmentPage.section(page, environments);
        return page.toString();
    }

    private static void beforeApply(Page page, Layout layout, List<Workload> workloads, ResourceSet resources) {
        List<String> needed = Prerequisites.of(layout, workloads, resources);
        if (needed.isEmpty() && DataVolume.of(layout.cluster()).stream().noneMatch(DataVolume::isStatic)) {
            return;
        }
        page.section("Before you apply");
        if (!needed.isEmpty()) {
            page.text("These must exist:");
            needed.forEach(page::item);
            if (needed.get(0).contains(Prerequisites.CREATED)) {
                page.text(
                        "If the namespace does not exist yet, apply the manifests first, and then create these objects in the namespace."
                                + " The pods wait until the objects exist.");
            }
        }
        StorageSteps.onNodes(page, layout);
    }

    private static String coordination(Layout layout) {
        if (layout.migration().isPresent()) {
            return "The cluster is migrating its metadata from ZooKeeper to KRaft controllers";
        }
        Optional<String> external = layout.externalZooKeeper();
        if (external.isPresent()) {
            return "The cluster uses an external ZooKeeper at `" + external.get() + "`";
        }
        if (layout.zooKeeper().isPresent()) {
            return "The cluster has its own ZooKeeper ensemble";
        }
        if (layout.controllers().isPresent()) {
            return "The cluster has dedicated KRaft controllers";
        }
        int voters = layout.brokers().voters();
        if (voters == layout.brokers().group().count()) {
            return "The brokers are also KRaft controllers (combined mode)";
        }
        return voters == 1
                ? "The first broker is also the KRaft controller (combined mode)"
                : "The first " + voters + " brokers are also KRaft controllers (combined mode)";
    }

    /** The lines of a Mermaid diagram. */
    private static List<String> diagram(Layout layout) {
        List<String> lines = new ArrayList<>(List.of(
                "flowchart LR",
                "  clients([clients])",
                "  bootstrap[\"Service " + Names.bootstrapService(layout.cluster()) + "\"]"));
        for (PodSet podSet : layout.podSets()) {
            lines.add("  " + node(podSet) + "[\"StatefulSet " + podSet.name() + "<br/>" + pods(podSet.group()) + "\"]");
        }
        List<Port> inside = ports(layout, listener -> !listener.isOutside());
        List<Port> outside = ports(layout, Listener::isOutside);
        List<String> brokers =
                layout.allBrokers().stream().map(podSet -> node(podSet)).toList();
        if (!inside.isEmpty()) {
            lines.add(arrow("clients", inside, "bootstrap"));
            brokers.forEach(broker -> lines.add(arrow("bootstrap", inside, broker)));
        }
        if (!outside.isEmpty()) {
            lines.add("  outside([external clients])");
            brokers.forEach(broker -> lines.add(arrow("outside", outside, broker)));
        }
        for (String from : brokers) {
            brokers.forEach(to -> lines.add(arrow(from, ports(layout.replication()), to)));
        }
        if (layout.zooKeeper().isPresent()) {
            brokers.forEach(broker -> lines.add(arrow(broker, List.of(layout.zooKeeperPort()), "zookeeper")));
            lines.add(arrow("zookeeper", List.of(Port.ZOOKEEPER_SERVER, Port.ZOOKEEPER_ELECTION), "zookeeper"));
        }
        if (layout.externalZooKeeper().isPresent()) {
            lines.add("  external[(\"ZooKeeper<br/>not generated\")]");
            brokers.forEach(broker -> lines.add("  " + broker + " --> external"));
        }
        if (layout.controllers().isPresent()) {
            brokers.forEach(broker -> lines.add(arrow(broker, ports(layout.control()), "controller")));
            lines.add(arrow("controller", ports(layout.control()), "controller"));
        } else if (layout.isCombined()) {
            brokers.forEach(broker -> lines.add(arrow(broker, ports(layout.control()), "broker")));
        }
        return lines;
    }

    private static List<Port> ports(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::port).toList();
    }

    private static List<Port> ports(Layout layout, Predicate<Listener> which) {
        return layout.clientListeners().stream().filter(which).map(Port::of).toList();
    }

    /** The id of a StatefulSet in the diagram. The name of a pool could be a keyword of Mermaid. */
    private static String node(PodSet podSet) {
        return podSet.pool().isEmpty()
                ? podSet.component()
                : "pool" + podSet.layout().allBrokers().indexOf(podSet);
    }

    private static String arrow(String from, List<Port> ports, String to) {
        return "  " + from + " -->|"
                + ports.stream().map(port -> Integer.toString(port.number())).collect(Collectors.joining(", ")) + "| "
                + to;
    }

    /** Lists the choices that a reviewer must approve, and the consequences that the description does not show. */
    private static void summary(Page page, Layout layout, List<String> more) {
        more.forEach(page::item);
        for (PodSet podSet : layout.podSets()) {
            page.item("`" + podSet.name() + "` runs `" + podSet.image().reference() + "`.");
        }
        PodPage.additions(page, layout);
        PodPage.brokers(page, layout);
        TopicPage.replication(page, layout);
        SecurityPage.addTo(page, layout);
        PodPage.rolls(page, layout);
        page.itemIf(
                        !layout.cluster().pods().disruptionBudgets(),
                        "There are no PodDisruptionBudgets, so node drains may stop all pods of a StatefulSet at once.")
                .itemIf(
                        layout.cluster().namespace().created(),
                        "These manifests include the Namespace. `kubectl delete -k .` therefore deletes every PersistentVolumeClaim in the Namespace.");
    }

    private static String pods(PodGroup<?> group) {
        return group.count() + (group.count() == 1 ? " pod" : " pods") + ", heap " + Heap.of(group.pods());
    }
}
