package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.ClaimTemplates;
import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.plan.Delivery;
import io.github.kafkak8s.plan.ObjectChange;
import io.github.kafkak8s.plan.Plan;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The API server takes and refuses of each change what the catalogue says. Pods need not run, claims must be bound. */
@Isolated("These clusters leave no room on the nodes for the pods of other tests.")
class ChangesIT {
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    private static final KubernetesClient CLIENT = Kubernetes.get().client();
    /** Of each cluster that runs before some change, the namespaces. */
    private static final Map<KafkaCluster, String> INSTALLED = new HashMap<>();

    static List<Change> changes() {
        return Catalogue.all();
    }

    @BeforeAll
    static void require() {
        Kubernetes.get().require();
    }

    @AfterAll
    static void cleanUp() {
        INSTALLED.values().parallelStream().forEach(namespace -> {
            TestNamespace.cleanUp(namespace + "kafka");
            TestNamespace.cleanUp(namespace + "shop");
        });
    }

    @ParameterizedTest
    @MethodSource("changes")
    void kubernetesTakesTheNewManifests(Change change) {
        String namespace = INSTALLED.computeIfAbsent(change.before(), ChangesIT::install);

        SortedMap<String, List<String>> refused = new TreeMap<>();
        Set<String> recreated = new TreeSet<>();
        Set<String> rolled = new TreeSet<>();
        for (GenericKubernetesResource object : objects(after(change, namespace))) {
            String name = object.getKind() + " " + object.getMetadata().getName();
            try {
                GenericKubernetesResource running = CLIENT.resource(object).get();
                GenericKubernetesResource applied =
                        CLIENT.resource(object).dryRun().serverSideApply();
                if (running != null && !Objects.equals(template(running), template(applied))) {
                    rolled.add(name);
                }
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    recreated.add(name);
                }
                refused.computeIfAbsent(reason(object, e), key -> new ArrayList<>())
                        .add(object.getMetadata().getName());
            }
        }

        assertThat(refused.keySet())
                .as("%s: %s", change, refused)
                .containsExactlyInAnyOrderElementsOf(change.refused());
        List<ObjectChange> plan = plan(change, namespace).objects();
        assertThat(names(plan, Effect.RECREATION))
                .as("%s: must be deleted first", change)
                .isEqualTo(recreated);
        assertThat(names(plan, Effect.ROLLING_RESTART))
                .as("%s: restarts", change)
                .isEqualTo(rolled);
    }

    /** The controllers of Kubernetes replace pods when this differs. */
    private static Object template(GenericKubernetesResource object) {
        return Set.of("StatefulSet", "Deployment").contains(object.getKind()) ? object.get("spec", "template") : null;
    }

    private static Plan plan(Change change, String prefix) {
        Map<String, String> before = Generator.manifests(inNamespace(change.before(), prefix));
        Map<String, String> after = after(change, prefix);
        return Plan.of(change.name(), Delivery.ofManifests("deploy"), before, after, Changes.between(before, after));
    }

    /** As {@code generate} writes them over those before. */
    private static SortedMap<String, String> after(Change change, String prefix) {
        return ClaimTemplates.kept(
                Generator.manifests(inNamespace(change.before(), prefix)),
                Generator.manifests(inNamespace(change.after(), prefix)));
    }

    private static Set<String> names(List<ObjectChange> plan, Effect effect) {
        return plan.stream()
                .filter(object -> object.effect() == effect)
                .map(object -> object.object().kind() + " " + object.object().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String install(KafkaCluster cluster) {
        String namespace = "kafka-k8s-e2e-changes-" + INSTALLED.size() + "-";
        Kubernetes.get().createNamespace(namespace + "kafka");
        Kubernetes.get().createNamespace(namespace + "shop");
        int claims = 0;
        for (GenericKubernetesResource object : objects(Generator.manifests(inNamespace(cluster, namespace)))) {
            CLIENT.resource(object).serverSideApply();
            if (object.getKind().equals("StatefulSet")) {
                List<?> templates = object.get("spec", "volumeClaimTemplates");
                int pods = object.get("spec", "replicas");
                claims += templates == null ? 0 : pods * templates.size();
            }
        }
        awaitBound(namespace + "kafka", claims);
        return namespace;
    }

    /** Claims of the StatefulSet's controller: until then, nothing of them is refused. */
    private static void awaitBound(String namespace, int claims) {
        Waits.await("bound claims", Duration.ofMinutes(2)).until(() -> {
            List<PersistentVolumeClaim> all = CLIENT.persistentVolumeClaims()
                    .inNamespace(namespace)
                    .list()
                    .getItems();
            all.forEach(ChangesIT::selectNode);
            return all.stream()
                            .filter(claim -> "Bound".equals(claim.getStatus().getPhase()))
                            .count()
                    == claims;
        });
    }

    /** Stands in for the scheduler, because the nodes have no room for the pods of all clusters. The provisioner then binds the claim. */
    private static void selectNode(PersistentVolumeClaim claim) {
        if (!claim.getMetadata().getAnnotations().containsKey(SELECTED_NODE)) {
            String node = CLIENT.nodes().list().getItems().get(0).getMetadata().getName();
            CLIENT.resource(claim)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Serialization.asJson(
                                    Map.of("metadata", Map.of("annotations", Map.of(SELECTED_NODE, node)))));
        }
    }

    /** Kind and field, or that another field manager has it. */
    private static String reason(GenericKubernetesResource object, KubernetesClientException refusal) {
        String fields = refusal.getStatus() == null || refusal.getStatus().getDetails() == null
                ? refusal.getMessage()
                : refusal.getStatus().getDetails().getCauses().stream()
                        .map(StatusCause::getField)
                        .distinct()
                        .collect(Collectors.joining(", "));
        return object.getKind() + ": " + fields + (refusal.getCode() == 409 ? " (conflict)" : "");
    }

    private static KafkaCluster inNamespace(KafkaCluster cluster, String prefix) {
        Application[] applications = cluster.provisioning().applications().stream()
                .map(one ->
                        one.namespace().map(own -> one.namespace(prefix + own)).orElse(one))
                .toArray(Application[]::new);
        return cluster.applications(applications)
                .namespace(new Namespace(
                        prefix + cluster.namespace().name(), cluster.namespace().created()));
    }

    private static List<GenericKubernetesResource> objects(Map<String, String> manifests) {
        return manifests.entrySet().stream()
                .filter(file -> file.getKey().matches("\\d.*\\.yaml"))
                .map(file -> Serialization.unmarshal(file.getValue(), GenericKubernetesResource.class))
                .toList();
    }
}
