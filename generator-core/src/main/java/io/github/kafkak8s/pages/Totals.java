package io.github.kafkak8s.pages;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Spelling;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.Workload;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Sums the resources that the pods of the rendered objects request. */
public final class Totals {
    private long pods;
    private long millis;
    private long memory;
    private long disk;

    private Totals() {}

    /** Adds a table with one row for each workload, and a row with the sum. */
    static void table(Page page, KafkaCluster cluster, List<Workload> workloads, ResourceSet resources) {
        page.table("Workload", "Pods", "CPU request per pod", "Memory per pod", "Persistent storage per pod");
        Totals total = new Totals();
        for (Workload workload : workloads) {
            // The number of a DaemonSet's pods depends on the nodes, and is unknown here.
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

    /** Kafka's version, and what the pods request that keep running. */
    public static String sentence(KafkaCluster cluster, ResourceSet resources) {
        Totals total = new Totals();
        for (Workload workload : Workload.in(resources)) {
            int pods = workload.object().getKind().endsWith("Job")
                    ? 0
                    : workload.pods().orElse(0);
            for (int pod = 0; pod < pods; pod++) {
                total.addPod(workload, pod, resources);
            }
        }
        return "Kafka " + cluster.version() + " in " + Spelling.count(total.pods, "pod") + ", with "
                + Cpu.millis(total.millis) + " CPU, " + new Size(total.memory) + " of memory and "
                + (total.disk == 0 ? "no volume claims" : new Size(total.disk) + " of disks") + ".";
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

    /** A pod's claim, if the manifests contain the claim as an object. Such a claim can be larger than its template. */
    private static Optional<PersistentVolumeClaim> claim(String name, ResourceSet resources) {
        return resources.objects().stream()
                .filter(PersistentVolumeClaim.class::isInstance)
                .map(PersistentVolumeClaim.class::cast)
                .filter(claim -> claim.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** A pod's request as the scheduler computes it. Init containers run alone, one after another. */
    private static long ofPod(Part pod, String resource) {
        long together = requests(pod.at("containers"), resource).sum();
        long alone = requests(pod.at("initContainers"), resource).max().orElse(0);
        return Math.max(together, alone);
    }

    private static LongStream requests(Part containers, String resource) {
        return containers.items().stream().mapToLong(container -> request(container, resource));
    }

    /** A container's request in millicores or bytes. A container that a decoration added may request nothing. */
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
