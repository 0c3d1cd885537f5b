package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.SchedulingClasses;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.storage.LocalVolumes;
import io.github.kafkak8s.records.Spelling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks the placement of pods, and the names of their scheduler, priority and runtime. */
public final class PlacementRules {
    private PlacementRules() {}

    public static void check(PodSet podSet, Problems problems) {
        SchedulingClasses classes = podSet.group().pods().classes();
        name(problems.at(".priorityClass"), "PriorityClass", classes.priority());
        name(problems.at(".scheduler"), "scheduler", classes.scheduler());
        name(problems.at(".runtimeClass"), "RuntimeClass", classes.runtime());
        Placement placement = podSet.group().pods().placement();
        Problems here = problems.at(".placement");
        LabelRules.labels(here.at(".onNodes"), placement.nodeSelector());
        NodeLabelRules.check(here, placement);
        for (DataVolume data : DataVolume.of(podSet)) {
            if (data.volume() instanceof LocalVolumes volumes) {
                NodeLabelRules.disks(here, placement, volumes);
            }
        }
        LabelRules.labels(here.at(".preferNodesOf"), placement.nearPods());
        tolerations(here, placement.tolerations());
        if (placement.nearCoordination()) {
            here.addIf(
                    podSet.kind() != PodSet.Kind.BROKER,
                    ".preferCoordinationNodes",
                    "applies only to brokers, not to controllers or ZooKeeper. Remove it.");
            here.addIf(
                    podSet.kind() == PodSet.Kind.BROKER
                            && podSet.layout().coordination().isEmpty(),
                    ".preferCoordinationNodes",
                    "has no effect, because this cluster has no dedicated controllers or ZooKeeper pods. Remove it.");
        }
    }

    private static void name(Problems problems, String what, Optional<String> name) {
        name.ifPresent(given -> problems.addIf(
                !LabelRules.isDnsSubdomain(given),
                "\"" + given + "\" is not a valid " + what + " name. " + NameRules.OBJECT_RULE
                        + " For the default, omit the name."));
    }

    private static void tolerations(Problems problems, List<Toleration> tolerations) {
        List<Toleration> taints = tolerations.stream()
                .map(each -> new Toleration(each.key(), each.value(), each.effect(), Optional.empty()))
                .toList();
        for (int i = 0; i < tolerations.size(); i++) {
            Toleration toleration = tolerations.get(i);
            Problems here = problems.at(".tolerate[" + toleration.key() + "]");
            if (!toleration.key().isEmpty()) {
                LabelRules.key(here, toleration.key());
            }
            here.addIf(
                    toleration.key().isEmpty() && toleration.value().isPresent(),
                    "has a value but no key. Add the taint's key.");
            here.addIf(taints.indexOf(taints.get(i)) < i, "the same taint is tolerated twice. Remove one toleration.");
            toleration.value().ifPresent(value -> LabelRules.value(here, value));
            toleration.period().ifPresent(period -> {
                period(
                        isOfFailedNode(tolerations, toleration, period) ? problems.at(".stayOnFailedNode") : here,
                        period);
                here.addIf(
                        !toleration.effect().equals(Optional.of(Toleration.Effect.NO_EXECUTE)),
                        "a time limit applies only to the effect NoExecute. Use evictAfter without effect(…).");
            });
        }
    }

    /** Whether it is one of the two tolerations that {@code stayOnFailedNode} adds. */
    private static boolean isOfFailedNode(List<Toleration> all, Toleration toleration, Duration period) {
        List<Toleration> both = Placement.anywhere().stayOnFailedNode(period).tolerations();
        return both.contains(toleration) && all.containsAll(both);
    }

    private static void period(Problems problems, Duration period) {
        problems.addIf(
                period.isNegative() || !ResourceRules.isWholeSeconds(period),
                Spelling.duration(period)
                        + (period.isNegative() ? " is negative." : " is not a whole number of seconds.")
                        + " Use e.g. Duration.ofMinutes(20).");
    }
}
