package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two modules that are built separately, and share an output folder. */
class SharedNamespaceTest {
    @ParameterizedTest
    @CsvSource({
        "true, true, '', either cluster",
        "true, false, '', shop in the module com.example:shop",
        "false, true, '', audit (Shop) in the module com.example:audit",
        "false, false, '',",
        "true, true, elsewhere,"
    })
    void generateWarnsIfOneClusterCanDeleteBoth(
            boolean shopCreates, boolean auditCreates, String kubernetesCluster, String creator, @TempDir Path folder) {
        Workspace project = new Workspace(folder);
        project.generate(cluster("shop", shopCreates));
        project.module = "com.example:audit";
        project.kubernetesCluster = kubernetesCluster;

        String log = project.generate(cluster("audit", auditCreates));

        if (creator == null) {
            assertThat(log).doesNotContain("share the Namespace");
        } else {
            assertThat(log)
                    .contains("share the Namespace kafka. kubectl delete -k of " + creator + " deletes the Namespace");
        }
    }

    private static KafkaCluster cluster(String name, boolean creates) {
        return KafkaCluster.named(name).namespace(creates ? Namespace.created("kafka") : Namespace.existing("kafka"));
    }
}
