package io.github.kafkak8s.decorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fields of generated objects that the cluster or its data hang on. */
class FixedObjectsTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("orders")
            .coordination(KRaft.combined())
            .brokers(Brokers.of(3).rack(Rack.ofZone(Image.of("example.com/kubectl:1.34.0"))));
    private static final KafkaCluster PROVISIONED = CLUSTER.topics(Topic.named("bills"))
            .applications(Application.named("billing").consumes("bills"))
            .companions(KafbatUi.login("people"));
    private static final String COMMITTED =
            ", so a secret would end up in Git. Leave the Secret empty, because a Job fills it.";
    private static final KafkaCluster STATIC = Samples.all().get("minikube-hostpath");
    private static final KafkaCluster CLAIMED = Samples.all().get("gcp-statefulset");
    private static final String IMMUTABLE = ", which is immutable in Kubernetes. Remove this change.";
    private static final String ELSEWHERE = ", which other objects depend on. Set it in the description instead.";
    private static final String NEEDED = ", which the cluster relies on. Remove this change.";
    private static final String DELETES = ", which prevents helm uninstall from deleting the data. Remove this change.";

    @ParameterizedTest
    @MethodSource("fields")
    void eachBreachNamesItsField(KafkaCluster cluster, Decorations decorations, String expected) {
        assertThat(Generator.problems(cluster, same -> decorations))
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem.message()).isEqualTo(expected));
    }

    static Stream<Arguments> fields() {
        return Stream.of(
                field(
                        StatefulSet.class,
                        set -> set.getSpec().setOrdinals(new StatefulSetOrdinals(1)),
                        "changes spec.ordinals" + ELSEWHERE),
                field(
                        StatefulSet.class,
                        set -> set.getSpec().setPersistentVolumeClaimRetentionPolicy(null),
                        "changes spec.persistentVolumeClaimRetentionPolicy" + ELSEWHERE),
                field(
                        StatefulSet.class,
                        set -> set.getSpec().getTemplate().getSpec().setServiceAccountName("default"),
                        "changes the pods' serviceAccountName" + ELSEWHERE),
                arguments(
                        CLUSTER,
                        Decorations.none()
                                .named(
                                        Service.class,
                                        "orders-broker-headless",
                                        service -> service.getSpec().setPublishNotReadyAddresses(null)),
                        "changes spec.publishNotReadyAddresses" + NEEDED),
                field(
                        Service.class,
                        service -> service.getSpec().getPorts().get(0).setName("x"),
                        "changes the names of spec.ports" + NEEDED),
                field(
                        Service.class,
                        service -> service.getSpec().setPorts(null),
                        "changes the names of spec.ports" + NEEDED),
                field(ConfigMap.class, map -> map.setImmutable(true), "changes immutable" + NEEDED),
                field(ConfigMap.class, map -> map.setBinaryData(Map.of("a", "YQ==")), "changes binaryData" + ELSEWHERE),
                field(
                        PodDisruptionBudget.class,
                        budget -> budget.getSpec().setSelector(null),
                        "changes spec.selector" + NEEDED),
                field(
                        NetworkPolicy.class,
                        policy -> policy.getSpec()
                                .getPodSelector()
                                .getMatchLabels()
                                .clear(),
                        "changes spec.podSelector" + NEEDED),
                field(
                        ClusterRoleBinding.class,
                        binding -> binding.getRoleRef().setName("cluster-admin"),
                        "changes roleRef" + IMMUTABLE),
                field(ClusterRoleBinding.class, binding -> binding.getSubjects().clear(), "changes subjects" + NEEDED),
                field(
                        PodDisruptionBudget.class,
                        budget -> budget.getSpec().setMinAvailable(new IntOrString(1)),
                        "sets both minAvailable and maxUnavailable, but Kubernetes allows only one. Set one of them to null."),
                stored(
                        PROVISIONED,
                        Secret.class,
                        secret -> secret.setStringData(Map.of("password", "hunter2")),
                        "changes stringData" + COMMITTED),
                stored(
                        PROVISIONED,
                        Secret.class,
                        secret -> secret.setData(Map.of("password", "aHVudGVyMg==")),
                        "changes data" + COMMITTED),
                stored(
                        PROVISIONED,
                        RoleBinding.class,
                        binding -> binding.getSubjects().get(0).setName("default"),
                        "changes subjects" + NEEDED),
                stored(
                        PROVISIONED,
                        Job.class,
                        job -> job.getSpec().getTemplate().setSpec(null),
                        "removes the spec of its pods" + NEEDED),
                stored(
                        STATIC,
                        PersistentVolume.class,
                        volume -> volume.getSpec().setPersistentVolumeReclaimPolicy("Delete"),
                        "changes spec" + ELSEWHERE),
                stored(STATIC, PersistentVolume.class, FixedObjectsTest::forgetPolicy, policy()),
                stored(
                        STATIC,
                        PersistentVolume.class,
                        volume -> annotate(volume, "kustomize.toolkit.fluxcd.io/prune", "enabled"),
                        "changes the annotation kustomize.toolkit.fluxcd.io/prune, which prevents Flux from deleting the data."
                                + " Remove this change."),
                stored(
                        STATIC,
                        PersistentVolume.class,
                        volume -> annotate(volume, "argocd.argoproj.io/hook", "Sync"),
                        "changes hook annotations, so Helm or Argo CD would delete the object on each update. Remove this change."),
                stored(
                        CLUSTER.namespace(io.github.kafkak8s.model.Namespace.created("kafka")),
                        Namespace.class,
                        namespace -> annotate(namespace, "argocd.argoproj.io/sync-options", "Prune=false"),
                        "changes the annotation argocd.argoproj.io/sync-options, which prevents Argo CD from deleting the data."
                                + " Remove this change."),
                stored(
                        CLAIMED,
                        PersistentVolumeClaim.class,
                        claim -> claim.getSpec().setVolumeName("x"),
                        "changes spec" + ELSEWHERE),
                stored(CLAIMED, PersistentVolumeClaim.class, FixedObjectsTest::forgetPolicy, policy()));
    }

    /** A Job, a CronJob, and the Deployment of a companion. */
    @Test
    void podsOfOtherObjectsKeepWhatTheyNeed() {
        Decorations decorations = Decorations.none()
                .each(
                        Job.class,
                        job -> job.getSpec()
                                .getTemplate()
                                .getMetadata()
                                .getLabels()
                                .remove("app.kubernetes.io/component"))
                .each(
                        CronJob.class,
                        job -> first(job.getSpec().getJobTemplate().getSpec().getTemplate())
                                .setCommand(List.of("true")))
                .each(
                        Deployment.class,
                        set -> first(set.getSpec().getTemplate()).setEnv(List.of()));

        assertThat(Generator.problems(PROVISIONED, same -> decorations))
                .extracting(Problem::toString)
                .anyMatch(problem ->
                        problem.matches("decorations.0. on Job/orders-topics-.*: changes the pods' label .*"))
                .anyMatch(problem -> problem.matches("decorations.1. on CronJob/orders-verify: changes command .*"))
                .anyMatch(problem -> problem.matches("decorations.2. on Deployment/orders-kafbat-ui: changes env .*"));
    }

    private static Container first(PodTemplateSpec pods) {
        return pods.getSpec().getContainers().get(0);
    }

    @Test
    void noSecretsInConfigMaps() {
        HasMetadata map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("mine")
                .endMetadata()
                .addToData("application.properties", "db.password=hunter2")
                .build();

        assertThat(Generator.problems(CLUSTER, cluster -> Decorations.none().add(map)))
                .singleElement()
                .hasToString(
                        "decorations[0] on ConfigMap/mine: data[application.properties]: seems to contain a secret, which"
                                + " would end up in Git. Store it in a Kubernetes Secret,"
                                + " and refer to the Secret by name.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b.json", "a\nb", "..a", "."})
    void keysOfConfigMapsAreNamesOfFiles(String key) {
        HasMetadata map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("mine")
                .endMetadata()
                .addToData(key, "x")
                .build();

        assertThat(Generator.problems(CLUSTER, cluster -> Decorations.none().add(map)))
                .singleElement()
                .asString()
                .contains("]: is not a valid key. Use ");
    }

    @Test
    void furtherSyncOptionsAreFree() {
        Decorations decorations = Decorations.none()
                .each(
                        PersistentVolumeClaim.class,
                        claim -> annotate(
                                claim,
                                "argocd.argoproj.io/sync-options",
                                "ServerSideApply=true, Delete=false, Prune=false"));

        assertThat(Generator.problems(CLAIMED, same -> decorations)).isEmpty();
    }

    @Test
    void theKindOfAnAdditionIsNoPath() {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setApiVersion("v1");
        object.setKind("../x");
        object.setMetadata(new ObjectMetaBuilder().withName("a").build());

        assertThat(Generator.problems(CLUSTER, cluster -> Decorations.none().add(object)))
                .singleElement()
                .hasToString(
                        "decorations[0] on ../x/a: kind: \"../x\" is not a valid kind. Use letters and digits, starting with a letter.");
    }

    @Test
    void imagesOfAddedObjectsAreListed() {
        HasMetadata deployment = new DeploymentBuilder()
                .withNewMetadata()
                .withName("ui")
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .addNewInitContainer()
                .withName("first")
                .withImage("example.com/first:1")
                .endInitContainer()
                .addNewContainer()
                .withName("ui")
                .withImage("example.com/ui:2")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
        GenericKubernetesResource job = new GenericKubernetesResource();
        job.setApiVersion("batch/v1");
        job.setKind("CronJob");
        job.setMetadata(new ObjectMetaBuilder().withName("nightly").build());
        Map<String, Object> pod = Map.of("containers", List.of(Map.of("name", "x", "image", "example.com/job:3")));
        job.setAdditionalProperties(Map.of(
                "spec", Map.of("jobTemplate", Map.of("spec", Map.of("template", Map.of("spec", pod))))));
        KafkaCluster plain =
                KafkaCluster.named("orders").coordination(KRaft.combined()).brokers(Brokers.of(3));

        String images = Generator.manifests(
                        plain,
                        cluster -> Decorations.none().add(deployment).add(job).acceptUnrestricted())
                .get("images.txt");

        assertThat(images.lines().toList())
                .containsSubsequence("example.com/first:1", "example.com/job:3", "example.com/ui:2")
                .hasSize(4);
    }

    private static void forgetPolicy(HasMetadata object) {
        object.getMetadata().getAnnotations().remove("helm.sh/resource-policy");
    }

    private static void annotate(HasMetadata object, String key, String value) {
        object.getMetadata().getAnnotations().put(key, value);
    }

    private static String policy() {
        return "changes the annotation helm.sh/resource-policy" + DELETES;
    }

    private static <T extends HasMetadata> Arguments field(Class<T> type, Consumer<T> change, String expected) {
        return arguments(CLUSTER, Decorations.none().each(type, change), expected);
    }

    private static <T extends HasMetadata> Arguments stored(
            KafkaCluster cluster, Class<T> type, Consumer<T> change, String expected) {
        return arguments(cluster, Decorations.none().each(type, change), expected);
    }
}
