package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.PodSet;
import java.util.List;
import java.util.Set;

/** Checks that each broker and controller has its own node id. */
public final class NodeIdRules {
    private NodeIdRules() {}

    public static void check(Layout layout, Problems problems) {
        List<PodSet> owners = NodeIds.owners(layout.cluster()).stream()
                .filter(podSet -> podSet.group().count() > 0)
                .toList();
        for (PodSet podSet : owners) {
            range(problems, podSet);
        }
        for (int later = 1; later < owners.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                overlap(problems, owners.get(earlier), owners.get(later));
            }
        }
    }

    private static void range(Problems problems, PodSet podSet) {
        Problems here = problems.at(path(podSet));
        NodeIds ids = podSet.nodeIds();
        int highest = ids.isInRow() ? NodeIds.highest(podSet.cluster()) : NodeIds.HIGHEST;
        if (!ids.isInRow()) {
            problems.addIf(
                    ids.first() != 0,
                    podSet.path() + ".firstNodeId",
                    "has no effect when nodeIds(…) is set. Remove it.");
            here.addIf(
                    ids.each().size() != ids.count() || Set.copyOf(ids.each()).size() != ids.count(),
                    "the IDs " + ids + " do not give "
                            + (ids.count() == 1 ? "the broker" : "each of the " + ids.count() + " brokers")
                            + " one unique ID. For existing pods, use the ID in their meta.properties."
                            + " For new pods, use unused IDs.");
        }
        here.addIf(ids.lowest() < 0, ids.lowest() + " is less than 0. Use at least 0.");
        here.addIf(
                ids.last() > highest,
                "the IDs " + ids + " exceed the maximum of " + highest
                        + (highest < NodeIds.HIGHEST
                                ? " (reserved.broker.max.id). Use lower IDs, or raise that setting."
                                : ". Use e.g. " + NodeIds.free(podSet) + "."));
    }

    private static void overlap(Problems problems, PodSet earlier, PodSet later) {
        problems.addIf(
                earlier.nodeIds().overlap(later.nodeIds()),
                path(later),
                "the IDs " + later.nodeIds() + " overlap with the IDs of " + earlier.path() + " (" + earlier.nodeIds()
                        + "). Each node needs a unique ID. Use e.g. " + NodeIds.free(later)
                        + ".");
    }

    private static String path(PodSet podSet) {
        return podSet.path() + (podSet.nodeIds().isInRow() ? ".firstNodeId" : ".nodeIds");
    }
}
