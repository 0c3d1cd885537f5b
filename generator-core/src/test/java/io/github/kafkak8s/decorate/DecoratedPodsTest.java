package io.github.kafkak8s.decorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.CapabilitiesBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfileBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KubernetesVersion;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Pods that decorations changed or added are checked as what they became. */
class DecoratedPodsTest {
    private static final KafkaCluster CLUSTER =
            KafkaCluster.named("orders").coordination(KRaft.combined()).brokers(Brokers.of(3));
    private static final String BROKERS = "decorations[0] on StatefulSet/orders-broker: ";
    private static final String RESTRICTED =
            ", which Pod Security restricted does not allow. Change it, or add acceptUnrestricted().";

    @ParameterizedTest
    @MethodSource({"pods", "restricted"})
    void eachBreachNamesPlaceAndFix(Consumer<PodTemplateSpec> change, String expected) {
        assertThat(problems(change(change))).isEqualTo(BROKERS + expected);
    }

    static Stream<Arguments> pods() {
        return Stream.of(
                template(
                        pod -> pod.getMetadata().getLabels().remove("app.kubernetes.io/name"),
                        "changes the pods' label app.kubernetes.io/name, which Kafka relies on. Keep it and only add to the"
                                + " pod, or change it in the description."),
                pod(
                        pod -> pod.getContainers().add(container("kafka")),
                        "container kafka: is listed twice, which Kubernetes rejects. Rename one of them."),
                pod(
                        pod -> pod.getInitContainers().add(container("kafka")),
                        "container kafka: is listed twice, which Kubernetes rejects. Rename one of them."),
                pod(
                        pod -> pod.getVolumes()
                                .add(new VolumeBuilder()
                                        .withName("tmp")
                                        .withNewEmptyDir()
                                        .endEmptyDir()
                                        .build()),
                        "volume tmp: is listed twice, which Kubernetes rejects. Rename one of them."),
                pod(
                        pod -> pod.getContainers().add(container("my_ui")),
                        "container \"my_ui\": is not a valid name. Use at most 63 lower-case letters, digits and \"-\","
                                + " starting and ending with a letter or digit."),
                pod(
                        pod -> pod.getVolumes()
                                .add(new VolumeBuilder()
                                        .withName("a.b")
                                        .withNewEmptyDir()
                                        .endEmptyDir()
                                        .build()),
                        "volume \"a.b\": is not a valid name. Use at most 63 lower-case letters, digits and \"-\", starting"
                                + " and ending with a letter or digit."),
                added(
                        sidecar -> sidecar.getEnv().add(variable("A=B", "1")),
                        "env of container x, \"A=B\": is not a valid name. Use printable ASCII characters except"
                                + " \"=\"."),
                added(
                        sidecar -> sidecar.getPorts().add(port("client", 1)),
                        "port client: two ports of the pod have this name. Rename one of them."),
                added(
                        sidecar -> sidecar.getPorts().add(port(null, 9092)),
                        "port 9092/TCP: two containers listen on this port, but they share the pod's network. Change one of the ports."),
                added(
                        sidecar -> sidecar.setResources(new ResourceRequirementsBuilder()
                                .addToLimits("memory", new Quantity("1Gi"))
                                .addToRequests("memory", new Quantity("1025Mi"))
                                .build()),
                        "resources.requests.memory of container x: 1025Mi exceeds the limit of 1Gi, which Kubernetes rejects."
                                + " Lower the request, or raise the limit."),
                added(
                        sidecar -> sidecar.setImage("example.com/x"),
                        "image of container x: \"example.com/x\" can change between two pods of one cluster; name a"
                                + " version tag or a digest."),
                added(
                        sidecar -> sidecar.setImage(null),
                        "image of container x: \"\" is not a valid image reference; write registry/repository:tag."),
                added(
                        sidecar -> sidecar.getEnv().addAll(List.of(variable("A", "1"), variable("A", "2"))),
                        "env A of container x: is set twice, and only the last value applies. Set it once."),
                added(
                        sidecar -> sidecar.getEnv().add(variable("API_TOKEN", "x")),
                        "env API_TOKEN of container x: looks like a secret, and would end up in Git. Store it in a"
                                + " Kubernetes Secret, and use secretKeyRef."),
                added(
                        sidecar -> sidecar.getVolumeMounts()
                                .addAll(List.of(
                                        new VolumeMountBuilder()
                                                .withName("tmp")
                                                .withMountPath("/a")
                                                .build(),
                                        new VolumeMountBuilder()
                                                .withName("data")
                                                .withMountPath("/a")
                                                .build())),
                        "mount path /a of container x: is listed twice, which Kubernetes rejects. Change one of the paths."),
                added(
                        sidecar -> sidecar.getVolumeMounts()
                                .add(new VolumeMountBuilder()
                                        .withName("logs")
                                        .withMountPath("/a")
                                        .build()),
                        "mount of logs of container x: no volume has this name. Add the volume."));
    }

    static Stream<Arguments> restricted() {
        return Stream.of(
                pod(pod -> pod.setHostNetwork(true), "hostNetwork: is true" + RESTRICTED),
                pod(
                        pod -> pod.getVolumes()
                                .add(new VolumeBuilder()
                                        .withName("host")
                                        .withNewHostPath()
                                        .withPath("/")
                                        .endHostPath()
                                        .build()),
                        "volume host: is a hostPath" + RESTRICTED),
                secured(context -> context.setPrivileged(true), "privileged of container x: is true"),
                secured(
                        context -> context.setAllowPrivilegeEscalation(null),
                        "allowPrivilegeEscalation of container x: is not false"),
                secured(
                        context -> context.setCapabilities(null),
                        "capabilities.drop of container x: does not contain ALL"),
                secured(
                        context -> context.setCapabilities(new CapabilitiesBuilder()
                                .withDrop("ALL")
                                .withAdd("NET_BIND_SERVICE", "SYS_TIME")
                                .build()),
                        "capabilities.add of container x: contains more than NET_BIND_SERVICE"),
                secured(context -> context.setRunAsNonRoot(false), "runAsNonRoot of container x: is not true"),
                secured(context -> context.setRunAsUser(0L), "runAsUser of container x: is 0"),
                secured(
                        context -> context.setSeccompProfile(new SeccompProfileBuilder()
                                .withType("Unconfined")
                                .build()),
                        "seccompProfile of container x: is neither RuntimeDefault nor Localhost"),
                added(
                        sidecar -> {
                            ContainerPort port = port(null, 1);
                            port.setHostPort(80);
                            sidecar.getPorts().add(port);
                        },
                        "hostPort 80 of container x: is set" + RESTRICTED));
    }

    @Test
    void whatLeavesRestrictedCanBeAccepted() {
        Decorations host = change(template -> template.getSpec().setHostNetwork(true));

        assertThat(problems(host.acceptUnrestricted())).isEmpty();
        assertThat(problems(change(template -> template.getSpec().getVolumes().clear())
                        .acceptUnrestricted()))
                .isNotEmpty();
    }

    @Test
    void noNumberIsNegative() {
        Decorations hasty = Decorations.none().each(StatefulSet.class, set -> {
            set.getSpec().setMinReadySeconds(-1);
            PodSpec pod = set.getSpec().getTemplate().getSpec();
            pod.setPriority(-1);
            pod.setTerminationGracePeriodSeconds(3_000_000_000L);
            pod.getContainers().get(0).getReadinessProbe().setPeriodSeconds(-2);
        });

        String refused = " is negative, which Kubernetes rejects. Use 0 or more.";
        assertThat(Generator.problems(CLUSTER, cluster -> hasty))
                .extracting(Problem::toString)
                .containsExactly(
                        BROKERS + "spec.minReadySeconds: -1" + refused,
                        BROKERS + "spec.template.spec.containers[kafka].readinessProbe.periodSeconds: -2" + refused);
    }

    /** Kubernetes 1.33 is the first version whose Pod Security admits them. */
    @Test
    void volumesFromImagesNeedANewerKubernetes() {
        Decorations plugin = change(template -> {
            Container kafka = template.getSpec().getContainers().get(0);
            kafka.getVolumeMounts()
                    .add(new VolumeMountBuilder()
                            .withName("plugin")
                            .withMountPath("/opt/plugin")
                            .build());
            template.getSpec()
                    .getVolumes()
                    .add(new VolumeBuilder()
                            .withName("plugin")
                            .withNewImage()
                            .withReference("example.com/plugin:1")
                            .endImage()
                            .build());
        });

        assertThat(Generator.problems(CLUSTER.kubernetes(KubernetesVersion.V1_33), cluster -> plugin))
                .isEmpty();
        assertThat(Generator.problems(CLUSTER.kubernetes(KubernetesVersion.V1_32), cluster -> plugin))
                .extracting(Problem::toString)
                .containsExactly(BROKERS + "volume plugin: is a image" + RESTRICTED);
    }

    @Test
    void aFileThatHoldsASecretIsNone() {
        assertThat(problems(change(template -> {
                    Container sidecar = container("x");
                    sidecar.getEnv().add(variable("TOKEN_FILE", "/run/token"));
                    template.getSpec().getContainers().add(sidecar);
                })))
                .isEmpty();
    }

    @Test
    void podsOfAddedObjectsAreCheckedToo() {
        Decorations deployment = Decorations.none()
                .add(new DeploymentBuilder()
                        .withNewMetadata()
                        .withName("ui")
                        .endMetadata()
                        .withNewSpec()
                        .withNewSelector()
                        .addToMatchLabels("app", "ui")
                        .endSelector()
                        .withNewTemplate()
                        .withNewSpec()
                        .withContainers(container("ui"))
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());

        assertThat(problems(deployment).lines())
                .containsExactly(
                        "decorations[0] on Deployment/ui: the pods' label app is no longer \"ui\", so the selector does not"
                                + " find the pods. Remove this change.",
                        "decorations[0] on Deployment/ui: securityContext.runAsNonRoot of container ui: is not true"
                                + RESTRICTED,
                        "decorations[0] on Deployment/ui: securityContext.seccompProfile of container ui: is neither"
                                + " RuntimeDefault nor Localhost" + RESTRICTED);
    }

    private static Arguments template(Consumer<PodTemplateSpec> change, String expected) {
        return arguments(change, expected);
    }

    private static Arguments pod(Consumer<PodSpec> change, String expected) {
        return template(template -> change.accept(template.getSpec()), expected);
    }

    private static Arguments added(Consumer<Container> change, String expected) {
        return pod(
                pod -> {
                    Container sidecar = container("x");
                    change.accept(sidecar);
                    pod.getContainers().add(sidecar);
                },
                expected);
    }

    private static Arguments secured(Consumer<SecurityContext> change, String expected) {
        return added(
                sidecar -> change.accept(sidecar.getSecurityContext()), "securityContext." + expected + RESTRICTED);
    }

    private static Container container(String name) {
        return new ContainerBuilder()
                .withName(name)
                .withImage("example.com/x:1")
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .build();
    }

    private static ContainerPort port(String name, int number) {
        ContainerPort port = new ContainerPort();
        port.setName(name);
        port.setContainerPort(number);
        return port;
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    private static Decorations change(Consumer<PodTemplateSpec> change) {
        return Decorations.none()
                .each(StatefulSet.class, set -> change.accept(set.getSpec().getTemplate()));
    }

    private static String problems(Decorations decorations) {
        return Generator.problems(CLUSTER, cluster -> decorations).stream()
                .map(Problem::toString)
                .collect(Collectors.joining("\n"));
    }
}
