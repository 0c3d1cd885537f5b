package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The broker keys that a user may set, for code that checks settings outside this package. */
public final class SettableKeys {
    /** A key that only ZooKeeper-based controllers read, although its name does not mention ZooKeeper. */
    public static final String OF_ZOOKEEPER = "leader.imbalance.per.broker.percentage";

    private static final int WORDS = 40;

    private SettableKeys() {}

    /** Every settable key of a cluster, except keys that the generator owns or that have no effect. */
    public static SortedMap<String, BrokerKey> of(Layout layout) {
        SortedMap<String, BrokerKey> settable = new TreeMap<>();
        for (BrokerKey key : BrokerKeys.of(layout.cluster().version()).all()) {
            if (!ServerProperties.OWNED.contains(key.name()) && !SecurityKeys.isRefused(layout, key.name())) {
                settable.put(key.name(), key);
            }
        }
        return Collections.unmodifiableSortedMap(settable);
    }

    /** Every topic key that a user may set. */
    public static SortedMap<String, BrokerKey> ofTopics(KafkaVersion version) {
        SortedMap<String, BrokerKey> settable = new TreeMap<>();
        TopicKeys.all().forEach(name -> TopicKeys.find(name, version).ifPresent(key -> settable.put(name, key)));
        return Collections.unmodifiableSortedMap(settable);
    }

    /**
     * Regular expressions for variables that begin like a broker key, such as {@code KAFKA_LOG_RETENTION_HOURS}. The entrypoints of images
     * turn such variables into settings. There are several expressions, because YAML parsers reject a very long key.
     */
    public static List<String> variables(KafkaVersion version) {
        List<String> beginnings = BrokerKeys.of(version).all().stream()
                .map(key -> List.of(key.name().toUpperCase(Locale.ROOT).split("\\.", -1)))
                .map(words -> String.join("_", words.subList(0, Math.min(2, words.size()))))
                .distinct()
                .sorted()
                .toList();
        List<String> patterns = new ArrayList<>();
        for (int i = 0; i < beginnings.size(); i += WORDS) {
            List<String> some = beginnings.subList(i, Math.min(i + WORDS, beginnings.size()));
            patterns.add("^KAFKA_(" + String.join("|", some) + ")(_|$)");
        }
        return patterns;
    }

    /** Regular expressions for the keys outside the ConfigDef that a cluster's brokers or their plugins read. */
    public static List<String> patterns(Layout layout) {
        return Stream.concat(
                        BrokerKeys.PREFIXES.stream(),
                        layout.endpoints().stream().map(Endpoint::prefix).sorted())
                .map(prefix -> "^" + prefix.replace(".", "\\.") + (prefix.endsWith(".") ? "[A-Za-z0-9._-]*$" : "$"))
                .toList();
    }

    /** Whether {@code set} accepts the key in this cluster. */
    public static boolean isSettable(Layout layout, String key) {
        boolean isKnown = BrokerKeys.of(layout.cluster().version()).find(key).isPresent() || BrokerKeys.isPrefixed(key);
        return isKnown
                && !ServerProperties.OWNED.contains(key)
                && !SecurityKeys.isRefused(layout, key)
                && (!BrokerKeys.isOfListener(key) || BrokerKeys.isOfOneOf(layout.endpoints(), key))
                && (!isWithZooKeeper(key) || layout.isWithZooKeeper());
    }

    /** Whether the key has an effect only with ZooKeeper. */
    public static boolean isWithZooKeeper(String key) {
        return key.equals(OF_ZOOKEEPER) || (key.startsWith("zookeeper.") && ServerProperties.PLACED.contains(key));
    }

    /**
     * The broker key for a variable: {@code num.partitions} for {@code KAFKA_NUM_PARTITIONS}, and for Bitnami's {@code
     * KAFKA_CFG_NUM_PARTITIONS}.
     */
    public static String ofVariable(String name) {
        return name.replaceFirst("^KAFKA_(CFG_)?", "").toLowerCase(Locale.ROOT).replace('_', '.');
    }
}
