package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code helm upgrade} says before the Secret of a user moves to another namespace. */
@Tag("thorough")
class MovedUsersTest {
    @TempDir
    Path folder;

    @Test
    void theReadyMadeChart() throws IOException {
        KafkaCluster running = ChartBases.all()
                .get("ready-chart")
                .security(s -> s.certificates(Certificates.generated()))
                .applications(Application.named("pay").owns("pay-*"));
        String values = "{tls: {enabled: true, generated: true}, users: [{name: pay, owns: [pay-*], namespace: %s}]%s}";

        assertThat(upgrade("ready-chart", running, "finance", values.formatted("finance", "")))
                .contains(
                        "1 problem(s)\n  users[pay].namespace: changes from kafka to finance, so Helm would delete the"
                                + " Secret with the password of running clients. To keep the password, copy it to a Secret in finance,"
                                + " and set passwordSecret. Then add clients:pay to acceptedChanges.");
        assertThat(upgrade("ready-chart", running, "finance", values.formatted("kafka", "")))
                .isEmpty();
        assertThat(upgrade(
                        "ready-chart",
                        running,
                        "finance",
                        values.formatted("finance", ", acceptedChanges: ['clients:pay']")))
                .isEmpty();
        assertThat(upgrade(
                        "ready-chart",
                        running,
                        "finance",
                        values.formatted("finanse", ", acceptedChanges: ['clients:pay']")))
                .contains("the namespace finanse of pay does not exist");
    }

    @Test
    @Tag("thorough")
    void theChartOfADescription() throws IOException {
        KafkaCluster described = ChartBases.all().get("company");
        KafkaCluster running = described.applications(described.provisioning().applications().stream()
                .map(application -> application.name().equals("billing") ? application.namespace("old") : application)
                .toArray(Application[]::new));

        assertThat(upgrade("company", running, "finance", "{}"))
                .contains("applications[billing].namespace: changes from old to finance")
                .doesNotContain("checkout");
    }

    private String upgrade(String base, KafkaCluster running, String namespace, String values) throws IOException {
        List<HasMetadata> objects = new ArrayList<>(ClusterResources.of(running).objects());
        objects.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName(namespace)
                .endMetadata()
                .build());
        Map<String, String> files = KnownObjects.in(ChartFolder.files(base), objects);
        return ChartFolder.of(files, folder)
                .render(running.name(), "kafka", values)
                .refusal();
    }
}
