package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the chart's frame runs follows the image and the user of the brokers. */
class PodLayoutTest {
    private static final String TEST = "templates/test/pod.yaml";

    @Test
    @Tag("thorough")
    void commandsAreWhereTheImageHasThem() {
        Map<String, String> confluent = ChartFolder.files("additions");
        Map<String, String> own = ChartFolder.files("layout");

        assertThat(confluent.get(TEST)).contains("cd /usr/bin\n", "./kafka-topics --bootstrap-server");
        assertThat(confluent.get("templates/NOTES.txt"))
                .contains("/usr/bin/kafka-console-producer --boot", "/usr/bin/kafka-console-consumer --boot");
        assertThat(own.get(TEST)).contains("cd /srv/kafka/bin\n", "./kafka-console-producer.bash --boot");
        assertThat(own.get("templates/NOTES.txt")).contains("/srv/kafka/bin/kafka-console-producer.bash --boot");
        assertThat(confluent.values()).noneMatch(text -> text.contains("/opt/kafka"));
        assertThat(own.values()).noneMatch(text -> text.contains("/opt/kafka"));
    }

    @Test
    @Tag("thorough")
    void theTestRunsAsTheBrokersDo() {
        for (String base : List.of("additions", "layout")) {
            String shared = "{{- include \"kafka-k8s." + base + ".pod\" . | nindent ";

            assertThat(ChartFolder.files(base).get(TEST)).contains(shared).doesNotContain("runAs");
            assertThat(ChartFolder.files(base).get("templates/broker/statefulset.yaml"))
                    .contains(shared);
        }
        assertThat(ChartFolder.files("additions").get("templates/_pod.tpl")).doesNotContain("runAsUser");
        assertThat(ChartFolder.files("layout").get("templates/_pod.tpl")).contains("runAsUser: 2147483647\n");
    }

    @Test
    @Tag("thorough")
    void whatIsAddedIsFixed() {
        String line = "- Extra containers, volumes, ports and host aliases of the pods.\n";

        assertThat(ChartFolder.files("additions").get("README.md")).contains(line);
        assertThat(ChartFolder.files("combined").get("README.md")).doesNotContain(line);
    }

    /** A second entry of one name would be refused by the API server. */
    @Test
    @Tag("thorough")
    void variablesThatStandElsewhereCannotBeSet() {
        assertThat(ChartFolder.files("additions").get("allowed-values.json")).contains("|NAMESPACE|");
        assertThat(ChartFolder.files("combined").get("allowed-values.json")).doesNotContain("NAMESPACE");
    }
}
