package io.github.kafkak8s.check.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.resources.ClusterResources;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MetadataRulesTest {
    private static final KafkaCluster ORDERS = KafkaCluster.named("orders");

    static List<Arguments> problems() {
        String twice = "is already set for all objects. Remove it from one of the two places.";
        String hook = "turns the object into a hook, which Helm or Argo CD deletes and recreates on each update."
                + " Remove the annotation.";
        String owned = "is set by the generator, or is meant only for individual objects. Use a different key.";
        return List.of(
                arguments(ORDERS.label("app.kubernetes.io/version", "x"), "label[app.kubernetes.io/version]: " + owned),
                arguments(
                        ORDERS.annotation("helm.sh/resource-policy", "keep"),
                        "annotation[helm.sh/resource-policy]: " + owned),
                arguments(ORDERS.annotation("helm.sh/hook", "test"), "annotation[helm.sh/hook]: " + hook),
                arguments(
                        ORDERS.annotation("argocd.argoproj.io/hook", "Sync"),
                        "annotation[argocd.argoproj.io/hook]: " + hook),
                // The label would not change the Namespace's level, and with the annotation kustomize would print
                // nothing.
                arguments(
                        ORDERS.label("pod-security.kubernetes.io/enforce", "privileged"),
                        "label[pod-security.kubernetes.io/enforce]: has an effect only on a Namespace. Use Namespace.created(…).label(…), or acceptUnrestricted() in your decorations."),
                arguments(
                        ORDERS.annotation("config.kubernetes.io/local-config", "true"),
                        "annotation[config.kubernetes.io/local-config]: " + owned),
                // The API server validates these annotations like the fields that replaced them.
                arguments(
                        ORDERS.brokers(Brokers.of(3)
                                .annotation("container.apparmor.security.beta.kubernetes.io/kafka", "enforce")),
                        "brokers.annotation[container.apparmor.security.beta.kubernetes.io/kafka]: " + owned),
                arguments(
                        ORDERS.brokers(Brokers.of(3).annotation("a/instances", "[{\"password\":\"hunter2\"}]")),
                        "brokers.annotation[a/instances]: looks like a secret, and would end up in Git."
                                + " Store it in a Kubernetes Secret, and refer to that Secret if your tool supports it."
                                + " Anyone who can view an object can read its annotations."),
                arguments(
                        ORDERS.networking(n -> n.bootstrapServiceAnnotation("argocd.argoproj.io/hook", "Sync")),
                        "networking.bootstrapServiceAnnotation[argocd.argoproj.io/hook]: " + hook),
                arguments(
                        ORDERS.annotation("a", "x".repeat(131_071)).annotation("b", "x".repeat(131_072)),
                        "annotation: the annotations total 262145 bytes, but Kubernetes allows at most 262144 per"
                                + " object. Move large values into a ConfigMap."),
                arguments(
                        ORDERS.label("team", "a").brokers(Brokers.of(3).label("team", "b")),
                        "brokers.label[team]: " + twice),
                arguments(
                        ORDERS.annotation("a", "1").brokers(Brokers.of(3).serviceAccountAnnotation("a", "2")),
                        "brokers.serviceAccountAnnotation[a]: " + twice),
                arguments(
                        ORDERS.annotation("a", "1").networking(n -> n.bootstrapServiceAnnotation("a", "2")),
                        "networking.bootstrapServiceAnnotation[a]: " + twice),
                arguments(
                        ORDERS.brokers(Brokers.of(3)
                                .placement(Placement.anywhere()
                                        .tolerate(new Toleration(
                                                "", Optional.of("x"), Optional.empty(), Optional.empty())))),
                        "brokers.placement.tolerate[]: has a value but no key. Add the taint's key."));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void messages(KafkaCluster cluster, String message) {
        assertThat(Check.problems(cluster)).singleElement().hasToString(message);
    }

    /** Claim templates are immutable, and a selector would lose its pods when one of its labels changes. */
    @Test
    void labelsAreOnObjectsAndPodsButInNoSelector() {
        String statefulSet = ClusterResources.of(ORDERS.label("team", "a")).objects().stream()
                .filter(object -> object.getKind().equals("StatefulSet"))
                .findFirst()
                .orElseThrow()
                .toString();

        assertThat(statefulSet.split("team=a", -1)).hasSize(3);
    }
}
