package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.config.PropertiesText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Maps and lists of maps among the {@link FreshSettings}. */
final class FreshCollections {
    private FreshCollections() {}

    static List<?> of(ChartValue value) {
        return switch (value.key()) {
            case "config" -> config(value);
            case "podLabels", "supportPodLabels", "labels" ->
                List.of(
                        Map.of(),
                        Map.of("NULL", "null", "y", "no", "1", "0644"),
                        Map.of("a.b/c", "", "n", "1e3", "0x1f", "2024-01-01", "e1", "true"));
            case "commonLabels" ->
                List.of(
                        Map.of(),
                        Map.of("Null", "null", "Y", "no", "2", "0644"),
                        Map.of("a.b/d", "", "False", "1e3"),
                        Map.of("app.kubernetes.io/part-of", "shop"));
            case "commonAnnotations" -> hostile("common.io/").subList(0, 2);
            case "nodeSelector" ->
                List.of(
                        Map.of(),
                        Map.of("kubernetes.io/os", "linux"),
                        Map.of("no", "null", "app.kubernetes.io/x", "1_0", "1", "12e03"),
                        Map.of("y", "", "on", "0o7"));
            case "podAnnotations", "supportPodAnnotations", "annotations" -> hostile("example.com/");
            case "env" -> hostile("x");
            case "tolerations" -> tolerations();
            case "peers", "dns" -> peers();
            case "apiServer", "destinations" -> destinations();
            case "topics" -> topics();
            case "users" -> users();
            default ->
                throw new AssertionError(
                        value.path() + " has no settings to compare with: give it some here, or in FreshSettings");
        };
    }

    private static List<Map<String, String>> hostile(String prefix) {
        Map<String, String> all = new TreeMap<>();
        HostileTexts.all().forEach((name, text) -> all.put(prefix + name, text));
        return List.of(all, Map.of(), Map.of("null", "null"), Map.of("y", "no", "N", "~"), Map.of("true", "\n"));
    }

    private static Map<String, Object> with(Map<String, Object> settings, String key, Object value) {
        Map<String, Object> more = new TreeMap<>(settings);
        more.put(key, value);
        return more;
    }

    private static List<Map<String, Object>> config(ChartValue value) {
        List<Map<String, Object>> settings = new ArrayList<>();
        settings.add(Map.of());
        settings.add(Map.of("default.replication.factor", "2", "min.insync.replicas", "1"));
        settings.add(Map.of("default.replication.factor", "1"));
        settings.add(Map.of("default.replication.factor", "2"));
        settings.add(Map.of("default.replication.factor", "+03"));
        settings.add(Map.of("default.replication.factor", "010", "offsets.topic.replication.factor", "01"));
        settings.add(Map.of("default.replication.factor", "3", "min.insync.replicas", "3"));
        settings.add(Map.of("default.replication.factor", "0"));
        settings.add(Map.of("default.replication.factor", 2L, "min.insync.replicas", 1L, "log.retention.ms", -1L));
        settings.add(Map.of("message.max.bytes", 1_000_000L, "log.segment.bytes", 1L << 20));
        settings.add(Map.of("auto.create.topics.enable", false, "zookeeper.connection.timeout.ms", 12_000_000L));
        settings.add(Map.of("default.replication.factor", "1000000"));
        settings.add(Map.of("min.insync.replicas", "1", "log.retention.ms", "1000000"));
        settings.add(Map.of("offsets.topic.replication.factor", "1", "num.io.threads", "100"));
        settings.add(Map.of("transaction.state.log.replication.factor", "2", "transaction.state.log.min.isr", "1"));
        settings.add(Map.of("transaction.state.log.min.isr", "2"));
        settings.add(Map.of(
                "share.coordinator.state.topic.replication.factor", "1", "share.coordinator.state.topic.min.isr", "1"));
        // Controllers have the first two with the third only.
        settings.add(Map.of(
                "log.retention.ms", "1000000", "compression.type", "zstd", "remote.log.storage.system.enable", "true"));
        Map<String, Object> tiered = Map.of(
                "remote.log.storage.system.enable",
                true,
                "remote.log.storage.manager.class.name",
                "org.example.Segments");
        settings.add(tiered);
        settings.add(with(tiered, "remote.log.metadata.manager.class.name", "org.example.Metadata"));
        settings.add(with(tiered, "remote.log.metadata.manager.listener.name", "CLIENT"));
        settings.add(with(tiered, "remote.log.metadata.manager.impl.prefix", "list."));
        settings.add(with(tiered, "rlmm.config.remote.log.metadata.common.client.ssl.keystore.type", "PEM"));
        settings.add(with(tiered, "rlmm.config.remote.log.metadata.topic.min.isr", "1"));
        settings.add(Map.of("zookeeper.connection.timeout.ms", "12", "zookeeper.session.timeout.ms", "1000000"));
        settings.add(Map.of(
                "config.providers",
                "file",
                "config.providers.file.class",
                "org.apache.kafka.common.config.provider.FileConfigProvider",
                "num.network.threads",
                "${file:/etc/x/y.properties:threads}"));
        settings.add(Map.of(
                "config.providers",
                "file",
                "config.providers.file.class",
                "org.example.Files",
                "default.replication.factor",
                "${file:/etc/a b:factor}",
                "min.insync.replicas",
                "+02"));
        settings.add(Map.of("log.cleaner.min.cleanable.ratio", 0.25, "log.retention.ms", 86_400_000L));
        settings.add(Map.of("log.cleaner.io.buffer.load.factor", "0.75", "auto.create.topics.enable", "true"));
        settings.add(Map.of("log.retention.ms", "-1", "log.retention.bytes", "9223372036854775807"));
        settings.add(Map.of("log.retention.bytes", 7L << 30));
        settings.add(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        settings.add(Map.of(
                "authorizer.class.name",
                "kafka.security.authorizer.AclAuthorizer",
                "allow.everyone.if.no.acl.found",
                true));
        settings.add(Map.of("log.retention.ms", "1000", "log.retention.minutes", "1", "log.roll.hours", "5"));
        settings.add(Map.of("replica.fetch.wait.max.ms", "+0600", "replica.lag.time.max.ms", 599L));
        settings.add(Map.of("message.max.bytes", 104_857_600L, "max.connections.per.ip", "00"));
        settings.add(Map.of("log.cleaner.dedupe.buffer.size", "800000000"));
        settings.add(Map.of("log.cleaner.dedupe.buffer.size", "30000000", "log.cleaner.threads", 28L));
        settings.add(Map.of("log.cleaner.enable", false, "log.cleaner.dedupe.buffer.size", "2000000000"));
        Map<String, Object> texts = new TreeMap<>();
        HostileTexts.all().forEach((name, text) -> texts.put("metrics.context." + name, PropertiesText.escape(text)));
        settings.add(texts);
        settings.add(Map.of("ssl.cipher.suites", "TLS_AES_128_GCM_SHA256"));
        settings.add(Map.of("listener.name.external.max.connections", "7"));
        settings.add(Map.of("listener.name.replication.max.connections", "700"));
        settings.add(Map.of("super.users", PropertiesText.escape("User:{{ .Values.x }};User:CN=\\,`b`; ")));
        return settings.stream()
                .map(map -> known(map, value.schema()))
                .distinct()
                .toList();
    }

    /** Without the keys of other versions of Kafka. */
    private static Map<String, Object> known(Map<String, Object> settings, Map<String, Object> schema) {
        Map<String, Object> known = new TreeMap<>(settings);
        known.keySet().removeIf(key -> {
            List<Map<?, ?>> matching = ((Map<?, ?>) schema.get("patternProperties"))
                    .entrySet().stream()
                            .filter(pattern -> Pattern.compile((String) pattern.getKey())
                                    .matcher(key)
                                    .find())
                            .<Map<?, ?>>map(pattern -> (Map<?, ?>) pattern.getValue())
                            .toList();
            return matching.stream().anyMatch(refused -> refused.containsKey("const"))
                    || (matching.isEmpty() && !((Map<?, ?>) schema.get("properties")).containsKey(key));
        });
        return known;
    }

    private static List<List<Map<String, Object>>> tolerations() {
        Map<String, Object> exists = Map.of("key", "no", "operator", "Exists");
        Map<String, Object> equal =
                Map.of("key", "example.com/null", "operator", "Equal", "value", "null", "effect", "PreferNoSchedule");
        Map<String, Object> short0 = timed("a", 0L);
        return List.of(
                List.of(),
                List.of(exists),
                List.of(Map.of("operator", "Exists"), Map.of("key", "g", "value", "without-operator")),
                List.of(equal, exists),
                List.of(Map.of("key", "h"), Map.of("key", "i", "effect", "NoSchedule")),
                List.of(short0, timed("b", 1L), timed("1", 1_000_000L)),
                List.of(timed("c", 12_345_678L), timed("d", 1_000_000_000L)),
                List.of(Map.of("key", "e", "operator", "Equal", "value", "")),
                List.of(
                        Map.of("key", "f", "operator", "Equal", "value", "1e3"),
                        Map.of("key", "f", "operator", "Equal", "value", "0644"),
                        Map.of("key", "f", "operator", "Equal", "value", "yes"),
                        Map.of("key", "f", "operator", "Equal", "value", "2024-01-01")));
    }

    private static Map<String, Object> timed(String key, long seconds) {
        Map<String, Object> toleration = new LinkedHashMap<>();
        toleration.put("key", key);
        toleration.put("operator", "Exists");
        toleration.put("effect", "NoExecute");
        toleration.put("tolerationSeconds", seconds);
        return toleration;
    }

    /** Numbers as a values file has them, with and without quotes. */
    private static List<List<Map<String, Object>>> topics() {
        return List.of(
                List.of(),
                List.of(Map.of("name", "null"), Map.of("name", "1e3", "deleted", true)),
                List.of(Map.of(
                        "name",
                        "orders.v1_a-B",
                        "partitions",
                        12L,
                        "replicationFactor",
                        2L,
                        "config",
                        Map.of("min.insync.replicas", 1L, "cleanup.policy", "compact,delete", "preallocate", true))),
                List.of(
                        Map.of("name", "a", "partitions", 9_998L, "config", Map.of("segment.bytes", "1048576")),
                        Map.of("name", "b", "partitions", 1L, "deleted", false),
                        Map.of("name", "c", "config", Map.of())));
    }

    private static List<List<Map<String, Object>>> users() {
        Map<String, Object> all = Map.of(
                "name", "null",
                "consumes", List.of("z-*", "*", "z-*", "__consumer_offsets"),
                "produces", List.of("owned-a"),
                "describes", List.of("1e3", "B", "a"),
                "groups", List.of("a*", "b \\ {{ .c }}=#", "c"),
                "transactionalIds", List.of("t-*"),
                "passwordSecret", "no");
        Map<String, Object> owner =
                Map.of("name", "e1", "owns", List.of("owned-*"), "secret", "1e3", "passwordSecret", "no");
        return List.of(
                List.of(all, owner),
                List.of(Map.of("name", "no", "consumes", List.of("a*"), "groups", List.of())),
                List.of(),
                List.of(all),
                List.of(Map.of("name", "admin", "fullAccess", true), with(owner, "fullAccess", false)),
                List.of(with(all, "fullAccess", true), owner),
                List.of(Map.of("name", "far", "owns", List.of("far"), "external", true, "namespace", "no")),
                List.of(Map.of("name", "far", "owns", List.of("far"), "external", true, "subject", "CN=a b,O=1e3")),
                List.of(with(all, "namespace", "1e3"), owner),
                List.of(with(owner, "namespace", "no"), Map.of("name", "a", "owns", List.of("a"), "namespace", "no")),
                List.of(with(
                        owner,
                        "quota",
                        Map.of(
                                "produceRate",
                                "1.5Mi",
                                "consumeRate",
                                20_000_000L,
                                "requestPercent",
                                50L,
                                "mutationRate",
                                3_000_000L))),
                List.of(owner, owner),
                List.of(Map.of("name", "idle", "produces", List.of())),
                List.of(Map.of("name", "greedy", "owns", List.of("*"))),
                List.of(Map.of("name", "reader", "consumes", List.of("a"), "secret", "a")),
                List.of(Map.of("name", "self", "produces", List.of("*"), "passwordSecret", "self-kafka-credentials")));
    }

    private static List<List<Map<String, Object>>> destinations() {
        List<Map<String, Object>> ports =
                List.of(Map.of("port", 1L, "protocol", "TCP"), Map.of("port", 65_535L, "protocol", "TCP"));
        List<List<Map<String, Object>>> all = new ArrayList<>(List.of(List.of(), List.of(Map.of("ports", ports))));
        peers().stream()
                .filter(peers -> !peers.isEmpty())
                .forEach(peers ->
                        all.add(List.of(Map.of("to", peers, "ports", ports), Map.of("ports", ports.subList(0, 1)))));
        return all;
    }

    private static List<List<Map<String, Object>>> peers() {
        Map<String, Object> labels = Map.of("matchLabels", Map.of("no", "null", "a/b", "", "y", "0644"));
        Map<String, Object> pods = Map.of("podSelector", Map.of("matchLabels", Map.of("role", "1e3")));
        return List.of(
                List.of(),
                List.of(Map.of("podSelector", Map.of())),
                List.of(Map.of("namespaceSelector", labels)),
                List.of(
                        Map.of("namespaceSelector", Map.of()),
                        Map.of("namespaceSelector", Map.of(), "podSelector", labels)),
                List.of(pods, Map.of("ipBlock", Map.of("cidr", "0.0.0.0/0"))),
                List.of(
                        Map.of("namespaceSelector", labels, "podSelector", labels),
                        Map.of("ipBlock", Map.of("cidr", "2001:db8::/32"))));
    }
}
