package io.github.kafkak8s.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.resources.pod.PodSpecs;
import java.util.List;
import org.junit.jupiter.api.Test;

class SupportPodsTest {
    private static final String VAULT = "vault.hashicorp.com/agent-inject";
    private static final String DATADOG = "admission.datadoghq.com/enabled";
    private static final KafkaCluster INJECTED = KafkaCluster.named("a")
            .label(DATADOG, "true")
            .brokers(Brokers.of(3)
                    .volume(PodVolume.serviceAccountToken("vault-token"))
                    .annotation(VAULT, "true")
                    .annotation("vault.hashicorp.com/agent-service-account-token-volume-name", "vault-token"))
            .topics(Topic.named("orders"))
            .companions(KafkaExporter.standard());
    private static final KafkaCluster SPARED =
            INJECTED.supportPodAnnotation(VAULT, "false").supportPodLabel(DATADOG, "false");

    @Test
    void onlyKafkaPodsKeepTheAgents() {
        List<HasMetadata> workloads = ClusterResources.of(SPARED).objects().stream()
                .filter(object -> PodSpecs.template(object).isPresent())
                .toList();

        assertThat(workloads).extracting(HasMetadata::getKind).contains("StatefulSet", "Job", "CronJob", "Deployment");
        assertThat(workloads).allSatisfy(object -> {
            var metadata = PodSpecs.template(object).orElseThrow().getMetadata();
            String injects = Boolean.toString(object instanceof StatefulSet);
            assertThat(metadata.getAnnotations()).containsEntry(VAULT, injects);
            assertThat(metadata.getLabels()).containsEntry(DATADOG, injects);
        });
        assertThat(ClusterResources.of(INJECTED).objects())
                .containsAll(
                        workloads.stream().filter(StatefulSet.class::isInstance).toList());
    }

    @Test
    void agentsThatWouldFailGetAWarning() {
        String java = "instrumentation.opentelemetry.io/inject-java";

        assertThat(Check.advice(SPARED)).isEmpty();
        assertThat(Check.advice(INJECTED.brokers(INJECTED.brokers().annotation(java, "true"))))
                .extracting(Problem::toString)
                .containsExactly(
                        "brokers.annotation[" + VAULT
                                + "]: also applies to the pods of Jobs, companions and helm test. Vault rejects these"
                                + " pods, because they lack the brokers' token volume. Add supportPodAnnotation(\""
                                + VAULT + "\", \"false\").",
                        "brokers.annotation[" + java
                                + "]: starts an agent in every JVM of the container, including the readiness probe, which"
                                + " has only 160 MiB of heap. Mount the agent's jar instead, and add jvmOption(\"-javaagent:…\").");
    }

    @Test
    void generatedEntriesStay() {
        String owned = ": is set by the generator, or is meant only for individual objects. Use a different key.";

        assertThat(Check.problems(SPARED.supportPodLabel("app.kubernetes.io/component", "broker")
                        .supportPodAnnotation("checksum/a", "b")))
                .extracting(Problem::toString)
                .containsExactly(
                        "supportPodLabel[app.kubernetes.io/component]" + owned,
                        "supportPodAnnotation[checksum/a]" + owned);
    }
}
