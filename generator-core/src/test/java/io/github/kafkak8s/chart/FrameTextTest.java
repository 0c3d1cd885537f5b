package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.frame.ChartFrame;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What README.md and NOTES.txt promise is what the description makes. */
class FrameTextTest {
    @Test
    @Tag("thorough")
    void portsThatAreAddedAreOpen() {
        assertThat(notes("additions"))
                .contains("Anyone can connect to the ports that the description adds: 19091 (grpc), 8080 (http).\n");
        assertThat(notes("combined")).doesNotContain("that the description adds");
    }

    @Test
    @Tag("thorough")
    void pagesHaveAWayIn() {
        assertThat(readme("companions"))
                .contains("\n- the Secret `tsdb`\n- the Secret `ui`, with `password` and `username`\n");
        assertThat(notes("companions"))
                .contains(
                        "{{- if .Values.companions.kafbatUi.enabled }}\n\nTo open kafbat-ui at localhost:8080, keep this command running:")
                .contains("port-forward service/{{ include \"kafka-k8s.companions.fullname\" . }}-kafbat-ui 8080\n")
                .doesNotContain("kafka-exporter");
    }

    @Test
    @Tag("thorough")
    void fixedNamesLeaveRoomForOneRelease() {
        String several = "so you can install several releases in one namespace";

        assertThat(readme("named"))
                .contains(
                        "the description sets these names: `quorum`, `votes`, `kafka`, `kafka-pods`, `kafka-bootstrap`.\n")
                .doesNotContain(several);
        assertThat(readme("storage-paths"))
                .contains("there can be only one release")
                .doesNotContain(several);
        assertThat(readme("combined")).contains(several);
        assertThat(files(KafkaCluster.named("a")).get("README.md")).contains(several);
    }

    @Test
    @Tag("thorough")
    void claimsWithoutTheOtherHalfAreOfNoUse() {
        assertThat(readme("fast-disks"))
                .contains(
                        "`helm uninstall` keeps the PersistentVolumeClaims of ZooKeeper, but the records are in emptyDir")
                .doesNotContain("uses the existing data");
        assertThat(notes("fast-disks"))
                .contains("\nhelm uninstall keeps the PersistentVolumeClaims of ZooKeeper, but the records");
        assertThat(readme("ensemble"))
                .contains("keeps the PersistentVolumeClaims of the brokers, but the data of ZooKeeper is in emptyDir")
                .doesNotContain("uses the existing data");
        assertThat(readme("combined")).contains("Kafka uses the existing data.\n");
    }

    @Test
    @Tag("thorough")
    void whereDataIsKeptIsSaidOfEachStatefulSet() {
        assertThat(readme("fast-disks"))
                .contains("- Storage of ZooKeeper: in PersistentVolumeClaims.\n")
                .contains("- Storage of the brokers: in emptyDir volumes, lost when the pod is deleted.\n");
    }

    @Test
    @Tag("thorough")
    void staticVolumesHaveNoSmallValuesAndNoImmutableOnes() {
        assertThat(readme("minikube-hostpath")).doesNotContain("small.yaml", "Values marked");
        assertThat(readme("combined")).contains("small.yaml", "Values marked");
    }

    @Test
    void theDefaultNamespaceIsNeitherMadeNorLabelled() {
        KafkaCluster cluster = KafkaCluster.named("orders");

        assertThat(files(cluster.namespace("default")).get("README.md"))
                .contains(
                        "helm install orders . -n default --wait",
                        "The pods meet the Pod Security Standard `restricted`.\n")
                .doesNotContain("--create-namespace", "kubectl label namespace");
        assertThat(files(cluster).get("README.md"))
                .contains("-n kafka --create-namespace --wait", "kubectl label namespace kafka ");
    }

    @Test
    @Tag("thorough")
    void whatIsNoValueIsFixed() {
        String priority = "- The PriorityClasses, because they differ between the pods.\n";
        String nodes = "- Preferred nodes,";

        KafkaCluster differing = KafkaCluster.named("a")
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(3).priorityClass("kafka"));

        assertThat(files(differing).get("README.md")).contains(priority);
        assertThat(readme("ensemble")).contains(nodes);
        assertThat(readme("combined")).doesNotContain(priority, nodes);
    }

    @Test
    @Tag("thorough")
    void theMinimumThatKafkaKeepsHasItsCommand() {
        assertThat(notes("combined"))
                .contains(
                        "/kafka-configs.sh --bootstrap-server localhost:9091 --alter --entity-type brokers \\\n",
                        "--add-config min.insync.replicas={{ include \"kafka-k8s.combined.minInsyncReplicas\" (list . ");
        assertThat(notes("ensemble")).doesNotContain("kafka-configs");
    }

    /** Their tags follow no version of Kafka. */
    @Test
    @Tag("thorough")
    void imagesOfHelpersAreDescribedAsSuch() {
        assertThat(readme("zones-asked"))
                .containsPattern("`metrics.image.repository` .* image must contain /bin/sh, and the exporter's agent")
                .containsPattern("`rack.image.repository` .* image must contain /bin/sh and kubectl")
                .containsPattern("`rack.image.tag` .*Image tag. The chart refuses latest");
    }

    private static String readme(String base) {
        return ChartFolder.files(base).get("README.md");
    }

    private static String notes(String base) {
        return ChartFolder.files(base).get("templates/NOTES.txt");
    }

    private static Map<String, String> files(KafkaCluster cluster) {
        return new ChartFrame(cluster, ChartFolder.INFO, OfferedValues.all(cluster), new TreeMap<>()).files();
    }
}
