package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code helm upgrade} compares with what runs, and changes nothing where it refuses. No pod needs to be ready. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeGuardIT {
    private static final String NAMESPACE = Sample.ORDERS.namespace() + "-guard";
    private static final String BROKERS = "blue-broker";
    private static final Map<String, Object> FEWER_AND_LARGER =
            Map.of("replicaCount", 2L, "storage", Map.of("size", "9Gi"));

    private final Helm helm = new Helm(Sample.ORDERS.chart(), "blue", NAMESPACE);

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
        helm.install(Map.of());
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    /** The API server has filled in defaults by now. */
    @Test
    @Order(1)
    @DisplayName("an upgrade that changes nothing passes")
    void anUnchangedUpgradePasses() {
        long before = generation();

        helm.upgrade(Map.of());

        assertThat(generation()).isEqualTo(before);
    }

    @Test
    @Order(2)
    @DisplayName("all that harms data is refused at once, and nothing changes")
    void harmIsRefusedBeforeAnythingChanges() {
        long before = generation();

        assertThatThrownBy(() -> helm.upgrade(FEWER_AND_LARGER))
                .hasMessageContaining("2 problem(s)")
                .hasMessageContaining("add fewer-brokers:" + BROKERS + ":2 to acceptedChanges")
                .hasMessageContaining(
                        "kubectl delete statefulset " + BROKERS + " -n " + NAMESPACE + " --cascade=orphan");
        assertThat(generation()).isEqualTo(before);
    }

    /** The remedy leaves no StatefulSet to compare with, but its pods. */
    @Test
    @Order(3)
    @DisplayName("pods without their StatefulSet are still guarded, then taken over")
    void orphansAreGuarded() {
        Waits.await("three broker pods", Waits.SHORT_STEP).until(() -> pod(2).get() != null);
        String uid = uidOfFirstPod();
        brokers().withPropagationPolicy(DeletionPropagation.ORPHAN).delete();

        assertThatThrownBy(() -> helm.upgrade(FEWER_AND_LARGER))
                .hasMessageContaining("1 problem(s)")
                .hasMessageContaining("from 3 to 2 brokers");
        helm.upgrade(Map.of("storage", Map.of("size", "9Gi")));

        assertThat(brokers().get().getSpec().getReplicas()).isEqualTo(3);
        assertThat(uidOfFirstPod()).isEqualTo(uid);
    }

    @Test
    @Order(4)
    @DisplayName("what is meant passes")
    void whatIsMeantPasses() {
        helm.upgrade(Map.of(
                "replicaCount",
                2L,
                "storage",
                Map.of("size", "9Gi"),
                "acceptedChanges",
                List.of("fewer-brokers:" + BROKERS + ":2")));

        assertThat(brokers().get().getSpec().getReplicas()).isEqualTo(2);
    }

    private static Resource<StatefulSet> brokers() {
        return Kubernetes.get()
                .client()
                .apps()
                .statefulSets()
                .inNamespace(NAMESPACE)
                .withName(BROKERS);
    }

    private static long generation() {
        return brokers().get().getMetadata().getGeneration();
    }

    private static Resource<Pod> pod(int ordinal) {
        return Kubernetes.get().client().pods().inNamespace(NAMESPACE).withName(BROKERS + "-" + ordinal);
    }

    private static String uidOfFirstPod() {
        return pod(0).get().getMetadata().getUid();
    }
}
