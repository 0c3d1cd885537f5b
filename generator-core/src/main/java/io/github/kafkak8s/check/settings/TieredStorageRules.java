package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.cluster.ReplicationRules;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.TieredStorage;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.broker.BrokerConfig;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks tiered storage.
 *
 * @see <a href="https://kafka.apache.org/documentation/#tiered_storage">Kafka: Tiered Storage</a>
 */
public final class TieredStorageRules {
    /** The key for the number of bytes of a partition that brokers keep on their own disks. */
    public static final String LOCAL_BYTES = "log.local.retention.bytes";

    private static final String MANAGER = "remote.log.storage.manager.class.name";
    /** The value of a local retention that means "the same as the total retention". */
    private static final BigDecimal SAME = BigDecimal.valueOf(-2);

    private static final long WEEK = 604_800_000;
    private static final List<Map.Entry<String, Long>> UNITS = List.of(
            Map.entry("log.retention.ms", 1L),
            Map.entry("log.retention.minutes", 60_000L),
            Map.entry("log.retention.hours", 3_600_000L));

    private TieredStorageRules() {}

    public static void check(Layout layout, Problems problems) {
        copies(layout, problems);
        RemoteMetadataRules.check(layout, problems);
        BrokerKeys keys = BrokerKeys.of(layout.cluster().version());
        for (PodSet podSet : layout.allBrokers()) {
            Map<String, String> settings = EffectiveConfig.settings(podSet);
            if (TieredStorage.isOn(settings)) {
                Set<String> own = EffectiveConfig.ofGroup(podSet).settings().keySet();
                problems.addIf(
                        own.contains(RenderedKeys.TIERED_STORAGE) && !settings.containsKey(MANAGER),
                        podSet.settingPath(RenderedKeys.TIERED_STORAGE),
                        "requires " + MANAGER + ", the class that stores remote segments. Add that setting.");
                listener(problems, podSet, settings, own);
                local(problems, podSet, LOCAL_BYTES, "log.retention.bytes", bytes(keys, settings));
                local(problems, podSet, "log.local.retention.ms", "log.retention.ms", millis(keys, settings));
            }
        }
    }

    /** Kafka lists remote segments in a topic, whose replication factor must not exceed the number of brokers. */
    private static void copies(Layout layout, Problems problems) {
        BrokerConfig config = layout.cluster().brokers().config();
        Map<String, String> given = new HashMap<>(config.pluginSettings());
        given.putAll(config.settings());
        String key = given.getOrDefault(TieredStorage.PREFIX_KEY, TieredStorage.PREFIX) + TieredStorage.FACTOR;
        int copies = ReplicationRules.number(given, key);
        problems.addIf(
                TieredStorage.isOn(config.settings())
                        && TieredStorage.isStandard(config.settings())
                        && copies > layout.brokerCount(),
                "brokers.config" + (config.settings().containsKey(key) ? "" : ".plugin") + "[" + key + "]",
                copies + " exceeds the number of brokers, " + layout.brokerCount()
                        + ", so Kafka cannot create the topic that lists remote segments. Use at most "
                        + layout.brokerCount()
                        + ", or remove it.");
    }

    /** The names of the brokers' listeners, without the controller listeners. */
    public static List<String> listeners(PodSet brokers) {
        return brokers.endpoints().stream()
                .filter(endpoint -> !brokers.layout().control().contains(endpoint))
                .map(Endpoint::name)
                .toList();
    }

    /** Checks the listener for the metadata of remote segments. Kafka ignores the case of the listener's name. */
    private static void listener(Problems problems, PodSet podSet, Map<String, String> settings, Set<String> own) {
        String listener = settings.getOrDefault(TieredStorage.LISTENER, "");
        List<String> listeners = listeners(podSet);
        problems.addIf(
                own.contains(TieredStorage.LISTENER)
                        && listeners.stream().noneMatch(listener.strip()::equalsIgnoreCase),
                podSet.settingPath(TieredStorage.LISTENER),
                "\"" + listener
                        + "\" is not a broker listener, so the brokers would not start. Remove this setting, or use one of "
                        + String.join(", ", listeners) + ".");
        problems.addIf(
                own.contains(RenderedKeys.TIERED_STORAGE) && listener.isEmpty() && TieredStorage.isStandard(settings),
                podSet.settingPath(RenderedKeys.TIERED_STORAGE),
                "is not set for all brokers, so Kafka cannot find the topic that lists remote segments."
                        + " Set it in brokers.config.");
    }

    /** The total retention of a partition in bytes, local and remote; negative if there is no limit. */
    public static Optional<BigDecimal> bytes(BrokerKeys keys, Map<String, String> settings) {
        return keys.number(settings, "log.retention.bytes");
    }

    /** The total retention in milliseconds, local and remote; negative if there is no limit. */
    public static Optional<BigDecimal> millis(BrokerKeys keys, Map<String, String> settings) {
        // The first key that is set takes precedence.
        for (Map.Entry<String, Long> unit : UNITS) {
            if (settings.containsKey(unit.getKey())) {
                return keys.number(settings, unit.getKey())
                        .map(number -> number.multiply(BigDecimal.valueOf(unit.getValue())));
            }
        }
        return Optional.of(BigDecimal.valueOf(WEEK));
    }

    /** Whether the local retention exceeds the total retention. Brokers do not start with such settings, and Kafka rejects such a topic. */
    public static boolean isMore(BigDecimal kept, BigDecimal most) {
        return most.signum() >= 0 && kept.compareTo(SAME) != 0 && (kept.signum() < 0 || kept.compareTo(most) > 0);
    }

    private static void local(Problems problems, PodSet podSet, String key, String ofAll, Optional<BigDecimal> most) {
        Map<String, String> settings = EffectiveConfig.settings(podSet);
        Set<String> own = EffectiveConfig.ofGroup(podSet).settings().keySet();
        Optional<BigDecimal> kept = BrokerKeys.of(podSet.cluster().version()).number(settings, key);
        if (kept.isEmpty() || most.isEmpty()) {
            return;
        }
        problems.addIf(
                (own.contains(key) || own.contains(ofAll)) && isMore(kept.get(), most.get()),
                podSet.settingPath(own.contains(key) ? key : ofAll),
                "the local retention (" + key + "="
                        + kept.get().toPlainString()
                        + ") exceeds the total retention (" + ofAll + "="
                        + most.get().toPlainString()
                        + "), so the brokers would not start. Change one of the two.");
    }
}
