package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;

/** Finds the objects that have the name of a rendered object, although the new object does not take over their purpose. */
final class OverwrittenObjects {
    private OverwrittenObjects() {}

    static void judge(
            KubernetesObjects objects, List<KafkaSet> replaced, Rendering rendering, ImportProblems findings) {
        rendering.objects().stream()
                .flatMap(rendered ->
                        objects.find(rendered.getKind(), rendered.getMetadata().getName()).stream())
                .filter(old -> !KubernetesObjects.isGenerated(old) && !isHandedOver(old, replaced))
                .forEach(old ->
                        findings.add("overwrite:" + old.name(), old.at("metadata", "name"), message(old, replaced)));
    }

    private static boolean isHandedOver(Field old, List<KafkaSet> replaced) {
        return old.text("kind").equals(OldPolicy.KIND)
                ? new OldPolicy(old)
                        .isOnlyFor(replaced.stream().map(OldPods::of).toList())
                : replaced.stream().anyMatch(set -> isHandedOver(old, set));
    }

    private static boolean isHandedOver(Field old, KafkaSet set) {
        return old == set.object()
                || (old.text("kind").equals("Service")
                        && (set.isSelectedBy(old)
                                || old.name().equals(set.object().text("spec", "serviceName"))));
    }

    private static String message(Field old, List<KafkaSet> replaced) {
        String kind = old.text("kind");
        boolean isOfKafka = kind.equals("ConfigMap") && replaced.stream().anyMatch(set -> set.uses(old));
        return "a generated " + kind + " has the same name, and overwrites yours. "
                + (isOfKafka
                        ? "An old pod whose container restarts during the takeover can then stay down, and stop the cluster. A rollback restores your ConfigMap."
                        : "Applications that use your " + kind + " can then fail, and a rollback may not restore it.")
                + " Rename your " + kind + ", also where it is used, and export the objects again.";
    }
}
