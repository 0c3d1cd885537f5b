package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.Optional;

/**
 * {@code Resources} sets the CPU and memory of one container. The memory is both request and limit, so brokers never overcommit a node. By
 * default, the CPU is only a request, because a CPU limit throttles Kafka's request threads long before the node is busy.
 *
 * @param cpu {@code resources.requests.cpu}
 * @param memory {@code resources.requests.memory} and {@code resources.limits.memory}
 * @param cpuLimit {@code resources.limits.cpu}, absent by default
 * @param ephemeralStorage {@code resources.requests.ephemeral-storage}, absent by default
 * @param ephemeralStorageLimit {@code resources.limits.ephemeral-storage}, absent by default
 */
public record Resources(
        Cpu cpu,
        Size memory,
        Optional<Cpu> cpuLimit,
        Optional<Size> ephemeralStorage,
        Optional<Size> ephemeralStorageLimit) {
    /** Creates resources without ephemeral storage. */
    public Resources(Cpu cpu, Size memory, Optional<Cpu> cpuLimit) {
        this(cpu, memory, cpuLimit, Optional.empty(), Optional.empty());
    }

    /** Sets the CPU request, and the memory request and limit. The container has no CPU limit. */
    public static Resources of(Cpu cpu, Size memory) {
        return new Resources(cpu, memory, Optional.empty());
    }

    /** Replaces the CPU request. Writes {@code resources.requests.cpu}. */
    public Resources cpu(Cpu cpu) {
        return Copy.with(this, Resources::cpu, cpu);
    }

    /** Replaces the memory request and limit. Writes {@code resources.requests.memory} and {@code resources.limits.memory}. */
    public Resources memory(Size memory) {
        return Copy.with(this, Resources::memory, memory);
    }

    /**
     * Sets a CPU limit, which must not be below the request. Use this option only if a ResourceQuota requires CPU limits, because
     * Kubernetes throttles the container even on an idle node. Writes {@code resources.limits.cpu}.
     *
     * <p>Such a quota rejects a pod if any of its containers has no limit. So if the brokers have a CPU limit, every container of the
     * cluster gets one. Pools, controllers and ZooKeeper servers get the brokers' limit. Other containers get one core, or their CPU
     * request if that is larger.
     */
    public Resources cpuLimit(Cpu cpuLimit) {
        return Copy.withPresent(this, Resources::cpuLimit, cpuLimit);
    }

    /** Reserves space on the node's disk for logs and emptyDir volumes. Writes {@code resources.requests.ephemeral-storage}. */
    public Resources ephemeralStorage(Size request) {
        return Copy.withPresent(this, Resources::ephemeralStorage, request);
    }

    /**
     * Limits the space on the node's disk for logs and emptyDir volumes. Writes {@code resources.limits.ephemeral-storage}.
     *
     * <p>Caution: Kubernetes evicts a pod that exceeds the sum of its containers' limits, and ignores the PodDisruptionBudget.
     */
    public Resources ephemeralStorageLimit(Size limit) {
        return Copy.withPresent(this, Resources::ephemeralStorageLimit, limit);
    }
}
