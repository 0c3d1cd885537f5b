package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The last step of each workload: limits for init containers, Jobs, companions and the containers of decorations, so that a ResourceQuota
 * admits their pods. It comes after decorations, which may set limits themselves.
 *
 * @see CpuLimits
 */
public final class QuotaLimits {
    /** Enough for a program next to Kafka, and for a JVM that starts. */
    private static final Quantity CPU = new Quantity("1");

    private QuotaLimits() {}

    /** Completes the pods of a generated object, if it has any. */
    public static void complete(KafkaCluster cluster, HasMetadata object) {
        PodSpecs.template(object).map(PodTemplateSpec::getSpec).stream()
                .flatMap(QuotaLimits::containers)
                .forEach(container -> complete(cluster, container));
    }

    /** Completes one container. */
    public static void complete(KafkaCluster cluster, Container container) {
        if (CpuLimits.areNeeded(cluster)) {
            // As much as brokers have: whoever adds a container without a limit does not expect that it is killed.
            Quantity memory =
                    new Quantity(cluster.brokers().pods().resources().memory().toString());
            addLimits(container, Map.of("cpu", CPU, "memory", memory));
        }
    }

    private static Stream<Container> containers(PodSpec pod) {
        return Stream.of(pod.getInitContainers(), pod.getContainers())
                .filter(Objects::nonNull)
                .flatMap(List::stream);
    }

    private static void addLimits(Container container, Map<String, Quantity> least) {
        ResourceRequirements resources =
                Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
        Map<String, Quantity> limits = copy(resources.getLimits());
        Map<String, Quantity> requests = copy(resources.getRequests());
        least.forEach((resource, limit) -> {
            if (!limits.containsKey(resource)) {
                // Without a request, Kubernetes would take the limit for it, and look for a node with as much.
                Quantity request = requests.computeIfAbsent(resource, missing -> new Quantity("0"));
                limits.put(resource, request.compareTo(limit) > 0 ? request : limit);
            }
        });
        resources.setLimits(limits);
        resources.setRequests(requests);
        container.setResources(resources);
    }

    private static Map<String, Quantity> copy(Map<String, Quantity> amounts) {
        return new TreeMap<>(Optional.ofNullable(amounts).orElse(Map.of()));
    }
}
