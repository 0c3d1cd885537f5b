package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Json;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values for logs, support pods and autoscalers: the chart renders and refuses what the description does. */
class PodValuesTest {
    private static final String BASE = "prescribed";
    private static final String WITH_ZOOKEEPER = "prescribed-zookeeper";

    @TempDir
    Path folder;

    @Test
    void theOwnLoggingConfigurationHasTheSameTextAndChecksum() throws IOException {
        KafkaCluster cluster = ChartBases.all().get(BASE);
        String text = "\uFEFF\r\n  Configuration: {name: '{{ fail }}', Loggers: {}}\r\n\r\n# ---\n\n";
        Map<String, String> manifests = Generator.manifests(cluster.logConfiguration(text));
        List<Object> chart = Yaml.readAll(
                render(BASE, Json.line(Map.of("logConfiguration", text))).yaml());

        for (String role : List.of("broker", "controller")) {
            String name = "prescribed-" + role;
            assertThat(find(chart, "ConfigMap", name + "-config")
                            .at("data", "log4j2.yaml")
                            .text())
                    .isEqualTo("Configuration: {name: '{{ fail }}', Loggers: {}}\n\n# ---\n");
            assertThat(manifests.get("60-statefulset-" + name + ".yaml"))
                    .contains(find(chart, "StatefulSet", name)
                            .at("spec", "template", "metadata", "annotations")
                            .texts()
                            .get("checksum/log4j2.yaml"));
        }
        assertThat(render(BASE, "{logConfiguration: '', logFormat: JSON}").yaml())
                .contains("JsonLayout")
                .doesNotContain("server.log");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            prescribed           | logLevel: WARN                           | replaces the chart's file, so logLevel has no effect. Set logLevel to INFO, and set the level in your file.
            prescribed           | logFormat: JSON                          | replaces the chart's file, so logFormat has no effect. Set logFormat to TEXT, and set the layout in your file.
            prescribed           | logConfiguration: log4j.rootLogger=INFO  | is not valid YAML with the top-level key Configuration.
            prescribed           | logConfiguration: "#\\rkind: Secret"     | contains a control character. Remove it, or write it as an escape sequence.
            prescribed           | logConfiguration: "password: hunter2"    | seems to contain a secret, and anyone who can read the release would see it.
            prescribed           | logConfiguration: "Configuration: {fileName: /tmp/a, Loggers: {}}" | writes the file /tmp/a, which is not on a writable volume.
            prescribed           | logConfiguration: "Configuration: {name: a}" | has no key Loggers below Configuration
            prescribed           | logConfiguration: "Configuration: {Loggers: {Logger: [{name: a, level: WARNING}, {level: OFF}, {level: info}, {level: '${env:A}'}]}}" | has the level "WARNING", which Log4j does not know.
            prescribed           | logConfiguration: "Configuration: {Appenders: {Console: {name: OUT}}, Loggers: {Root: {AppenderRef: [{ref: OUT}, {ref: out}]}}}" | refers to the appender "out", but no appender has exactly this name.
            prescribed-zookeeper | logConfiguration: "Configuration: {}"    | has no log4j.rootLogger. Kafka 3.9 logs with reload4j, so write the file as Log4j 1 properties.
            prescribed-zookeeper | logConfiguration: "log4j.rootLogger=INFO\\nlog4j.appender.a.File=/a" | writes the file /a, which is not on a writable volume.
            """)
    @Tag("thorough")
    void aWrongLoggingConfigurationIsRefused(String base, String values, String message) throws IOException {
        assertThat(render(base, values).refusal()).contains("1 problem(s)\n  logConfiguration: " + message);
    }

    @Test
    void valuesForSupportPodsOverrideThoseForAllPods() throws IOException {
        List<Object> chart = Yaml.readAll(render(BASE, """
                commonLabels: {a: all}
                podLabels: {b: all}
                podAnnotations: {c: all}
                supportPodLabels: {a: own, b: own}
                supportPodAnnotations: {c: own}
                """).yaml());
        Part job = chart.stream()
                .map(Part::new)
                .filter(object -> object.at("kind").text().equals("Job"))
                .findFirst()
                .orElseThrow();

        assertThat(job.at("spec", "template", "metadata", "labels").texts())
                .containsEntry("a", "own")
                .containsEntry("b", "own");
        assertThat(job.at("spec", "template", "metadata", "annotations").texts())
                .containsEntry("c", "own")
                .containsEntry("vault.hashicorp.com/agent-inject", "false");
    }

    @Test
    void theGlobalRegistryAlsoHasTheImagesOfVolumes() throws IOException {
        assertThat(render(BASE, "global: {imageRegistry: all.example.com}").yaml())
                .contains("all.example.com/tools/plugins:1");
    }

    @Test
    @Tag("thorough")
    void anUpgradeNamesTheWayToAnotherAttributesClass() throws IOException {
        KafkaCluster cluster = ChartBases.all().get(BASE);
        Brokers slow = cluster.brokers().storage(Storage.claim(Size.gibibytes(100)));
        Upgrade upgrade = new Upgrade(Combination.defaults(cluster), ChartFolder.files(BASE), folder);

        assertThat(upgrade.problems(ClusterResources.of(cluster).objects())).isEmpty();
        assertThat(upgrade.problems(ClusterResources.of(cluster.brokers(slow)).objects()))
                .containsExactly(
                        "prescribed-broker: Kubernetes does not update the VolumeAttributesClass of claim template data. Delete the"
                                + " StatefulSet but not its pods with this command, then upgrade again: \"kubectl delete statefulset"
                                + " prescribed-broker -n kafka --cascade=orphan\". The notes of that upgrade show the command that changes"
                                + " the existing volume claims");
    }

    @ParameterizedTest
    @Tag("thorough")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            broker    | Off      | []                                                                  |
            broker    | Recreate | [{containerName: '*', mode: 'Off'}]                                 |
            broker    | Initial  | [{containerName: '*', controlledResources: [cpu]}]                  |
            broker    | Initial  | [{containerName: kafka, mode: 'Off'}]                               |
            zookeeper | InPlace  | [{containerName: zookeeper, controlledResources: [cpu]}]            |
            other     | Recreate | []                                                                  |
            broker    | ``       | []                                                                  | change the memory of
            broker    | Initial  | []                                                                  | change the memory of
            broker    | Initial  | [{containerName: '*', mode: 'Off'}, {containerName: kafka}]         | change the memory of
            zookeeper | Initial  | [{containerName: kafka, mode: 'Off'}]                               | change the memory of
            broker    | Recreate | [{containerName: kafka, controlledResources: [cpu]}]                | evict the pods of
            broker    | Auto     | [{containerName: kafka, mode: 'Off'}]                               | evict the pods of
            """)
    void aVerticalAutoscalerMayNeitherEvictNorChangeMemory(String role, String mode, String policies, String harm)
            throws IOException {
        String spec =
                "{targetRef: {kind: StatefulSet, name: NAME-%s}, updatePolicy: {updateMode: '%s'}, resourcePolicy: {containerPolicies: %s}}"
                        .formatted(role, mode, policies);
        String refusal = refusal("VerticalPodAutoscaler", spec);
        List<String> problems = problems("VerticalPodAutoscaler", spec);

        if (harm == null) {
            assertThat(refusal).isEmpty();
            assertThat(problems).isEmpty();
            return;
        }
        String why =
                harm.startsWith("evict") ? ", and each restart moves leaders" : ", but the Java heap has a fixed size";
        assertThat(refusal)
                .contains(
                        "extraObjects: VerticalPodAutoscaler x would " + harm + " prescribed-" + role + why
                                + ". Set updatePolicy.updateMode to \"Off\", with quotes, and copy its recommendations to the value resources.");
        assertThat(problems)
                .containsExactly("would " + harm + " StatefulSet/prescribed-" + role + why
                        + ". Set updatePolicy.updateMode to Off, and copy its recommendations to resources(…).");
    }

    @ParameterizedTest
    @Tag("thorough")
    @CsvSource({"ScaledObject, StatefulSet", "HorizontalPodAutoscaler, statefulset"})
    void nothingChangesTheNumberOfPods(String kind, String target) throws IOException {
        String spec = "{scaleTargetRef: {kind: " + target + ", name: NAME-broker}}";
        String inList =
                "extraObjects: [{apiVersion: v1, kind: List, metadata: {}, items: [" + object(kind, spec) + "]}]";

        assertThat(List.of(refusal(kind, spec), render(WITH_ZOOKEEPER, inList).refusal()))
                .allMatch(refusal ->
                        refusal.contains("extraObjects: " + kind + " x scales prescribed-broker, and would stop pods"));
        assertThat(problems(kind, spec))
                .singleElement()
                .asString()
                .startsWith("scales StatefulSet/prescribed-broker, and would stop pods");
    }

    private String refusal(String kind, String spec) throws IOException {
        return render(WITH_ZOOKEEPER, "extraObjects: [" + object(kind, spec) + "]")
                .refusal();
    }

    private static String object(String kind, String spec) {
        return "{apiVersion: example.com/v1, kind: " + kind + ", metadata: {name: x}, spec: "
                + spec.replace("NAME", "prescribed") + "}";
    }

    private static List<String> problems(String kind, String spec) {
        return Generator.problems(ChartBases.all().get(WITH_ZOOKEEPER), cluster -> {
                    GenericKubernetesResource scaler = new GenericKubernetesResource();
                    scaler.setApiVersion("example.com/v1");
                    scaler.setKind(kind);
                    scaler.setMetadata(new ObjectMetaBuilder()
                            .withName("x")
                            .withNamespace(cluster.namespace().name())
                            .build());
                    scaler.setAdditionalProperty(
                            "spec",
                            Yaml.readAll(spec.replace("NAME", cluster.name())).get(0));
                    return Decorations.none().add(scaler);
                })
                .stream()
                .map(Problem::message)
                .toList();
    }

    private static Part find(List<Object> objects, String kind, String name) {
        return objects.stream()
                .map(Part::new)
                .filter(object ->
                        object.at("kind").text().equals(kind) && object.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private HelmRun.Outcome render(String base, String values) throws IOException {
        return ChartFolder.of(base, folder).render("prescribed", "kafka", values);
    }
}
