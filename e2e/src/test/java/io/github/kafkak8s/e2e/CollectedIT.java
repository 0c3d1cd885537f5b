package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A cluster whose manifests mislead is collected, taken over and given back, while an application that logs in writes and reads. */
class CollectedIT extends HandWrittenLife {
    private static final Pattern SETTING = Pattern.compile("\\s*([a-z][^=]*)=(.*) sensitive=false .*");

    private Map<String, String> before;
    private KafkaClient stranger;

    CollectedIT() {
        super("computed", 3);
    }

    @Override
    void prepare() {
        Kubernetes.get().labelZones();
        shell.run(
                "kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name}={.metadata.labels.topology\\.kubernetes\\.io/zone}"
                        + "{\"\\n\"}{end}' >zones.env && kubectl create configmap -n " + namespace
                        + " zones --from-env-file=zones.env");
    }

    @Test
    @Order(1)
    @DisplayName("collect and import")
    void theDescriptionHasWhatRuns() throws IOException, ReflectiveOperationException {
        tool(
                "kafka-configs",
                "--alter --entity-type brokers --entity-default --add-config log.retention.ms=2592000000");
        before = settings();
        stranger = KafkaClient.startWith("docker.io/apache/kafka:4.4.0", new KafkaPods(namespace, "stranger"));
        assertOnlyTheApplicationConnects();

        project = ImportedProject.collected(folder, namespace);
        project.render("deploy", project.cluster());
        shell.run(project.section(1));

        assertThat(Files.readString(folder.resolve("running.yaml")))
                .doesNotContain(password.substring(0, 36))
                .doesNotContain("unread:");
        assertThat(project.cluster().brokers().config().settings())
                .containsEntry("num.partitions", "4")
                .doesNotContainKeys("log.retention.minutes", "log.retention.bytes");
        assertThat(project.page())
                .contains(
                        "the pods run without log.retention.minutes",
                        "all brokers: log.retention.ms=2592000000",
                        "MineTopics.all()");
    }

    @Test
    @Order(2)
    @DisplayName("taken over, with the same settings except those on the page")
    void theStepsTakeItOver(Records records) {
        follow(2, records);

        Map<String, String> after = settings();
        Set<String> changed = new TreeSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(key -> before.getOrDefault(key, "").equals(after.getOrDefault(key, "")));
        System.out.println("Of " + after.size() + " settings of three brokers, these changed: " + changed);
        assertThat(after).containsKey("0 broker.rack").doesNotContainEntry("0 broker.rack", "null");
        assertThat(changed)
                .noneMatch(key -> key.endsWith("broker.rack"))
                .allSatisfy(key -> assertThat(project.page()).contains("| mine | `" + key.substring(2) + "` |"));
        assertThat(clusterIp()).isEqualTo("None");
        assertOnlyTheApplicationConnects();
    }

    @Test
    @Order(3)
    @DisplayName("the way back")
    void thereIsAWayBack(Records records) {
        follow(3, records);

        assertThat(settings()).isEqualTo(before);
        assertThat(clusterIp()).isNotEqualTo("None");
        assertOnlyTheApplicationConnects();
    }

    private void assertOnlyTheApplicationConnects() {
        String probe = "for pod in 0 1 2; do if timeout 5 bash -c \": </dev/tcp/mine-$pod.mine/9092\" 2>/dev/null;"
                + " then echo $pod; fi; done";
        assertThat(client.run(probe).lines()).containsExactly("0", "1", "2");
        assertThat(stranger.run(probe))
                .as("the brokers that another pod reaches")
                .isBlank();
    }

    private String clusterIp() {
        return shell.run("kubectl get service -n " + namespace + " mine -o 'jsonpath={.spec.clusterIP}'")
                .strip();
    }

    /** What Kafka says, by node ID and key. */
    private Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        String broker = "";
        for (String line : tool("kafka-configs", "--describe --entity-type brokers --all")
                .lines()
                .toList()) {
            Matcher setting = SETTING.matcher(line);
            if (line.startsWith("All configs for broker ")) {
                broker = line.replaceAll("[^0-9]", "");
            } else if (setting.matches()) {
                settings.put(broker + " " + setting.group(1), setting.group(2));
            }
        }
        return settings;
    }

    private String tool(String name, String arguments) {
        return tool(name, login("shop"), arguments);
    }
}
