package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.check.Check;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Positions of a chart's switches, each with the few values that it cannot do without. */
final class SwitchPositions {
    /** The ways to turn on each switch. Those of one switch exclude each other. */
    private static final List<List<Map<String, Object>>> WAYS = List.of(
            List.of(Map.of("controller.enabled", true, "replicaCount", 4L), Map.of("voters", 3L, "replicaCount", 6L)),
            List.of(
                    Map.of("tls.enabled", true, "tls.issuer", "ca", "users", users()),
                    Map.of("tls.enabled", true, "tls.generated", true),
                    Map.of("tls.enabled", true, "tls.existingSecret", "own", "tls.subject", "CN=own"),
                    protocol(
                            "SASL_PLAINTEXT",
                            "plainUsers.names",
                            List.of("old-shop"),
                            "plainUsers.existingSecret",
                            "plain"),
                    protocol("PLAINTEXT", "superUsers", List.of("ops"), "rebalancing", "1Mi"),
                    protocol("SSL", "superUsers", List.of("CN=ops"), "service.name", "events")),
            List.of(
                    Map.of("externalAccess.enabled", true, "externalAccess.domain", "kafka.example.org"),
                    Map.of(
                            "externalAccess.enabled",
                            true,
                            "externalAccess.domain",
                            "example.org",
                            "externalAccess.brokerHost",
                            "k{id}"),
                    external("NodePort", "host", "192.0.2.1"),
                    external("Addresses", "addresses", List.of("a.example.org:1", "192.0.2.2:2", "[2001:db8::3]:3")),
                    outsideUser("SSL", external("NodePort", "host", "2001:db8::1")),
                    outsideUser(
                            "SASL_PLAINTEXT",
                            Map.of("externalAccess.enabled", true, "externalAccess.domain", "example.org"))),
            List.of(
                    Map.of(
                            "metrics.enabled",
                            true,
                            "metrics.podMonitor.enabled",
                            true,
                            "metrics.prometheusRule.enabled",
                            true,
                            "metrics.dashboard.enabled",
                            true),
                    Map.of("metrics.enabled", true, "metrics.existingConfigMap", "rules")),
            List.of(Map.of("companions.kafkaExporter.enabled", true)),
            List.of(Map.of("companions.kafbatUi.enabled", true, "companions.kafbatUi.loginSecret", "ui")),
            List.of(Map.of("rack.enabled", true, "strictSpread", true)),
            List.of(
                    FreshExtras.together(""),
                    together(List.of(Map.of("controller.enabled", true), FreshExtras.together("controller.")))),
            List.of(Map.of("storage.persistent", false)),
            List.of(Map.of("openshift", true)));

    private SwitchPositions() {}

    private static List<Map<String, Object>> users() {
        return List.of(Map.of("name", "shop", "produces", List.of("orders-*")));
    }

    private static Map<String, Object> protocol(String word, String key, Object setting, String other, Object second) {
        return Map.of(
                "tls.enabled",
                true,
                "tls.generated",
                true,
                "users",
                users(),
                "listeners.client.protocol",
                word,
                key,
                setting,
                other,
                second);
    }

    private static Map<String, Object> outsideUser(String protocol, Map<String, Object> access) {
        return together(List.of(
                access,
                Map.of(
                        "tls.enabled",
                        true,
                        "tls.generated",
                        true,
                        "externalAccess.protocol",
                        protocol,
                        "users",
                        List.of(Map.of("name", "far", "fullAccess", true, "external", true)))));
    }

    private static Map<String, Object> external(String type, String key, Object address) {
        return Map.of("externalAccess.enabled", true, "externalAccess.type", type, "externalAccess." + key, address);
    }

    /** The descriptions that offer switches. */
    static List<String> bases() {
        return ChartBases.all().keySet().stream()
                .filter(name -> !ChartBases.all().get(name).chartSwitches().isEmpty())
                .toList();
    }

    /** Each way of each switch alone; none for a chart without switches. */
    static List<Map<String, Object>> single(Combination chart) {
        return ways(chart).stream().flatMap(List::stream).toList();
    }

    /** All off, each way alone, the ways of two switches, and all on in three ways. Only a thorough run has all single ways and pairs. */
    static List<Map<String, Object>> of(Combination chart) {
        List<List<Map<String, Object>>> ways = ways(chart);
        List<Map<String, Object>> positions = new ArrayList<>(List.of(Map.of()));
        List<Map<String, Object>> few = new ArrayList<>(single(chart));
        for (int first = 0; first < ways.size(); first++) {
            for (Map<String, Object> one : ways.get(first)) {
                ways.subList(first + 1, ways.size()).stream()
                        .flatMap(List::stream)
                        .forEach(other -> few.add(together(List.of(one, other))));
            }
        }
        // Companions need a password, so the chart refuses them next to client certificates.
        few.removeIf(position -> "SSL".equals(position.get("listeners.client.protocol"))
                && position.keySet().stream().anyMatch(key -> key.startsWith("companions.")));
        positions.addAll(Thorough.some(few));
        positions.addAll(allOn(chart));
        return positions;
    }

    /** All switches on, in three ways. */
    static List<Map<String, Object>> allOn(Combination chart) {
        return Stream.of(0, 1, 2)
                .map(turn -> together(ways(chart).stream()
                        .map(some -> some.get(turn % some.size()))
                        .toList()))
                .toList();
    }

    /** How many ways there are if a chart offers all switches. */
    static int allWays() {
        return WAYS.stream().mapToInt(List::size).sum();
    }

    private static List<List<Map<String, Object>>> ways(Combination chart) {
        return WAYS.stream()
                .filter(ways -> !chart.base().chartSwitches().isEmpty())
                .map(ways -> ways.stream().filter(way -> isOffered(chart, way)).toList())
                .filter(ways -> !ways.isEmpty())
                .toList();
    }

    private static boolean isOffered(Combination chart, Map<String, Object> way) {
        return ChartValues.paths(chart.values()).containsAll(way.keySet());
    }

    private static Map<String, Object> together(List<Map<String, Object>> ways) {
        Map<String, Object> all = new TreeMap<>();
        ways.forEach(all::putAll);
        if (all.get("externalAccess.addresses") instanceof List<?> addresses) {
            all.replace("replicaCount", (long) addresses.size());
        }
        return all;
    }

    static Combination set(Combination defaults, Map<String, Object> position) {
        Combination set = defaults;
        for (Map.Entry<String, Object> setting : position.entrySet()) {
            set = set.with(setting.getKey(), setting.getValue());
        }
        return set;
    }

    /**
     * The same position with random settings of half of the other values. So many draws are seldom valid together, so a setting that
     * the description refuses is dropped, except in one of five combinations.
     */
    static Combination tuned(Combination plain, Random random) {
        List<ChartValue> values = new ArrayList<>(plain.values());
        values.removeIf(value -> value.lens().isSwitch());
        Collections.shuffle(values, random);
        boolean mayBeInvalid = random.nextInt(5) == 0;
        Combination tuned = plain.namespace(ParityTest.NAMES.get(random.nextInt(ParityTest.NAMES.size())));
        Combination renamed = tuned.release(ParityTest.NAMES.get(random.nextInt(ParityTest.NAMES.size())));
        if (isValid(renamed)) {
            tuned = renamed;
        } else if (mayBeInvalid) {
            return renamed;
        }
        for (ChartValue value : values.subList(0, values.size() / 2)) {
            Combination next =
                    tuned.with(value, FreshSettings.draw(value, random)).withoutIdle();
            if (next.equals(tuned) || isValid(next)) {
                tuned = next;
            } else if (mayBeInvalid) {
                return next;
            }
        }
        return tuned;
    }

    static boolean isValid(Combination combination) {
        return Check.problems(combination.cluster()).isEmpty();
    }
}
