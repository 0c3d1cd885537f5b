package io.github.kafkak8s.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.CommonPods;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.CompanionSettings;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.placement.NodeLabels;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Factory methods and constructors accept null, and no other rule expects it. */
class NullRulesTest {
    private static final String NULL =
            ": is null. Set a value, or use Optional.empty() for an Optional without a value.";

    @Test
    @SuppressWarnings("NullOptional") // As a program of a user may do.
    void eachNullIsNamed() {
        KafkaCluster cluster = KafkaCluster.named("orders")
                .namespace((String) null)
                .brokers(Brokers.of(3)
                        .storage(Storage.jbod(Storage.claim(null), null))
                        .resources(new Resources(Cpu.cores(1), Size.gibibytes(2), null)))
                .pods(new CommonPods.Settings(List.of(), Optional.empty(), LogLevel.INFO, new TreeMap<>(), null, true));

        assertThat(Check.problems(cluster))
                .extracting(Problem::toString)
                .containsExactly(
                        "namespace.name" + NULL,
                        "brokers.storage.volumes.size" + NULL,
                        "brokers.storage.volumes" + NULL,
                        "brokers.pods.resources.cpuLimit" + NULL,
                        "pods.logFormat" + NULL);
        assertThat(Check.advice(cluster)).isEmpty();
    }

    @Test
    void partsOfListsAndHostsAreNamed() {
        Placement placement = Placement.anywhere().onNodes(NodeLabels.in("pool", "kafka", null));
        KafkaCluster cluster = KafkaCluster.named("orders")
                .brokers(Brokers.of(3).placement(placement).hostAlias("10.0.0.1", (String) null))
                .listeners(Listener.plaintext("public", 9094).access(Access.nodePorts(null, 30010)));

        assertThat(Check.problems(cluster))
                .extracting(Problem::toString)
                .containsExactlyInAnyOrder(
                        "brokers.pods.placement.requiredNodes.values" + NULL,
                        "brokers.pods.additions.hostAliases.hostnames" + NULL,
                        "listeners.access.host" + NULL);
    }

    @Test
    void keysAreRefusedAtOnce() {
        assertThatThrownBy(() -> KafkaCluster.named("orders").label(null, "value"))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("a key of label is null");
    }

    @Test
    void companionsOfUsersMayHaveNull() {
        CompanionSettings settings =
                CompanionSettings.of(Image.of("example.com/a:1"), Resources.of(Cpu.millis(10), Size.mebibytes(32)));

        assertThat(Check.problems(KafkaCluster.named("orders").companions(new Own(settings, null))))
                .isEmpty();
    }

    private record Own(CompanionSettings settings, String theme) implements Companion<Own> {
        @Override
        public Own settings(CompanionSettings settings) {
            return new Own(settings, theme);
        }

        @Override
        public String name() {
            return "own";
        }

        @Override
        public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
            return container;
        }
    }
}
