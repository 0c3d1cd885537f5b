package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.schema.RulesFile;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules allow what the description can say, and the chart's message names the key of anything else. */
class SchemaTest {
    private static final String DIGEST = "sha256:" + "0".repeat(64);

    @TempDir
    Path folder;

    static List<String> bases() {
        return Thorough.some(TriedBases.names());
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "replicaCount: -5 -> replicaCount",
                "replicaCount: 0 -> replicaCount",
                "replicaCount: 1001 -> replicaCount",
                "replicaCount: 2.5 -> replicaCount",
                "replicaCount: '1001' -> replicaCount: & must be a whole number from 1 to",
                "replicaCount: '010' -> replicaCount",
                "replicaCount: '' -> replicaCount",
                "topics: [{name: a, partitions: '0'}] -> topics[0].partitions",
                "topics: {name: a} -> topics: & must be a list, not a map",
                "listeners: {client: {peers: {}}} -> listeners.client.peers",
                "enabled: 'false' -> enabled",
                "replicaCount: true -> replicaCount",
                "terminationGracePeriodSeconds: 0 -> terminationGracePeriodSeconds",
                "resources: {limits: {memory: 1Gb}} -> resources.limits.memory",
                "resources: {limits: {memory: 0.5}} -> resources.limits.memory",
                "resources: {limits: {memory: 0Gi}} -> resources.limits.memory",
                "resources: {limits: {memory: 512m}} -> must be a number with the unit Ki, Mi, Gi, Ti, k, M, G or T, such as 8Gi",
                "resources: {limits: {memory: 9999999Ti}} -> resources.limits.memory",
                "resources: {limits: {memory: \"1Gi\\n\"}} -> resources.limits.memory",
                "resources: {requests: {cpu: 0}} -> resources.requests.cpu",
                "resources: {requests: {cpu: \"0.000\"}} -> resources.requests.cpu",
                "resources: {requests: {cpu: 0.0001}} -> resources.requests.cpu",
                "heap: 4 GB -> heap",
                "storage: {size: \"\"} -> storage.size",
                "storage: {className: Fast_Disk} -> storage.className",
                "global: {storageClass: Fast_Disk} -> global.storageClass",
                "controller: {resources: {limits: {memory: 1Gb}}} -> controller.resources.limits.memory",
                "config: {log.retention.ms: 1.5} -> config.log.retention.ms",
                "config: {log.retention.bytes: 9007199254740994} -> config.log.retention.bytes",
                "config: {log.retention.ms: 7d} -> config.log.retention.ms",
                "config: {auto.create.topics.enable: 0} -> config.auto.create.topics.enable",
                "config: {auto.create.topics.enable: \"no\"} -> config.auto.create.topics.enable",
                "config: {num.io.thread: \"1\"} -> num.io.thread:",
                "config: {listeners: \"PLAINTEXT://:9092\"} -> config.listeners:",
                "config: {node.id: \"1\"} -> node.id:",
                "config: {retention.ms: \"1\"} -> config.retention.ms:",
                "config: {zookeeper.connect: \"zk:2181\"} -> zookeeper.connect:",
                "config: {ssl.keystore.location: /x} -> must be removed, because no listener uses TLS or"
                        + " authentication",
                "config: {super.users: \"two\\nlines\"} -> config.super.users",
                "config: {super.users: \"a\\\\z\"} -> config.super.users",
                "env: {DB_PASSWORD: x} -> must be moved to a Secret, because it looks like a credential. Add that Secret to envFromSecrets",
                "env: {myToken: x} -> myToken",
                "env: {KAFKA_HEAP_OPTS: x} -> KAFKA_HEAP_OPTS",
                "env: {A-B: x} -> A-B",
                "env: {A: 1.10} -> env.A",
                "env: {DB_PASSWORD: 123456} -> env.DB_PASSWORD",
                "env: [{name: A, value: b}] -> env: & must be a map such as {TZ: Etc/UTC}, not a list",
                "podLabels: {app.kubernetes.io/name: x} -> podLabels.app.kubernetes.io/name: & must be removed, because the chart sets it",
                "commonLabels: {helm.sh/chart: x} -> commonLabels.helm.sh/chart: & must be removed, because the chart sets it",
                "commonAnnotations: {helm.sh/hook: x} -> commonAnnotations.helm.sh/hook",
                "serviceAccount: {annotations: {a: 1.5}} -> serviceAccount.annotations.a",
                "podLabels: {a: b c} -> podLabels.a",
                "podLabels: {a: 1.0} -> podLabels.a",
                "podAnnotations: {checksum/start.sh: x} -> podAnnotations.checksum/start.sh",
                "podAnnotations: {a b: x} -> a b",
                "nodeSelector: {a: 1} -> nodeSelector.a",
                "config: {num.io.threads: '99999999999'} -> config.num.io.threads",
                "config: {compression.gzip.level: '10'} -> config.compression.gzip.level",
                "config: {compression.lz4.level: '18'} -> config.compression.lz4.level",
                "config: {super.userss: 'User:a'} -> super.userss:",
                "config: {num.partitions: '-5'} -> config.num.partitions",
                "config: {log.cleanup.policy: comapct} -> config.log.cleanup.policy",
                "config: {log.dirs: /var/lib/kafka/data/other} -> config.log.dirs: & must be set in the Java description",
                "config: {rlmm.config.remote.log.metadata.topic.num.partitions: '9'} -> must be set in the Java description",
                "image: {tag: \"\"} -> image.tag",
                "image: {tag: 4.3} -> image.tag",
                "image: {registry: mirror} -> image.registry",
                "image: {registry: \"https://mirror.example.com\"} -> image.registry",
                "image: {repository: \"a//b\"} -> image.repository",
                "image: {repository: \"a:1\"} -> image.repository",
                "image: {digest: \"sha256:00\"} -> image.digest",
                "image: {pullPolicy: Sometimes} -> image.pullPolicy",
                "topics: [{name: __offsets}] -> must be a name that does not begin with __, which is reserved for internal topics",
                "config: {log.retention.ms: -2} -> config.log.retention.ms",
                "config: {log.retention.ms: 0} -> must be a whole number from 1 to 9223372036854775807 or -1",
                "config: {compression.type: snapy} -> must be one of uncompressed, zstd, lz4, snappy, gzip, producer",
                "acceptedChanges: [yes please] -> must be the name of a refused change, such as storage:kafka-broker",
                "imagePullSecrets: [a, a] -> imagePullSecrets",
                "imagePullSecrets: [{secretName: a}] -> imagePullSecrets[0]",
                "global: {imageRegistry: \"https://mirror.example.com\"} -> global.imageRegistry",
                "fullnameOverride: Hot -> fullnameOverride",
                "affinity: [a] -> affinity: & must be a map, not a list",
                "affinity: {nodeAfinity: {}} -> nodeAfinity",
                "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{}]}} -> topologyKey",
                "extraObjects: [{kind: Secret}] -> extraObjects[0]",
                "logLevel: verbose -> logLevel",
                "podAntiAffinity: soft -> podAntiAffinity",
                "topologySpread: 'no' -> topologySpread: & must be true or false",
                "service: {type: ExternalName} -> service.type",
                "clusterDomain: Cluster.Local -> clusterDomain",
                "listeners: {client: {peers: [{}]}} -> listeners.client.peers[0]",
                "listeners: {client: {peers: [{podSelector: {role: a}}]}} -> listeners.client.peers[0].podSelector",
                "listeners: {client: {peers: [{podSelector: {}, ipBlock: {cidr: 10.0.0.0/8}}]}} -> listeners.client.peers[0]",
                "listeners: {client: {peers: [{ipBlock: {cidr: x}}]}} -> listeners.client.peers[0].ipBlock.cidr",
                "tolerations: [{effect: NoSchedule}] -> tolerations[0]",
                "tolerations: [{key: a, operator: Exists, value: b}] -> tolerations[0].value: & must be removed, because the operator Exists",
                "tolerations: [{key: a, operator: Exists, effect: NoSchedule, tolerationSeconds: 1}] ->"
                        + " tolerations[0].tolerationSeconds: must be removed, because it applies only to the effect NoExecute",
                "metrics: {enabled: 0} -> metrics.enabled",
                "metrics: false -> metrics:"
            })
    @Tag("thorough")
    void theMessageNamesTheKey(String values, String key) throws IOException {
        ChartFolder chart = ChartFolder.of("kraft-production", folder);

        assertThat(chart.render("payments", "kafka", values).refusal())
                .as(values)
                .contains("problem(s)")
                .contains(key.split(" & "))
                .doesNotContain("a text that matches");
        assertThat(chart.onlySchema().render("payments", "kafka", values).refusal())
                .as("Helm's validator reads the rules in the same way")
                .contains("schema");
    }

    @Test
    void latestIsRefusedInWords() throws IOException {
        HelmRun.Outcome outcome =
                ChartFolder.of("kraft-production", folder).render("payments", "kafka", "image: {tag: latest}");

        assertThat(outcome.refusal()).contains("image.tag: latest can change between two pods of one cluster. Use a");
    }

    @ParameterizedTest
    @MethodSource("bases")
    void aMisspelledKeyIsRefusedInEverySection(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        Set<String> sections = new TreeSet<>();
        for (ChartValue value : OfferedValues.of(ChartBases.all().get(base))) {
            for (int dot = value.path().indexOf('.');
                    dot > 0;
                    dot = value.path().indexOf('.', dot + 1)) {
                sections.add(value.path().substring(0, dot + 1));
            }
        }
        // Other charts have values there, too.
        sections.remove("global.");
        sections.add("");

        for (String section : sections) {
            Map<String, Object> values = new HashMap<>();
            Combination.put(values, section + "enabeld", true);
            HelmRun.Outcome outcome = chart.render("a", "b", Yaml.write(values));
            assertThat(outcome.refusal()).as(section).contains(section + "enabeld: is not a value of this chart");
        }
        assertThat(sections).hasSizeGreaterThan(5);
    }

    @ParameterizedTest
    @MethodSource("bases")
    void everyObjectIsClosed(String base) throws IOException {
        // Not as YAML, which refuses a character that JSON allows.
        Object schema = new JsonMapper().readValue(ChartFolder.files(base).get(RulesFile.NAME), Object.class);
        List<String> open = new ArrayList<>();
        collectOpen("", schema, open);

        assertThat(open)
                .as("objects with keys that nobody checks")
                .containsExactlyInAnyOrder("/properties/extraObjects/items", "/properties/global");
    }

    @ParameterizedTest
    @MethodSource("bases")
    void nullIsEmpty(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        for (ChartValue value : OfferedValues.of(ChartBases.all().get(base))) {
            Object empty = switch (value.lens().type()) {
                case MAP -> Map.of();
                case LIST, TREES -> List.of();
                case OPTIONAL -> "";
                default -> value.lens().standard();
            };
            if (!empty.equals(value.lens().standard()) && !value.key().equals("tag")) {
                Map<String, Object> values = new HashMap<>();
                Combination.put(values, value.path(), null);
                Combination expected =
                        Combination.defaults(ChartBases.all().get(base)).with(value, empty);

                HelmRun.Outcome outcome = chart.render(expected.release(), expected.namespace(), Yaml.write(values));
                HelmRun.Outcome same = chart.render(expected);

                assertThat(outcome.refusal()).as(value.path()).isEqualTo(same.refusal());
                assertThat(withoutHash(outcome)).as(value.path()).isEqualTo(withoutHash(same));
            }
        }
    }

    /** The name of a Job has a hash of the values as they were written. */
    private static String withoutHash(HelmRun.Outcome outcome) {
        return outcome.yaml().replaceAll("-(topics|replicas|certs)-[0-9a-f]{8}", "-$1");
    }

    private static void collectOpen(String path, Object schema, List<String> open) {
        if (schema instanceof Map<?, ?> map) {
            boolean condition = path.endsWith("/if") || path.endsWith("/then") || path.endsWith("/not");
            if (!condition
                    && String.valueOf(map.get("type")).matches("object|\\[object, .*")
                    && (map.get("additionalProperties") == null
                            || Boolean.TRUE.equals(map.get("additionalProperties")))) {
                open.add(path);
            }
            map.forEach((key, child) -> collectOpen(path + "/" + key, child, open));
        } else if (schema instanceof List<?> list) {
            list.forEach(child -> collectOpen(path + "/-", child, open));
        }
    }

    /** Each of them, several values at once: {@link ParityTest} then renders most of them without the schema. */
    @ParameterizedTest
    @MethodSource("bases")
    @Tag("thorough")
    void everySettingToCompareWithIsAllowed(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder).onlySchema();
        List<ChartValue> values = OfferedValues.of(ChartBases.all().get(base));
        int most = values.stream()
                .mapToInt(value -> FreshSettings.of(value).size())
                .max()
                .orElseThrow();

        for (int i = 0; i < most; i++) {
            Combination combination = Combination.defaults(ChartBases.all().get(base));
            for (ChartValue value : values) {
                List<Object> settings = FreshSettings.of(value);
                combination = combination.with(value, settings.get(i % settings.size()));
            }
            assertThat(chart.render(combination).refusal()).isEmpty();
            assertThat(ChartFolder.of(base, folder).render(combination).refusal())
                    .doesNotContain(", but must be ", ": must be ", ": is missing. Add it", ": is not a valid name here");
        }
        assertThat(most).isGreaterThan(2);
    }

    @ParameterizedTest
    @Tag("thorough")
    @MethodSource("bases")
    void whatADescriptionNamesByDigestOnlyNeedsNoTag(String base) throws IOException {
        String tag = "image: {tag: \"\", digest: \"" + DIGEST + "\"}";

        HelmRun.Outcome outcome = ChartFolder.of(base, folder).onlySchema().render("a", "b", tag);

        assertThat(outcome.isRefused()).isEqualTo(!base.equals("named"));
    }
}
