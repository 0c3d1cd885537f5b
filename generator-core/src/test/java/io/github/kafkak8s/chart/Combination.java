package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Lens;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Settings of several values at once: what a description makes of them, and the file that tells Helm.
 *
 * @param base the description
 * @param values all values of its chart, in the order of values.yaml
 * @param release name of the release
 * @param namespace of the release
 * @param settings those that differ from the defaults, by path
 */
record Combination(
        KafkaCluster base, List<ChartValue> values, String release, String namespace, Map<String, Object> settings) {
    /** The values that belong to one type of access from outside. */
    private static final Map<String, Object> TYPES = Map.ofEntries(
            Map.entry("externalAccess.domain", "LoadBalancer"),
            Map.entry("externalAccess.annotations", "LoadBalancer"),
            Map.entry("externalAccess.bootstrapAnnotations", "LoadBalancer"),
            Map.entry("externalAccess.brokerAnnotations", "LoadBalancer"),
            Map.entry("externalAccess.brokerHost", "LoadBalancer"),
            Map.entry("externalAccess.bootstrapHost", "LoadBalancer"),
            Map.entry("externalAccess.labels", "LoadBalancer"),
            Map.entry("externalAccess.loadBalancerClass", "LoadBalancer"),
            Map.entry("externalAccess.externalTrafficPolicy", "LoadBalancer"),
            Map.entry("externalAccess.allocateLoadBalancerNodePorts", "LoadBalancer"),
            Map.entry("externalAccess.host", "NodePort"),
            Map.entry("externalAccess.firstNodePort", "NodePort"),
            Map.entry("externalAccess.addresses", "Addresses"));

    static Combination defaults(KafkaCluster base) {
        return new Combination(
                base, OfferedValues.of(base), base.name(), base.namespace().name(), Map.of());
    }

    Combination with(ChartValue value, Object setting) {
        Map<String, Object> changed = new TreeMap<>(settings);
        if (setting.equals(value.lens().standard())) {
            changed.remove(value.path());
        } else {
            changed.put(value.path(), setting);
        }
        return new Combination(base, values, release, namespace, changed);
    }

    Combination release(String name) {
        return new Combination(base, values, name, namespace, settings);
    }

    Combination namespace(String name) {
        return new Combination(base, values, release, name, settings);
    }

    /** The values that are set although the value that they need is off. The chart refuses them, and no description has them. */
    List<String> idle() {
        return values.stream()
                .filter(value -> settings.containsKey(value.path()) && !isAvailable(value))
                .map(ChartValue::path)
                .toList();
    }

    private boolean isAvailable(ChartValue value) {
        Object type = settings.getOrDefault("externalAccess.type", "LoadBalancer");
        if (settings.containsKey("externalAccess.enabled")
                && !TYPES.getOrDefault(value.path(), type).equals(type)) {
            return false;
        }
        if (value.path().equals("voters") && settings.containsKey("controller.enabled")) {
            return Lens.isOff(settings.get("voters"));
        }
        Object client = settings.getOrDefault("listeners.client.protocol", "");
        boolean hasPasswords = !Set.of("SSL", "PLAINTEXT").contains(client)
                || (settings.containsKey("externalAccess.enabled")
                        && !"SSL".equals(settings.get("externalAccess.protocol")));
        boolean conflicts = switch (value.path()) {
            case "listeners.client.protocol" -> !settings.containsKey("tls.enabled") && !client.equals("PLAINTEXT");
            case "companions.kafkaExporter.enabled", "companions.kafbatUi.enabled" -> client.equals("SSL");
            case "plainUsers.names" -> !hasPasswords;
            default -> value.path().startsWith("podSecurityContext.") && settings.containsKey("openshift");
        };
        return !conflicts
                && value.needs()
                        .map(path -> settings.containsKey(path) && isAvailable(value(path)))
                        .orElse(true);
    }

    Combination withoutIdle() {
        Map<String, Object> others = new TreeMap<>(settings);
        idle().forEach(others::remove);
        return new Combination(base, values, release, namespace, others);
    }

    Combination with(String path, Object setting) {
        return with(value(path), setting);
    }

    private ChartValue value(String path) {
        return values.stream()
                .filter(value -> value.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    /** The description under these settings. */
    KafkaCluster cluster() {
        KafkaCluster changed = release.equals(base.name()) ? base : base.name(release);
        if (!namespace.equals(base.namespace().name())) {
            changed = changed.namespace(Namespace.existing(namespace));
        }
        for (ChartValue value : values) {
            if (settings.containsKey(value.path())) {
                changed = value.lens().set().apply(changed, settings.get(value.path()));
            }
        }
        // The switches have done their work.
        return changed.chartSwitches(new ChartSwitch[0]);
    }

    /** As a values file; Helm merges maps with their defaults, so entries that are to go are null. */
    String valuesFile() {
        Map<String, Object> tree = new TreeMap<>();
        if (Boolean.TRUE.equals(settings.get("externalAccess.enabled"))) {
            // No option of the description: it always accepts the open listener of this switch.
            put(tree, "externalAccess.acceptOpen", true);
        }
        if (settings.containsKey("listeners.client.protocol")) {
            put(tree, "listeners.client.acceptOpen", true);
        }
        for (ChartValue value : values) {
            if (settings.containsKey(value.path())) {
                put(tree, value.path(), complete(value.lens(), settings.get(value.path())));
            }
        }
        return Yaml.write(tree);
    }

    private static Object complete(Lens<KafkaCluster> lens, Object setting) {
        if (lens.type() != Type.MAP) {
            return setting;
        }
        Map<String, Object> entries = new TreeMap<>();
        ((Map<?, ?>) lens.standard()).keySet().forEach(key -> entries.put((String) key, null));
        ((Map<?, ?>) setting).forEach((key, text) -> entries.put((String) key, text));
        return entries;
    }

    /** The trees of {@link #valuesFile} hold maps of its own only. */
    @SuppressWarnings("unchecked")
    static void put(Map<String, Object> tree, String path, Object setting) {
        int dot = path.indexOf('.');
        if (dot < 0) {
            tree.put(path, setting);
        } else {
            Object section = tree.computeIfAbsent(path.substring(0, dot), key -> new TreeMap<String, Object>());
            put((Map<String, Object>) section, path.substring(dot + 1), setting);
        }
    }

    @Override
    public String toString() {
        return "release " + release + ", namespace " + namespace + ", " + settings;
    }
}
