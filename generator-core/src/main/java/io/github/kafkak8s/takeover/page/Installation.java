package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running installation, and the description that replaces it.
 *
 * @param objects the objects in the installation's namespace
 * @param sets the StatefulSets that run Kafka
 * @param cluster the description of the new cluster
 * @param rendered the folder with the manifests and the chart of the description
 * @param folder the folder with the files of the takeover
 */
public record Installation(
        KubernetesObjects objects, List<KafkaSet> sets, KafkaCluster cluster, String rendered, String folder) {
    private static final String NAME = "app.kubernetes.io/name";
    private static final String RELEASE = "meta.helm.sh/release-name";

    /** The namespace, quoted for a shell. */
    String namespace() {
        return Shell.word(cluster.namespace().name());
    }

    /** Whether the installation is a Helm release that contains only Kafka. The new chart can then be the release's next revision. */
    public boolean isRelease() {
        Field first = sets.get(0).object();
        String release = release(first);
        String name = first.text("metadata", "labels", NAME);
        return !release.isEmpty()
                && release.equals(cluster.name())
                && objects.all().stream()
                        .filter(other -> release(other).equals(release)
                                && !other.text("kind").equals(OldPolicy.KIND))
                        .allMatch(other ->
                                other.text("metadata", "labels", NAME).equals(name)
                                        && (!other.text("kind").equals("StatefulSet")
                                                || sets.stream().anyMatch(set -> uses(set, other))));
    }

    /** Whether Helm installed the old objects, in any release. The output of {@code helm get manifest} has only Helm's labels. */
    boolean isOfHelm() {
        Field first = sets.get(0).object();
        return first.at("metadata", "annotations", RELEASE).isPresent()
                || Stream.of("app.kubernetes.io/managed-by", "heritage")
                        .anyMatch(
                                label -> first.text("metadata", "labels", label).equals("Helm"));
    }

    private static String release(Field object) {
        return object.text("metadata", "annotations", RELEASE);
    }

    /** The StatefulSets, and the Services, ConfigMaps, claims and NetworkPolicies that their pods use. */
    List<Field> own() {
        return own(sets);
    }

    /** The given StatefulSets or Deployments of one namespace, and the Services, ConfigMaps, claims and NetworkPolicies that their pods use. */
    public static List<Field> own(List<KafkaSet> sets) {
        List<Field> policies = policies(sets).stream().map(OldPolicy::object).toList();
        return sets.get(0).objects().all().stream()
                .filter(KubernetesObjects::isRead)
                .filter(object -> policies.contains(object) || sets.stream().anyMatch(set -> uses(set, object)))
                .toList();
    }

    private static List<OldPolicy> policies(List<KafkaSet> sets) {
        List<OldPods> pods = sets.stream().map(OldPods::of).toList();
        return OldPolicy.in(sets.get(0).objects()).stream()
                .filter(policy -> policy.isOnlyFor(pods))
                .toList();
    }

    /** Kafka's old NetworkPolicies, except the policies that generated policies replace. */
    List<OldPolicy> leftoverPolicies() {
        return policies(sets).stream()
                .filter(policy -> sets.stream()
                        .noneMatch(set -> set.name().equals(policy.object().name())))
                .toList();
    }

    private static boolean uses(KafkaSet set, Field object) {
        String name = object.name();
        return switch (object.text("kind")) {
            case "StatefulSet", "Deployment" -> set.object() == object;
            case "Service" ->
                set.isSelectedBy(object) || name.equals(set.object().text("spec", "serviceName"));
            case "ConfigMap" -> set.uses(object);
            case "PersistentVolumeClaim" -> claims(set).contains(name);
            default -> false;
        };
    }

    List<KafkaSet> brokers() {
        return sets.stream().filter(KafkaSet::isBroker).toList();
    }

    /** The old Services whose addresses external clients use. These Services stay, and select the new pods. */
    List<Field> keptServices() {
        return cluster.listeners().stream()
                .filter(listener -> listener.access() instanceof Access.Addresses)
                .flatMap(listener -> new OutsideServices(brokers()).leadingTo(listener.port()))
                .distinct()
                .toList();
    }

    /** The names of all claims of a StatefulSet. */
    static List<String> claims(KafkaSet set) {
        Stream<String> existing = set.pod().items("volumes").stream()
                .flatMap(volume -> volume.given("persistentVolumeClaim", "claimName").stream());
        return Stream.concat(
                        existing,
                        set.object().items("spec", "volumeClaimTemplates").stream()
                                .flatMap(template -> set.pods().stream().map(pod -> template.name() + "-" + pod)))
                .toList();
    }

    /** The labels by which the new StatefulSet and Services find a pod. */
    Map<String, String> labels(KafkaSet set) {
        PodSet same = Layout.of(cluster).podSets().stream()
                .filter(podSet -> podSet.name().equals(set.name()))
                .findFirst()
                .orElseThrow();
        Map<String, String> labels = new TreeMap<>(Labels.selector(same));
        labels.putAll(Labels.peers(same));
        return labels;
    }

    /** Whether the input lacks the commands and values of the old objects, so that a rollback needs the objects from Kubernetes. */
    public boolean isCollected() {
        return sets.get(0).facts().areCollected();
    }

    /** The name of the file with the old objects, which a rollback applies. */
    public String beforeFile() {
        return isCollected() ? "before.json" : "before.yaml";
    }

    /** The objects that a rollback applies. */
    Stream<Field> restored() {
        return own().stream().filter(object -> !object.text("kind").equals("PersistentVolumeClaim"));
    }

    /** The old objects as YAML that {@code kubectl apply} accepts. */
    public String before() {
        return restored().map(object -> applicable((Map<?, ?>) object.tree())).collect(Collectors.joining("---\n"));
    }

    /** The names of the Services that lose their cluster IP. */
    List<String> servicesToMakeHeadless() {
        return sets.stream()
                .flatMap(set -> set.serviceToMakeHeadless().stream())
                .map(Field::name)
                .distinct()
                .toList();
    }

    private static String applicable(Map<?, ?> object) {
        object.remove("status");
        ((Map<?, ?>) object.get("metadata")).keySet().removeAll(KubernetesObjects.NOTES);
        return Yaml.writeInOrder(object);
    }
}
