package io.github.kafkak8s.pages;

import io.github.kafkak8s.containers.PodAdditions;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.scripts.SyncScripts;
import java.util.List;
import java.util.stream.Collectors;

/** The items of the review page about pods. */
final class PodPage {
    private PodPage() {}

    /** Lists the containers that run next to the main containers. */
    static void additions(Page page, Layout layout) {
        for (PodSet podSet : layout.podSets()) {
            Additions additions = PodAdditions.of(podSet);
            String pods = "`" + podSet.name() + "` pods";
            additions
                    .initContainers()
                    .forEach(container -> page.item(pods + " run the init container " + image(container)));
            additions
                    .containers()
                    .forEach(container -> page.item(pods + " also run the container " + image(container)));
            List<Port> ports = Port.of(podSet.group().pods().additions());
            page.itemIf(
                    !ports.isEmpty(),
                    pods + " have additional ports, which are open to all clients: "
                            + ports.stream()
                                    .map(port -> "`" + port.name() + "` " + port.number())
                                    .collect(Collectors.joining(", "))
                            + ".");
        }
    }

    private static String image(ExtraContainer container) {
        return "`" + container.name() + "` (`" + container.image().reference() + "`).";
    }

    /** Lists the broker pools and racks, if there are any. */
    static void brokers(Page page, Layout layout) {
        List<PodSet> brokers = layout.allBrokers();
        if (brokers.size() > 1) {
            for (PodSet podSet : brokers) {
                page.item("`" + podSet.name() + "` brokers have the IDs " + podSet.nodeIds() + ".");
            }
            page.item(
                            "When a rolling update affects all these StatefulSets, they take turns, so that only one broker is down at a time.")
                    .itemIf(layout.cluster().pods().disruptionBudgets(), "One PodDisruptionBudget covers all brokers.");
        }
        for (PodSet podSet : brokers) {
            Racks.of(podSet)
                    .ifPresent(
                            rack -> page.item(
                                    "`" + podSet.name() + "` brokers "
                                            + (rack instanceof Rack.Fixed fixed
                                                    ? "are in the rack `" + fixed.name() + "`."
                                                    : "use their node's zone as their rack. On a node without a zone, a broker does not start.")));
        }
        page.itemIf(
                Racks.readNodes(layout.cluster()),
                "The ClusterRole `" + Names.nodeReader(layout.cluster())
                        + "` allows the brokers' init containers to read Node objects. Only these containers have a ServiceAccount token.");
    }

    private static String quorum(PodSet podSet) {
        return StopDelay.majorityOfOthers(podSet) == 0
                ? ""
                : "up to " + StopDelay.waiting(podSet).toMinutes()
                        + " minutes until the other pods form a majority without it. It then waits ";
    }

    /** Explains how pods stop and start. */
    static void rolls(Page page, Layout layout) {
        String exec = "kubectl exec -n " + layout.cluster().namespace().name() + " POD -- ";
        page.item(
                        "A rolling update restarts one pod at a time, and continues when that pod's replicas are in sync again. `kubectl"
                                + " describe pod` shows what the pod is waiting for. To continue without waiting, run `"
                                + exec + "touch " + SyncScripts.IN_SYNC + "`.")
                .item("Before a broker stops, it waits up to "
                        + StopDelay.ofBrokers(layout.cluster()).toSeconds()
                        + " seconds until the other replicas of its partitions are in sync. To skip this wait, run `"
                        + exec + "rm "
                        + SyncScripts.IN_SYNC + "`.");
        for (PodSet podSet : layout.podSets()) {
            long delay = StopDelay.of(podSet).toSeconds();
            page.itemIf(
                    delay > 0,
                    "Before a pod of `" + podSet.name() + "` stops, it waits " + quorum(podSet) + delay
                            + " seconds, so that brokers that stop at the same time can shut down cleanly.");
        }
        page.item(
                "If Kafka is running but does not respond, its pod becomes unready after 30 seconds and is removed from the Services."
                        + " After five minutes, the pod kills and restarts Kafka. To replace the pod sooner, delete it.");
    }
}
