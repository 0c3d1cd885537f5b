package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart as a part of another one. */
class UmbrellaTest {
    private static final String SAMPLE = "kraft-production";

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        ChartFolder.write(ChartFolder.files(SAMPLE), folder.resolve("umbrella/charts/payments"));
        Files.writeString(folder.resolve("umbrella/Chart.yaml"), """
                apiVersion: v2
                name: umbrella
                version: 1.0.0
                dependencies:
                - name: payments
                  version: 1.2.3
                  alias: kafka
                  condition: kafka.enabled
                """);
    }

    @Test
    void rendersAsAlone() throws IOException {
        Files.writeString(folder.resolve("umbrella/values.yaml"), """
                global:
                  x: 1
                kafka:
                  enabled: true
                  fullnameOverride: shop
                  replicaCount: 5
                  config:
                    log.retention.ms: null
                """);

        HelmRun.Outcome umbrella = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(umbrella.refusal()).isEmpty();
        HelmRun.Outcome alone = ChartFolder.of(SAMPLE, folder)
                .render("shop", "web", "replicaCount: 5\nconfig: {log.retention.ms: null}\n");
        assertThat(ComparableObjects.of(umbrella.yaml()))
                .isEqualTo(ComparableObjects.of(alone.yaml()))
                .hasSizeGreaterThan(10);
        assertThat(umbrella.yaml()).contains("helm.sh/chart: kafka-1.2.3");
    }

    /** Its .helmignore holds for the folders of all charts in it. */
    @Test
    void leavesOutNoProgram() throws IOException {
        Files.writeString(folder.resolve("umbrella/.helmignore"), "files/\n");
        Files.writeString(folder.resolve("umbrella/values.yaml"), "kafka: {rebalancing: 50Mi}\n");

        HelmRun.Outcome umbrella = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(umbrella.refusal()).contains("files/provisioner.jar.base64 is missing");
    }

    @Test
    void severalHaveNamesOfTheirOwnAndShareRegistries() throws IOException {
        Files.writeString(folder.resolve("umbrella/Chart.yaml"), """
                - name: payments
                  version: 1.2.3
                  alias: archive
                """, StandardOpenOption.APPEND);
        Files.writeString(folder.resolve("umbrella/values.yaml"), """
                global:
                  imageRegistry: mirror.example.com/all
                  imagePullSecrets: [mirror]
                archive:
                  imagePullSecrets: [{name: own}]
                """);

        HelmRun.Outcome umbrella = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(umbrella.refusal()).isEmpty();
        assertThat(ComparableObjects.of(umbrella.yaml()))
                .containsKeys("StatefulSet/shop-kafka-broker", "StatefulSet/shop-archive-broker");
        assertThat(umbrella.yaml().lines().filter(line -> line.contains(" image: ")))
                .hasSize(8)
                .allMatch(line -> line.contains("\"mirror.example.com/all/"));
        assertThat(umbrella.yaml())
                .contains("imagePullSecrets:\n      - name: \"own\"\n      - name: \"mirror\"\n")
                .contains("imagePullSecrets:\n      - name: \"mirror\"\n");
    }

    /** Charts alone, and older ones in any chart, name their objects after the release. */
    @ParameterizedTest
    @ValueSource(strings = {"kafka.", "umbrella.kafka."})
    void anUpgradeKeepsTheNamesThatRun(String values) throws IOException {
        KafkaCluster cluster = ChartBases.all().get(SAMPLE).name("shop").namespace("web");
        List<HasMetadata> running = List.copyOf(ClusterResources.of(cluster).objects());
        running.forEach(object -> {
            object.getMetadata().setAnnotations(Map.of("meta.helm.sh/release-name", "shop"));
            object.getMetadata().getLabels().put("helm.sh/chart", "kafka-1.0.0");
        });
        ChartFolder.write(
                KnownObjects.in(ChartFolder.files(SAMPLE), running), folder.resolve("umbrella/charts/payments"));
        Path chart = folder.resolve("umbrella");
        if (values.startsWith("umbrella.")) {
            chart = Files.createDirectories(folder.resolve("outer"));
            Files.createDirectories(chart.resolve("charts"));
            Files.move(folder.resolve("umbrella"), chart.resolve("charts/umbrella"));
            Files.writeString(chart.resolve("Chart.yaml"), """
                    apiVersion: v2
                    name: outer
                    version: 1.0.0
                    dependencies:
                    - {name: umbrella, version: 1.0.0}
                    """);
        }

        HelmRun.Outcome refused = HelmRun.template(chart, "shop", "web", Optional.empty());

        String value = values + "fullnameOverride";
        assertThat(refused.refusal())
                .contains(
                        "shop-broker: the StatefulSet would be deleted, and no pod would use the data on its volume claims."
                                + " All names would"
                                + " begin with shop-kafka instead of shop. To keep the current names, add --set "
                                + value + "=shop. To make this change anyway, add removed:shop-broker to " + values
                                + "acceptedChanges");

        Path file = folder.resolve("values.yaml");
        Files.writeString(
                file,
                values.startsWith("umbrella.")
                        ? "umbrella: {kafka: {fullnameOverride: shop}}\n"
                        : "kafka: {fullnameOverride: shop}\n");
        HelmRun.Outcome kept = HelmRun.template(chart, "shop", "web", Optional.of(file));
        assertThat(kept.refusal()).isEmpty();
        assertThat(ComparableObjects.of(kept.yaml())).containsKey("StatefulSet/shop-broker");
    }

    /** Many have a {@code kafka.fullname}, and Helm has one set of named templates for all of them. */
    @Test
    void anotherChartMayHaveTheSameName() throws IOException {
        ChartFolder.write(ChartFolder.files("ready-chart"), folder.resolve("two/charts/ours"));
        ChartFolder.write(
                Map.of(
                        "Chart.yaml",
                        "{apiVersion: v2, name: kafka, version: 32.0.0}\n",
                        "templates/_helpers.tpl",
                        "{{- define \"kafka.fullname\" }}theirs{{ end }}{{ define \"kafka.image\" }}theirs{{ end }}\n",
                        "templates/a.yaml",
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ include \"kafka.fullname\" . }}}}\n"),
                folder.resolve("two/charts/theirs"));
        Files.writeString(folder.resolve("two/Chart.yaml"), """
                apiVersion: v2
                name: two
                version: 1.0.0
                dependencies:
                - {name: kafka, version: 1.2.3, alias: ours}
                - {name: kafka, version: 32.0.0, alias: theirs}
                """);

        HelmRun.Outcome both = HelmRun.template(folder.resolve("two"), "shop", "web", Optional.empty());

        assertThat(both.refusal()).isEmpty();
        assertThat(ComparableObjects.of(both.yaml())).containsKeys("ConfigMap/theirs", "StatefulSet/shop-ours-broker");
    }

    /** Helm has one set of named templates for all of them. */
    @Test
    @Tag("thorough")
    void twoChartsOfOneNameAreRefusedUnlessTheirTemplatesAreEqual() throws IOException {
        Map<String, String> other = new TreeMap<>(ChartFolder.files("unity-pixy"));
        other.replaceAll((path, text) -> path.equals("Chart.yaml") ? text.replace("1.2.3", "2.0.0") : text);
        ChartFolder.write(ChartFolder.files("ready-chart"), folder.resolve("two/charts/new"));
        ChartFolder.write(other, folder.resolve("two/charts/old"));
        Files.writeString(folder.resolve("two/Chart.yaml"), """
                apiVersion: v2
                name: two
                version: 1.0.0
                dependencies:
                - {name: kafka, version: 1.2.3, alias: new}
                - {name: kafka, version: 2.0.0, alias: old}
                """);

        HelmRun.Outcome refused = HelmRun.template(folder.resolve("two"), "shop", "web", Optional.empty());

        assertThat(refused.refusal())
                .contains("chart kafka: the umbrella chart contains a different chart with the same name");
    }

    @Test
    void anAliasThatIsNoNameIsRefusedWithOneThatIs() throws IOException {
        Path file = folder.resolve("umbrella/Chart.yaml");
        Files.writeString(file, Files.readString(file).replace("alias: kafka", "alias: myKafka"));

        HelmRun.Outcome refused = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(refused.refusal())
                .contains(
                        "release name and alias: \"shop-myKafka\" is not a valid DNS label. Use lower-case letters, digits and")
                .contains("or set myKafka.fullnameOverride, e.g. to shop-my-kafka");
    }

    @Test
    void aNameThatIsTooLongNamesWhatMakesIt() throws IOException {
        HelmRun.Outcome refused = HelmRun.template(folder.resolve("umbrella"), "r".repeat(41), "web", Optional.empty());

        assertThat(refused.refusal())
                .contains("kafka: 1 problem(s)\n  release name and alias: \"rrr")
                .contains("has 47 characters")
                .contains("or set kafka.fullnameOverride.");
    }

    @Test
    void theConditionTurnsItOff() throws IOException {
        Files.writeString(folder.resolve("umbrella/values.yaml"), "kafka: {enabled: false}\n");

        HelmRun.Outcome off = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(off.refusal()).isEmpty();
        assertThat(ComparableObjects.of(off.yaml())).isEmpty();
    }

    @Test
    void itsValuesAreChecked() throws IOException {
        Files.writeString(folder.resolve("umbrella/values.yaml"), "kafka: {replicaCounts: 5}\n");

        HelmRun.Outcome refused = HelmRun.template(folder.resolve("umbrella"), "shop", "web", Optional.empty());

        assertThat(refused.refusal()).contains("replicaCounts: is not a value of this chart. Did you mean replicaCount?");
    }
}
