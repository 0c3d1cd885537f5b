package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.settings.AuthorizerRules;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.KeyComparison;
import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.check.settings.TieredStorageRules;
import io.github.kafkak8s.config.ControllerConfig;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.TieredStorage;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.config.versions.FeatureLevels;
import io.github.kafkak8s.facts.Fact;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.layout.Replication;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.yaml.FixedField;
import io.github.kafkak8s.yaml.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the templates of the frame know about broker settings. */
final class FrameSettings {
    private final KafkaCluster cluster;
    private final Layout layout;
    private final BrokerKeys keys;

    FrameSettings(Layout layout) {
        this.cluster = layout.cluster();
        this.layout = layout;
        this.keys = BrokerKeys.of(cluster.version());
    }

    void putTo(Map<String, Object> context) {
        String line = cluster.version().line();
        context.put("kafkaLine", line);
        // Brokers with ZooKeeper have no such features.
        context.put(
                "features",
                layout.isWithKRaft() && KafkaVersion.LINES.contains(line) ? FeatureLevels.upgrade(line) : "");
        context.put("placed", ServerProperties.PLACED);
        context.put("settingsOfPools", OmittedKeys.of(cluster));
        context.put("ofBrokers", ControllerConfig.OF_BROKERS);
        context.put("rebalancingFile", RenderedKeys.REBALANCING);
        context.put("moverKey", RenderedKeys.MOVER);
        context.put("factsFile", RenderedFormat.FILE);
        context.put("formatKey", Fact.FORMAT.key());
        context.put("fixedOfClaims", FixedField.ofClaimTemplates());
        context.put("comparedFacts", List.of(Fact.values()));
        context.put("pluginsOfBrokers", ControllerConfig.PLUGINS);
        context.put("tieredStorage", RenderedKeys.TIERED_STORAGE);
        context.put("remote", remoteStorage());
        plugins(context);
        context.put("remotePlaces", RenderedKeys.REMOTE_PLACES);
        Map<String, String> factors = Replication.FACTOR_OF_MINIMUM;
        List<String> derived = List.copyOf(ServerProperties.replication(cluster).keySet());
        context.put(
                "factors",
                derived.stream().filter(key -> !factors.containsKey(key)).toList());
        context.put(
                "minima",
                derived.stream()
                        .filter(factors::containsKey)
                        .map(key -> Map.of("key", key, "factor", factors.get(key)))
                        .toList());
        context.put(
                "comparisons",
                keys.comparisons(cluster).stream().map(this::comparison).toList());
        context.put("beaten", keys.beaten());
        context.put("cleanerBuffer", standard(BrokerKeys.CLEANER_BUFFER));
        context.put("cleanerIoBuffer", standard(BrokerKeys.CLEANER_IO_BUFFER));
        context.put("segmentBytes", standard("log.segment.bytes"));
        context.put("fractions", fractions());
        context.put("secretText", SecretPatterns.TEXT);
        context.put("authorizer", AuthorizerRules.suitable(layout));
        List<String> users = AuthorizerRules.own(layout);
        String admitted = users.stream()
                .map(user -> "(regexMatch \"(^|;) *" + user.replace(".", "[.]") + " *(;|$)\" $users)")
                .collect(Collectors.joining(" "));
        context.put("admitsPods", users.isEmpty() ? "true" : users.size() == 1 ? admitted : "(and " + admitted + ")");
        context.put("podUsers", String.join(";", users));
        context.put("whoPodsAre", AuthorizerRules.why(layout));
        context.put("wrongAuthorizer", AuthorizerRules.unsuitable(layout));
        context.put(
                "poolsWithSettings",
                layout.allBrokers().stream()
                        .filter(podSet -> podSet.pool().isPresent())
                        .map(FrameSettings::pool)
                        .toList());
    }

    /** What the manager of {@link TieredStorage} needs, as far as no value changes it. */
    private Map<String, Object> remoteStorage() {
        Set<String> given = cluster.brokers().config().pluginSettings().keySet();
        SortedMap<String, String> client = new TreeMap<>();
        if (!TieredStorage.isSecured(given, TieredStorage.PREFIX)) {
            TlsConfig.ofClient(layout)
                    .forEach((key, value) -> client.put(key, Json.line(PropertiesText.escape(value))));
        }
        return Map.of(
                "manager", TieredStorage.STANDARD_MANAGER,
                "listener", layout.replication().get(0).name(),
                "client", client,
                "listeners", TieredStorageRules.listeners(layout.brokers()),
                "security", TieredStorage.SECURITY,
                "minimum", TieredStorage.hasMinimum(cluster.version()),
                "given",
                        given.stream()
                                .filter(key -> key.startsWith(TieredStorage.PREFIX))
                                .toList());
    }

    /** Which pods must not load the plugins of brokers. */
    private void plugins(Map<String, Object> context) {
        context.put(
                "plugin",
                Map.of(
                        "keys", PluginRules.KEYS,
                        "classes", PluginRules.CLASS,
                        "ofKafka", PluginRules.OF_KAFKA,
                        "image", PluginRules.IMAGE,
                        "mounted", PluginRules.hasOtherPlugins(layout.brokers())));
        context.put(
                "withoutPlugins",
                PluginRules.withoutPlugins(layout).stream()
                        .map(podSet -> Map.of(
                                "name", PluginRules.name(podSet),
                                "settings", OmittedKeys.template(podSet),
                                "repository", repository(podSet)))
                        .toList());
    }

    /** The repository of the image, a value but for pools with an image of their own. */
    private static String repository(PodSet podSet) {
        if (podSet.group().pods().image().isEmpty()) {
            return "$.Values.image.repository";
        }
        return podSet.pool().isEmpty()
                ? "$.Values." + ChartValues.section(podSet.kind()) + "image.repository"
                : Json.line(podSet.image().parts().repository());
    }

    private Map<String, String> comparison(KeyComparison pair) {
        return Map.of(
                "lesser", pair.lesser(),
                "lesserDefault", standard(pair.lesser()),
                "bound", pair.strict() ? "less than" : "at most",
                "greater", pair.greater(),
                "greaterDefault", standard(pair.greater()),
                "from", pair.from().map(Object::toString).orElse(""));
    }

    /** As an expression of Helm. */
    private String standard(String key) {
        return ServerProperties.replication(cluster).containsKey(key)
                ? "(include \"" + ChartValues.prefix(cluster) + ".replicationFactor\" (list $root \"" + key + "\"))"
                : "\"" + keys.find(key).orElseThrow().standard() + "\"";
    }

    /** The greatest values of fractions that have one. */
    private SortedMap<String, String> fractions() {
        SortedMap<String, String> fractions = new TreeMap<>();
        SettableKeys.of(layout).forEach((key, setting) -> {
            if (setting.type().equals("DOUBLE")) {
                setting.range()
                        .ifPresent(range -> fractions.put(key, range.most().toString()));
            }
        });
        return fractions;
    }

    /** Its own settings; whatever is no number cannot be compared. */
    private static Map<String, Object> pool(PodSet pool) {
        SortedMap<String, String> own =
                new TreeMap<>(EffectiveConfig.ofGroup(pool).settings());
        own.replaceAll((key, value) -> value.matches("[+-]?[0-9]+|true|false") ? value : "$");
        return Map.of(
                "name",
                pool.pool().orElseThrow(),
                "settings",
                own,
                "heap",
                Heap.of(pool.group().pods()).toMebibytes(),
                "capacity",
                DataVolume.leastCapacity(pool).map(Size::toString).orElse(""));
    }
}
