package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever brings the values of another Kafka chart learns what to write instead. */
class OtherChartsTest {
    private static final List<String> FILES =
            List.of("bitnami-12", "bitnami-22", "bitnami-32", "cloud-pirates", "helmforge", "cp-kafka");

    private static final Pattern SETTING = Pattern.compile("Add ([a-z.]+): VALUE to config");

    /** A word with a dot or an inner capital, which can only be a value, apart from these. */
    private static final Pattern PATH = Pattern.compile("(?<![\\w.{-])[a-z]+([A-Z]\\w*|\\.[a-z]\\w*)(\\.[a-z]\\w*)*");

    private static final Set<String> NO_VALUES =
            Set.of("values.yaml", "tls.crt", "tls.key", "ca.crt", "replicationFactor", "whenUnsatisfiable");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ready-chart", "kraft-production", "zookeeper-production", "applications"})
    @Tag("thorough")
    void eachKeyGetsAdviceInOneMessage(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        for (String name : FILES) {
            try (var file = OtherChartsTest.class.getResourceAsStream("/other-charts/" + name + ".yaml")) {
                String values = new String(file.readAllBytes(), StandardCharsets.UTF_8);

                assertThat(chart.render("shop", "web", values).refusal())
                        .as(name)
                        .contains("problem(s)", "is not a value of this chart")
                        .doesNotContain("additional properties", "hunter2", "VALUE", "`");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ready-chart", "kraft-production", "zookeeper-production", "external-zookeeper", "memory"})
    @Tag("thorough")
    void adviceNamesOnlyWhatTheChartHas(String base) {
        Map<String, Object> known = Trees.map(
                Yaml.readAll(ChartFolder.files(base).get(KnownValues.FILE)).get(0));
        Set<String> paths = Trees.map(known.get("defaults")).keySet();
        List<String> hints = Trees.maps(Trees.map(known.get("otherCharts")).get("rows")).stream()
                .map(row -> (String) row.getOrDefault("hint", ""))
                .toList();
        List<String> settings = hints.stream()
                .flatMap(hint -> SETTING.matcher(hint).results())
                .map(found -> found.group(1))
                .toList();
        List<String> named = hints.stream()
                .flatMap(hint -> PATH.matcher(hint).results())
                .map(MatchResult::group)
                .filter(word -> !NO_VALUES.contains(word) && !settings.contains(word))
                .toList();

        assertThat(named)
                .hasSizeGreaterThan(15)
                .allMatch(word -> paths.stream().anyMatch(path -> (path + ".").startsWith(word + ".")));
        assertThat(settings)
                .hasSizeGreaterThan(15)
                .allMatch(
                        key -> ChartFolder.files(base).get("values.schema.json").contains("\"" + key + "\":"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "ready-chart -> {zookeeper: {enabled: false}, kraft: {enabled: true}, provisioning: {enabled: false}, rbac: {create: true},"
                        + " volumePermissions: {enabled: false, image: {tag: a}}, service: {headless: {publishNotReadyAddresses: true}},"
                        + " listeners: {client: {protocol: PLAINTEXT, name: CLIENT, containerPort: 9092}}, deleteTopicEnable: true,"
                        + " global: {security: {allowInsecureImages: true}}, podDisruptionBudget: {maxUnavailable: 1},"
                        + " broker: {replicaCount: 0}, controller: {replicaCount: 3, controllerOnly: false}, replicaCount: 3}",
                "ready-chart -> {metrics: {jmx: {enabled: false}, kafka: {enabled: false, extraFlags: {a: b}}},"
                        + " persistence: {enabled: true}, externalAccess: {service: {type: LoadBalancer, ports: {external: 9094}}}}",
                "kraft-production -> {tls: {enabled: false}, externalAccess: {enabled: 'false'}, metrics: {jmx: {enabled: true}},"
                        + " controller: {controllerOnly: true, replicaCount: 3}, autoCreateTopicsEnable: false, pdb: {create: true}}",
                "zookeeper-production -> {zookeeper: {enabled: true, replicaCount: 3}, kraft: {enabled: false}}",
                "kraft-production -> {sidecars: [], nameOverride: '', auth: {jaas: {}}, persistence: null, config: '', listeners: []}"
            })
    void whatTheChartDoesAnywayChangesNothing(String base, String values) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);

        assertThat(chart.render("shop", "web", values).withoutWarnings())
                .isEqualTo(chart.render("shop", "web", "{}").yaml());
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "kraft-production -> persistence: {size: 8Gi} -> persistence.size: is not a value of this chart. Set"
                        + " storage.size to \"8Gi\".",
                "kraft-production -> controller: {persistence: {size: 500Gi}} -> as Bitnami's do by default, set storage.size to \"500Gi\"."
                        + " Only dedicated controllers use controller.storage.size",
                "ready-chart -> controller: {controllerOnly: true} -> set controller.enabled to true",
                "ready-chart -> broker: {replicaCount: 3} -> For brokers that are not controllers, set controller.enabled to true",
                "ready-chart -> listeners: {client: {protocol: SASL_SSL}} -> SASL_SSL needs tls.enabled",
                "ready-chart -> {tls: {enabled: 'true', issuer: a}, auth: {clientProtocol: plaintext}} -> and listeners.client.protocol to",
                "ready-chart -> tls: {enabled: true, existingSecret: a, type: JKS} -> PEM files tls.crt, tls.key and ca.crt, not JKS",
                "ready-chart -> superUsers: 'User:a' -> superUsers: is a text, but this chart expects a list",
                "ready-chart -> metrics: {kafka: {enabled: true}} -> Set companions.kafkaExporter.enabled to true",
                "ready-chart -> metrics: {enabled: true, image: {repository: danielqsj/kafka-exporter}} -> use companions.kafkaExporter",
                "ready-chart -> controller: {persistence: {enabled: false}} -> Only if these pods stored your records, set storage.persistent",
                "ready-chart -> persistence: {enabled: false} -> Set storage.persistent to false",
                "ready-chart -> listeners: {client: {protocol: SASL_PLAINTEXT}} -> SASL_PLAINTEXT needs tls.enabled",
                "ready-chart -> controller: {heapOpts: -Xmx1g} -> The heap of dedicated controllers follows",
                "combined -> controller: {persistence: {size: 500Gi}} -> chart. Set storage.size to \"500Gi\".",
                "combined -> controller: {resources: {limits: {memory: 4Gi}}} -> controller.resources: is not a value of this chart. For"
                        + " the pods that store records, use resources at the top level",
                "combined -> replicaCount: 5 -> The number of pods is fixed",
                "combined -> broker: {replicaCount: 3} -> The number of pods is fixed",
                "kraft-production -> controller: {replicaCount: 5} -> The number of controllers is fixed",
                "kraft-production -> broker: {replicaCount: 5} -> Set replicaCount to the number of all pods that store records.",
                "kraft-production -> storage: {storageClass: fast} -> Set storage.className to \"fast\"",
                "kraft-production -> controller: {storage: {storageClassName: fast}} -> Set controller.storage.className to",
                "kraft-production -> logRetentionBytes: _1073741824 -> Add log.retention.bytes: \"1073741824\" to config",
                "kraft-production -> config: {logSegmentBytes: 1073741824} -> Add log.segment.bytes: 1073741824 to config",
                "kraft-production -> config: 'a=b' -> config: is a text, but this chart expects a map",
                "kraft-production -> autoCreateTopicsEnable: true -> Add auto.create.topics.enable: true to config",
                "kraft-production -> {pdb: {create: true}, podDisruptionBudget: {enabled: false}} -> Set podDisruptionBudget.enabled to true",
                "kraft-production -> podDisruptionBudget: {maxUnavailable: 2} -> let one pod of each kind be down",
                "kraft-production -> listeners: {client: {protocol: SSL}} -> is \"SSL\", but the Java description chooses",
                "kraft-production -> tls: {enabled: true} -> tls.enabled: is not a value of this chart. The Java description chooses TLS",
                "kraft-production -> zookeeper: {enabled: true} -> This chart runs no ZooKeeper servers",
                "zookeeper-production -> kraft: {enabled: true} -> chooses between KRaft and ZooKeeper",
                "zookeeper-production -> zookeeper: {enabled: false} -> zookeeper.enabled: is not a value",
                "kraft-production -> persistence: {enabled: false} -> persistence.enabled: is not a value",
                "zookeeper-production -> zookeeper: {persistence: {size: 2Gi}} -> Set zookeeper.storage.size to",
                "kraft-production -> extraDeploy: [{kind: Secret}] -> does not evaluate templates there",
                "kraft-production -> extraObjects: [{apiVersion: v1, kind: Secret, metadata: {name: '{{ .Release.Name }}'}}] ->"
                        + " extraObjects: the name \"{{ .Release.Name }}\" contains a template",
                "kraft-production -> image: {repository: mirror/kafka, tag: 4.0.0-debian-12-r10} -> is a tag of Bitnami's image",
                "kraft-production -> image: {tag: '4.3.1@sha256:00'} -> Move the part after the @ to image.digest",
                "kraft-production -> topics: [{name: a, replicas: 3}] -> must be renamed to replicationFactor",
                "kraft-production -> persistence: {sise: 8Gi} -> persistence.sise: is not a value of this chart. Remove it",
                "kraft-production -> persistence: false -> persistence: is not a value of this chart. Remove it",
                "kraft-production -> persistance: {} -> persistance: is not a value of this chart"
            })
    void whatDiffersIsRefusedWithAdvice(String base, String values, String advice) throws IOException {
        assertThat(ChartFolder.of(base, folder).render("shop", "web", values).refusal())
                .contains(advice);
    }

    @Test
    void whatAgreesWithASwitchIsAccepted() throws IOException {
        ChartFolder chart = ChartFolder.of("ready-chart", folder);
        String values = "{tls: {enabled: true, issuer: a}, controller: {enabled: true%s}%s}";
        String agreeing = values.formatted(
                ", controllerOnly: true", ", listeners: {client: {protocol: SASL_SSL}}, broker: {replicaCount: 3}");

        HelmRun.Outcome outcome = chart.render("shop", "web", agreeing);

        assertThat(outcome.refusal()).isEmpty();
        assertThat(outcome.withoutWarnings())
                .isEqualTo(chart.render("shop", "web", values.formatted("", "")).yaml());
    }

    @Test
    void editorsDoNotOfferTheKeys() {
        assertThat(ChartFolder.files("ready-chart").get("values.schema.json"))
                .contains("\"storage\"")
                .doesNotContain("persistence");
    }
}
