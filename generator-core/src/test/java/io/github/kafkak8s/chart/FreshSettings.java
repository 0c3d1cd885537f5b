package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Settings to compare with, made without a look at those that the chart was discovered by. The schema allows each.
 */
final class FreshSettings {
    private static final int FEW = 3;
    private static final List<Object> CPUS =
            List.of("1", "250m", "1000m", 3L, "1999m", 100L, 0.5, "2.25", 0.001, "0.05");
    private static final List<Object> MEMORIES = List.of(
            "256Mi",
            "255Mi",
            "100Mi",
            "511Mi",
            "447Mi",
            "1025Mi",
            "2048Mi",
            "1048577Ki",
            "3000M",
            "5G",
            "12Gi",
            "12289Mi",
            "100Gi",
            "1Ti",
            "3000000k",
            "1.5Gi",
            "2.7G",
            ".75Gi",
            "700000001",
            6_442_450_944L);
    private static final List<Object> HEAPS = List.of(
            "", "64Mi", "512Mi", "333M", "1G", "1048576Ki", "1500Mi", "100000k", "5Gi", "1.3Gi", 1_073_741_824L);
    private static final List<String> SIZES =
            List.of("1Gi", "1024Mi", "5G", "999M", "12Ti", "1T", "33Ki", "1000000Mi", "1.5Ti");
    private static final List<String> DIGESTS =
            List.of("sha256:" + "0".repeat(64), "sha256:" + "e1".repeat(32), "sha256:" + "0123456789abcdef".repeat(4));
    private static final List<String> NAMES =
            List.of("no", "null", "x1", "on.example", "1", "e1", "a".repeat(63), "true.false-0");
    /** An address is none. */
    private static final List<Object> HOSTS = List.of("no", "null", "x1", "on.example", "1.e1", "a".repeat(63));

    private FreshSettings() {}

    /** At least three settings of a value; both of a flag. */
    static List<Object> of(ChartValue value) {
        List<Object> settings = new ArrayList<>();
        switch (value.lens().type()) {
            case FLAG -> settings.addAll(List.of(true, false));
            case CHOICE -> settings.addAll((List<?>) value.schema().get("enum"));
            case INTEGER ->
                List.of(0L, 1L, 2L, 3L, 4L, 12L, 100L, 999L, 30_001L, 30_700L, 32_767L, 86_400L, 604_800L).stream()
                        .filter(number -> number >= (Long) value.schema().get("minimum")
                                && number <= (Long) value.schema().get("maximum"))
                        .forEach(settings::add);
            default -> settings.addAll(ofKey(value));
        }
        return settings;
    }

    /**
     * All settings of a flag and of a choice, and a few of any other value.
     *
     * @param turn where to start, so that all are used in turn
     */
    static List<Object> some(ChartValue value, int turn) {
        List<Object> settings = of(value);
        if (value.lens().type() != Type.FLAG && value.lens().type() != Type.CHOICE) {
            Collections.rotate(settings, -turn * FEW);
            return settings.subList(0, Math.min(FEW, settings.size()));
        }
        return settings;
    }

    private static List<?> ofKey(ChartValue value) {
        return switch (value.key()) {
            case "cpu" -> value.lens().type() == Type.OPTIONAL ? withEmpty(CPUS) : CPUS;
            case "memory" -> MEMORIES;
            case "heap" -> HEAPS;
            case "ephemeral-storage" -> List.of("", "2Gi", "300Mi", "5G", "1Mi", "20Ti", "3000000000");
            case "clusterId" -> List.of("", "null", "1e3", "MkU3OEVBNTcwNTJENDM2Qk", "_-0");
            case "name" -> List.of("", "no", "null", "e1", "kafka");
            case "names" -> List.of(List.of("a-b", "a.b", "a_b", "A"), List.of(), List.of("no", "1e3"));
            case "loginSecret" -> NAMES;
            case "jvmOptions", "extraVolumes", "extraVolumeMounts", "initContainers", "sidecars" ->
                FreshExtras.of(value.key());
            case "size" -> SIZES;
            case "finalizedVersion" -> List.of("", "3.9.0", "3.9.2", "");
            case "rebalancing" -> List.of("", "1Mi", "50Mi", "0.5G", "100000000", "");
            case "existingSecret",
                    "existingConfigMap",
                    "attributesClassName",
                    "className",
                    "storageClass",
                    "defaultStorageClass",
                    "priorityClassName" -> withEmpty(NAMES);
            case "clusterDomain", "issuer", "secret" -> NAMES;
            case "subject" -> List.of("CN=kafka", "CN=a b,O=1e3", "OU=no,CN=null");
            case "addresses" ->
                List.of(
                        List.of("no:1", "10.0.0.7:65535", "[::1]:9094"),
                        List.of("localhost:1", "localhost:2", "x1.example:1"),
                        List.of("0.0.0.0:1", "a:65536", "b:1"),
                        List.of("one.example:9094"));
            case "domain" -> HOSTS;
            case "brokerHost" -> List.of("", "{id}", "kafka-{id}", "1e{id}-x");
            case "bootstrapHost" -> List.of("", "null", "kafka-0", "1e3");
            case "brokerAnnotations" ->
                List.of(
                        List.of(),
                        List.of(Map.of("ip", "no"), Map.of("ip", "1e3"), Map.of("ip", "{{ \n")),
                        List.of(Map.of("ip", "a"), Map.of("other", "b"), Map.of("ip", "c")),
                        List.of(Map.of("ip", "a"), Map.of("ip", "b")));
            case "ipFamilyPolicy" -> List.of("", "SingleStack", "PreferDualStack", "RequireDualStack");
            case "ipFamilies" -> List.of(List.of(), List.of("IPv6"), List.of("IPv4", "IPv6"));
            case "loadBalancerClass" -> List.of("", "null", "1e3", "service.k8s.aws/nlb");
            case "bootstrapAnnotations" ->
                List.of(Map.of(), Map.of("a.b/first", "no"), Map.of("first", "1e3", "y", ""));
            case "host" ->
                Stream.concat(
                                HOSTS.stream(),
                                Stream.of(
                                        "10.0.0.7",
                                        "::1",
                                        "2001:DB8:0:0:0:0:0:7",
                                        value.lens().standard()))
                        .toList();
            case "superUsers" ->
                List.of(List.of(), List.of("CN=ops"), List.of("no", "CN=a b,O=1e3"), List.of("null", "0644", "x@y.z"));
            case "registry" ->
                List.of(
                        "",
                        "localhost",
                        "harbor:1",
                        "quay.io/a_b/c",
                        "10.0.0.1:65535",
                        "No.Example-1.org",
                        "[::1]",
                        "localhost/x");
            case "repository" ->
                List.of(
                        "k",
                        "a/b_c/d--e.f",
                        "null",
                        "quay.io/team/kafka",
                        "1e3",
                        "localhost/k",
                        "12",
                        "0x1f/0",
                        "Host:1/k");
            case "tag" -> List.of("30", "0", "1e3", "null", "3.10", "_A-b.c", "x".repeat(128), "12-latest");
            case "digest" -> value.lens().type() == Type.OPTIONAL ? withEmpty(DIGESTS) : DIGESTS;
            case "imageRegistry" -> List.of("", "localhost", "harbor:1/proxy/a_b", "quay.io");
            case "imagePullSecrets" ->
                List.of(List.of(), List.of(Map.of("name", "a")), List.of("no", Map.of("name", "null")), List.of("1e3"));
            case "envFromSecrets" ->
                List.of(List.of(), List.of("a"), List.of("no", "null", "1e3"), List.of("z.y", "b", "0"), NAMES);
            default -> FreshCollections.of(value);
        };
    }

    /** Any setting: one of {@link #of}, or another number, or a mixture of several collections. */
    static Object draw(ChartValue value, Random random) {
        List<Object> settings = of(value);
        Object one = settings.get(random.nextInt(settings.size()));
        return switch (value.lens().type()) {
            case INTEGER -> {
                // More leave nobody, and are refused by both.
                if (value.key().equals("leavingBrokers")) {
                    yield random.nextInt(4) == 0 ? 1L : 0L;
                }
                // Most other numbers are even, or exceed the number of brokers.
                if (value.key().equals("voters")) {
                    yield List.of(0L, 0L, 1L, 3L, 3L, 5L).get(random.nextInt(6));
                }
                long least = (Long) value.schema().get("minimum");
                long most = (Long) value.schema().get("maximum");
                yield Math.max(least, Math.round(Math.pow((double) most, random.nextDouble())));
            }
            case MAP -> value.key().equals("config") ? one : mixture(settings, random);
            case LIST -> someOf(settings, random);
            default -> random.nextBoolean() ? drawn(value, one, random) : one;
        };
    }

    private static Object drawn(ChartValue value, Object otherwise, Random random) {
        return switch (value.key()) {
            case "cpu" ->
                value.lens().type() == Type.OPTIONAL
                        ? Long.valueOf(2 + random.nextInt(100))
                        : 1 + random.nextInt(2000) + "m";
            case "memory" -> 4000 + random.nextInt(40_000) + "Mi";
            case "heap" -> 64 + random.nextInt(2000) + "Mi";
            case "size" -> 1 + random.nextInt(1_000_000) + "M";
            default -> otherwise;
        };
    }

    private static Map<String, Object> mixture(List<Object> maps, Random random) {
        Map<String, Object> mixture = new LinkedHashMap<>();
        for (Object map : maps) {
            ((Map<?, ?>) map).forEach((key, text) -> {
                if (random.nextInt(3) == 0) {
                    mixture.put((String) key, text);
                }
            });
        }
        return mixture;
    }

    private static List<Object> someOf(List<Object> lists, Random random) {
        List<Object> all = new ArrayList<>();
        lists.forEach(list -> all.addAll((List<?>) list));
        List<Object> some = new ArrayList<>(all.stream().distinct().toList());
        Collections.shuffle(some, random);
        return List.copyOf(some.subList(0, random.nextInt(some.size() + 1)));
    }

    private static List<Object> withEmpty(List<?> texts) {
        List<Object> all = new ArrayList<>(texts);
        all.add("");
        return all;
    }
}
