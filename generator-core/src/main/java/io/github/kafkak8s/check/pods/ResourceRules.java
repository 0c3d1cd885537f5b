package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Spelling;
import java.time.Duration;
import java.util.stream.Stream;

/** Checks memory, CPU and the times for start and stop. */
public final class ResourceRules {
    /** With less, container runtimes do not start one. */
    private static final Size LEAST_CONTAINER = Size.mebibytes(6);

    private static final Cpu MOST_CPU = Cpu.cores(256);
    private static final Size LEAST_SIDECAR = Size.mebibytes(128);

    private static final Duration LEAST_START = Duration.ofSeconds(30);
    private static final Duration LEAST_STOP = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofDays(7);

    /** Room for the volumes of /tmp and /run/kafka, and for the log of the container. */
    private static final Size LEAST_EPHEMERAL = Size.mebibytes(256);

    private ResourceRules() {}

    /** How much of the node's disk a pod of the set may use. */
    public static long ephemeralBytes(PodSet podSet) {
        Stream<Size> data = DataVolume.of(podSet).stream()
                .filter(one -> one.volume() instanceof EmptyDir && !one.isInMemory())
                .flatMap(one -> one.capacity().stream());
        Stream<Size> added = podSet.group().pods().additions().volumes().stream()
                .filter(PodVolume.Scratch.class::isInstance)
                .map(volume -> ((PodVolume.Scratch) volume).sizeLimit());
        return LEAST_EPHEMERAL.bytes()
                + Stream.concat(data, added).mapToLong(Size::bytes).sum();
    }

    public static void check(Layout layout, Problems problems) {
        for (PodSet podSet : layout.podSets()) {
            PodSettings pods = podSet.group().pods();
            Problems here = problems.at(podSet.path());
            limits(here.at(".resources"), pods.resources());
            pods.resources()
                    .ephemeralStorageLimit()
                    .ifPresent(limit -> here.addIf(
                            limit.bytes() < ephemeralBytes(podSet),
                            ".resources.ephemeralStorageLimit",
                            limit
                                    + " is less than the pod's logs and emptyDir volumes may use, so Kubernetes could evict the pod. Use at least "
                                    + Size.mebibytes((ephemeralBytes(podSet) + (1 << 20) - 1) >> 20) + "."));
            ephemeralOfContainers(here, pods);
            here.addIf(
                    pods.resources().cpu().compareTo(MOST_CPU) > 0,
                    ".resources.cpu",
                    pods.resources().cpu()
                            + " cores are more than a pod can use. A number without a unit means cores. Use at most "
                            + MOST_CPU + ", or write millicores, e.g. \"500m\".");
            if (HeapRules.check(here, podSet)) {
                inMemory(problems, podSet, Heap.of(pods), pods.resources().memory());
            }
            time(here.at(".shutdownGrace"), pods.timing().shutdownGrace());
            stop(here.at(".shutdownGrace"), podSet);
            Duration start = pods.timing().startupTimeout();
            time(here.at(".startupTimeout"), start);
            here.addIf(
                    start.toSeconds() >= 1 && isWholeSeconds(start) && start.compareTo(LEAST_START) < 0,
                    ".startupTimeout",
                    Spelling.duration(start)
                            + " is too short for a server to start, so Kubernetes would keep restarting it."
                            + " Use at least Duration.ofSeconds(" + LEAST_START.toSeconds() + ").");
        }
        if (layout.cluster().metrics() instanceof Metrics.JmxSidecar sidecar) {
            limits(problems.at("metrics.resources"), sidecar.resources());
            problems.addIf(
                    sidecar.resources().memory().compareTo(LEAST_SIDECAR) < 0,
                    "metrics.resources.memory",
                    sidecar.resources().memory() + " is too little for the exporter. Use at least " + LEAST_SIDECAR
                            + ".");
        }
    }

    /** The kubelet compares what the whole pod uses with the sum of the limits that its containers have. */
    private static void ephemeralOfContainers(Problems problems, PodSettings pods) {
        Stream.concat(pods.additions().initContainers().stream(), pods.additions().containers().stream())
                .filter(container ->
                        container.resources().ephemeralStorageLimit().isPresent())
                .forEach(
                        container -> problems.addIf(
                                pods.resources().ephemeralStorageLimit().isEmpty(),
                                ".resources.ephemeralStorageLimit",
                                "is missing, so the limit of the container " + container.name()
                                        + " would apply to the whole pod, and Kubernetes could evict the pod. Set both limits, or neither."));
    }

    private static void inMemory(Problems problems, PodSet podSet, Size heap, Size memory) {
        long free = memory.toMebibytes() - heap.toMebibytes();
        for (DataVolume data : DataVolume.of(podSet)) {
            if (!data.isInMemory()) {
                continue;
            }
            Problems here = problems.at(data.path() + ".sizeLimit");
            if (data.capacity().isEmpty()) {
                here.add("is missing. A volume with medium MEMORY counts towards the memory limit of " + memory
                        + ". Use less than " + free + "Mi.");
            } else {
                Size limit = data.capacity().get();
                here.addIf(
                        limit.toMebibytes() >= free,
                        limit + " for a volume with medium MEMORY and a heap of " + heap
                                + " do not fit into the memory of " + memory + ". Use less than " + free + "Mi.");
                free -= limit.toMebibytes();
            }
        }
    }

    /** Checks a container next to the main container. */
    static void container(Problems problems, Resources resources) {
        limits(problems, resources);
        problems.addIf(
                resources.memory().compareTo(LEAST_CONTAINER) < 0,
                ".memory",
                resources.memory()
                        + " is too little for any program. A number without a unit means bytes. Use at least "
                        + LEAST_CONTAINER + ".");
    }

    private static void limits(Problems problems, Resources resources) {
        resources
                .ephemeralStorage()
                .ifPresent(request -> resources
                        .ephemeralStorageLimit()
                        .ifPresent(limit -> problems.addIf(
                                limit.compareTo(request) < 0,
                                ".ephemeralStorageLimit",
                                limit + " is less than the request of " + request + ". Use at least " + request
                                        + ".")));
        resources
                .cpuLimit()
                .ifPresent(limit -> problems.addIf(
                        limit.compareTo(resources.cpu()) < 0,
                        ".cpuLimit",
                        limit + " is less than the request of " + resources.cpu() + ". Use at least " + resources.cpu()
                                + "."));
    }

    private static void stop(Problems problems, PodSet podSet) {
        Duration delay = StopDelay.of(podSet);
        Duration least = delay.plus(LEAST_STOP);
        Duration grace = podSet.group().pods().timing().shutdownGrace();
        problems.addIf(
                podSet.kind() == PodSet.Kind.BROKER
                        && grace.toSeconds() >= 1
                        && grace.compareTo(StopDelay.LEAST_SHUTDOWN) < 0,
                Spelling.duration(grace) + " is too short for a broker to hand over its partitions."
                        + " The broker would have to recover its logs at each start. Use at least Duration.ofSeconds("
                        + StopDelay.LEAST_SHUTDOWN.toSeconds() + ").");
        problems.addIf(
                !delay.isZero() && grace.toSeconds() >= 1 && grace.compareTo(least) < 0,
                Spelling.duration(grace) + " is too short. The pod spends the first " + delay.toSeconds()
                        + " seconds waiting for brokers that stop at the same time. Use at least Duration.ofSeconds("
                        + least.toSeconds() + ").");
    }

    private static void time(Problems problems, Duration time) {
        problems.addIf(
                time.toSeconds() < 1 || !isWholeSeconds(time) || time.compareTo(LONGEST) > 0,
                Spelling.duration(time)
                        + (time.toSeconds() < 1 || time.compareTo(LONGEST) > 0
                                ? " is not between 1 second and 1 week."
                                : " is not a whole number of seconds.")
                        + " Use e.g. Duration.ofMinutes(2).");
    }

    static boolean isWholeSeconds(Duration time) {
        return time.equals(Duration.ofSeconds(time.toSeconds()));
    }
}
