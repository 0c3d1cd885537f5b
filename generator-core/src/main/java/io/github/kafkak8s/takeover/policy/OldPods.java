package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A group of old Kafka pods, as NetworkPolicies see it.
 *
 * @param objects the objects in the pods' namespace
 * @param owner the StatefulSet, Deployment or custom resource
 * @param labels of each pod
 * @param portNumber resolves the name of a container port; 0 for an unknown name
 */
public record OldPods(
        KubernetesObjects objects, Field owner, List<Map<String, String>> labels, ToIntFunction<String> portNumber) {
    public static OldPods of(KafkaSet set) {
        Map<String, String> template = set.object().texts("spec", "template", "metadata", "labels");
        List<Map<String, String>> labels = IntStream.range(0, Math.max(1, set.replicas()))
                .mapToObj(ordinal -> set.isDeployment() ? template : ofPod(template, set.name(), ordinal))
                .toList();
        return new OldPods(set.objects(), set.object(), labels, set::portNumber);
    }

    /** Strimzi's brokers, with the labels that the operator gives them. */
    public static OldPods ofStrimzi(Resource kafka, Map<String, Integer> ports) {
        List<Map<String, String>> labels = kafka.objects()
                .ofKind("KafkaNodePool")
                .filter(kafka::has)
                .filter(pool -> pool.items("spec", "roles").stream()
                        .anyMatch(role -> role.text().equals("broker")))
                .map(pool -> strimziLabels(kafka, pool.name(), pool.at("spec")))
                .toList();
        // Without pools, Strimzi treats the brokers as one pool with this name.
        List<Map<String, String>> all = labels.isEmpty()
                ? List.of(strimziLabels(kafka, "kafka", kafka.object().at("spec", "kafka")))
                : labels;
        return new OldPods(kafka.objects(), kafka.object(), all, port -> ports.getOrDefault(port, 0));
    }

    private static Map<String, String> strimziLabels(Resource kafka, String pool, Field spec) {
        String name = kafka.name();
        Map<String, String> labels = new HashMap<>(kafka.object().texts("metadata", "labels"));
        labels.putAll(kafka.object().texts("spec", "kafka", "template", "pod", "metadata", "labels"));
        labels.putAll(spec.texts("template", "pod", "metadata", "labels"));
        labels.put(Labels.NAME, "kafka");
        labels.put(Labels.INSTANCE, name);
        labels.put(Labels.MANAGED_BY, "strimzi-cluster-operator");
        labels.put("app.kubernetes.io/part-of", "strimzi-" + name);
        labels.put("strimzi.io/cluster", name);
        labels.put("strimzi.io/kind", "Kafka");
        labels.put("strimzi.io/name", name + "-kafka");
        labels.put("strimzi.io/component-type", "kafka");
        labels.put("strimzi.io/broker-role", "true");
        labels.put("strimzi.io/pool-name", pool);
        labels.put("strimzi.io/controller-name", name + "-" + pool);
        return labels;
    }

    /** The labels of a template, and the labels that Kubernetes adds to one pod of a StatefulSet. */
    public static Map<String, String> ofPod(Map<String, String> template, String statefulSet, int ordinal) {
        Map<String, String> labels = new HashMap<>(template);
        labels.put(Labels.POD_NAME, statefulSet + "-" + ordinal);
        labels.put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
        return labels;
    }

    /** Most network plugins apply no policy to pods in the node's network. */
    boolean ignorePolicies() {
        return owner.text("spec", "template", "spec", "hostNetwork").equals("true");
    }
}
