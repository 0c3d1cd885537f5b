package io.github.kafkak8s.pages;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.Workload;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** What the pods request in total, counted from the rendered objects. */
final class Totals {
    private long pods;
    private long millis;
    private long memory;
    private long disk;

    private Totals() {}

    /** A table with one row for each StatefulSet or what else has pods, and their sum. */
    static void table(Page page, KafkaCluster cluster, List<Workload> workloads, ResourceSet resources) {
        page.table("Workload", "Pods", "CPU request per pod", "Memory per pod", "Persistent storage per pod");
        Totals total = new Totals();
        for (Workload workload : workloads) {
            // How many pods a DaemonSet has is up to the nodes.
            int pods = workload.pods().orElse(0);
            Totals one = new Totals();
            one.addPod(workload, 0, resources);
            one.row(page, workload.title(), workload.pods().isPresent() ? "" + pods : "one per node");
            for (int pod = 0; pod < pods; pod++) {
                total.addPod(workload, pod, resources);
            }
        }
        total.row(page, "total for `" + cluster.name() + "`", "" + total.pods);
    }

    private void row(Page page, String name, String pods) {
        page.row(
                name,
                pods,
                millis == 0 ? "–" : Cpu.millis(millis).toString(),
                memory == 0 ? "–" : new Size(memory).toString(),
                disk == 0 ? "–" : new Size(disk).toString());
    }

    private void addPod(Workload workload, int ordinal, ResourceSet resources) {
        Part pod = new Part(Yaml.tree(workload.pod()));
        pods++;
        millis += ofPod(pod, "cpu");
        memory += ofPod(pod, "memory");
        for (PersistentVolumeClaim template : workload.claims()) {
            PersistentVolumeClaim claim =
                    claim(workload.claim(template, ordinal), resources).orElse(template);
            disk += request(new Part(Yaml.tree(claim)).at("spec"), "storage");
        }
    }

    /** The claim of a pod, where it is an object of its own: it may have grown beyond the template. */
    private static Optional<PersistentVolumeClaim> claim(String name, ResourceSet resources) {
        return resources.objects().stream()
                .filter(PersistentVolumeClaim.class::isInstance)
                .map(PersistentVolumeClaim.class::cast)
                .filter(claim -> claim.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** As the scheduler counts: init containers run alone, one after another. */
    private static long ofPod(Part pod, String resource) {
        long together = requests(pod.at("containers"), resource).sum();
        long alone = requests(pod.at("initContainers"), resource).max().orElse(0);
        return Math.max(together, alone);
    }

    private static LongStream requests(Part containers, String resource) {
        return containers.items().stream().mapToLong(container -> request(container, resource));
    }

    /** Thousandths of a CPU, or bytes. A container that a decoration added may request nothing. */
    private static long request(Part holder, String resource) {
        Part amount = holder.at("resources", "requests", resource);
        return amount.isEmpty()
                ? 0
                : Quantity.parse(amount.text())
                        .getNumericalAmount()
                        .movePointRight(resource.equals("cpu") ? 3 : 0)
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
    }
}
