package io.github.kafkak8s.decorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.CapabilitiesBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Namespace that a description generates is decorated like other objects, and admits the pods of the cluster. */
class DecoratedNamespaceTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("orders").namespace(Namespace.created("shop"));
    private static final String LEVEL = "pod-security.kubernetes.io/enforce: ";

    @Test
    @Tag("thorough")
    void labelsAndAnnotationsCanBeAdded() {
        Decorations mesh = Decorations.none()
                .each(
                        io.fabric8.kubernetes.api.model.Namespace.class,
                        namespace -> namespace.getMetadata().getLabels().put("istio.io/dataplane-mode", "ambient"));

        assertThat(namespace(mesh)).contains("istio.io/dataplane-mode: ambient", LEVEL + "restricted\n");
        // A chart has no Namespace, but the same decorations.
        assertThat(Generator.chart(CLUSTER, ChartInfo.of("1.0.0"), cluster -> mesh))
                .isNotEmpty();
    }

    @Test
    void aLowerLevelOfPodSecurityCanBeSet() {
        Decorations lower = Decorations.none()
                .each(
                        io.fabric8.kubernetes.api.model.Namespace.class,
                        namespace -> namespace
                                .getMetadata()
                                .getLabels()
                                .put("pod-security.kubernetes.io/enforce", "privileged"));

        assertThat(namespace(lower)).contains(LEVEL + "privileged\n");
        assertThat(namespace(lower.acceptUnrestricted())).contains(LEVEL + "privileged\n");
    }

    @Test
    void itsLabelsStayAndNewOnesAreValid() {
        assertThat(problems(namespace -> namespace.getMetadata().setLabels(null)))
                .singleElement()
                .asString()
                .startsWith("decorations[0] on Namespace/shop: removes the labels app.kubernetes.io/instance, ")
                .endsWith(", pod-security.kubernetes.io/warn-version. Keep them. You can change their values.");
        assertThat(problems(namespace -> {
                    namespace.getMetadata().getLabels().put("team", "data platform");
                    namespace.getMetadata().getAnnotations().put("who is it", "data platform");
                }))
                .extracting(Problem::toString)
                .satisfiesExactly(
                        label -> assertThat(label)
                                .startsWith("decorations[0] on Namespace/shop: metadata.labels[team]: \"data platform\""
                                        + " is not a valid label value. "),
                        annotation -> assertThat(annotation)
                                .startsWith("decorations[0] on Namespace/shop: metadata.annotations[who is it]: the key"
                                        + " is not a valid label key. "));
    }

    private static List<Problem> problems(Consumer<io.fabric8.kubernetes.api.model.Namespace> change) {
        Decorations decorations = Decorations.none().each(io.fabric8.kubernetes.api.model.Namespace.class, change);
        return Generator.problems(CLUSTER, cluster -> decorations);
    }

    @Test
    void itEnforcesTheStrictestLevelThatAdmitsAllPods() {
        assertThat(namespace(pods(pod -> pod.setShareProcessNamespace(true)))).contains(LEVEL + "restricted\n");
        assertThat(namespace(pods(pod -> kafka(pod).getSecurityContext().setRunAsUser(0L))))
                .contains(LEVEL + "baseline\n", "pod-security.kubernetes.io/warn: restricted\n");
        assertThat(namespace(pods(pod -> add(pod, "CHOWN")))).contains(LEVEL + "baseline\n");
        assertThat(namespace(pods(pod -> add(pod, "SYS_ADMIN")))).contains(LEVEL + "privileged\n");
        assertThat(namespace(pods(pod -> pod.setHostNetwork(true)))).contains(LEVEL + "privileged\n");
        assertThat(namespace(pods(pod -> pod.getVolumes()
                        .add(new VolumeBuilder()
                                .withName("host")
                                .withNewHostPath()
                                .withPath("/srv")
                                .endHostPath()
                                .build()))))
                .contains(LEVEL + "privileged\n");
    }

    @Test
    void reviewersReadThatTheLevelIsLower() {
        assertThat(render(pods(pod -> pod.setHostNetwork(true))).get("README.md"))
                .contains("The Namespace enforces Pod Security `privileged`");
    }

    private static Container kafka(PodSpec pod) {
        return pod.getContainers().get(0);
    }

    private static void add(PodSpec pod, String capability) {
        kafka(pod)
                .getSecurityContext()
                .setCapabilities(new CapabilitiesBuilder()
                        .withDrop("ALL")
                        .withAdd(capability)
                        .build());
    }

    private static Decorations pods(Consumer<PodSpec> change) {
        return Decorations.none()
                .each(
                        StatefulSet.class,
                        set -> change.accept(set.getSpec().getTemplate().getSpec()))
                .acceptUnrestricted();
    }

    private static String namespace(Decorations decorations) {
        return render(decorations).values().stream()
                .filter(text -> text.contains("kind: Namespace\n"))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> render(Decorations decorations) {
        return Generator.manifests(CLUSTER, cluster -> decorations);
    }
}
