package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A takeover of dedicated controllers with {@code metadata.version} 3.6, and of a topic that accepts writes with one of two replicas. */
class OldControllersIT extends HandWrittenLife {
    OldControllersIT() {
        super("old-controllers", 3);
    }

    @Override
    int replicationFactor() {
        return 2;
    }

    @Test
    @Order(1)
    @DisplayName("taken over, and no write is refused for too few replicas")
    void theStepsTakeItOver(Records records) throws IOException, ReflectiveOperationException {
        project = ImportedProject.collected(folder, namespace);
        project.render("deploy", project.cluster());
        shell.run(project.section(1));

        try (RunningApplication application = RunningApplication.slow(client, login("shop"))) {
            long started = System.nanoTime();
            shell.run(project.section(2));
            records.took(started);
            // The producer repeats a refused write, so only its warnings show the refusal. Each restart moves leaders.
            assertThat(application.log()).contains("NOT_LEADER_OR_FOLLOWER").doesNotContain("NOT_ENOUGH_REPLICAS");
            records.checkAtLeastOnce(application.end());
        }

        assertThat(tool("kafka-features", login("shop"), "describe")).contains("FinalizedVersionLevel: 3.6-IV2");
        assertThat(tool("kafka-configs", login("shop"), "--describe --all --topic " + RunningApplication.TOPIC))
                .contains(" min.insync.replicas=1 ");
    }

    @Test
    @Order(2)
    @DisplayName("a controller loses its disk")
    void anEmptyControllerJoinsAgain(Records records) {
        KafkaPods cluster = new KafkaPods(namespace, project.cluster().name());
        String pod = "mine-controller-1";
        try (RunningApplication application = RunningApplication.slow(client, login("shop"))) {
            shell.run("kubectl delete -n " + namespace + " pvc/data-" + pod + " pod/" + pod);
            Waits.await("the empty controller", Duration.ofMinutes(5))
                    .until(() -> Optional.ofNullable(cluster.resource(pod).get())
                            .filter(KafkaPods::isReady)
                            .isPresent());
            records.checkAtLeastOnce(application.end());
        }

        assertThat(cluster.log(pod))
                .contains("Kafka starts with an empty disk, because the other nodes have the metadata.");
    }
}
