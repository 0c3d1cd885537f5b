package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.BrokerPool;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Broker settings to try: all keys that have a place of their own or in a pool, and the factors without the minima, which follow. */
public final class ConfigProbes {
    private static final List<String> INHERITED = List.of("rsm.config.probe", "rsm.config.second.probe");

    private ConfigProbes() {}

    /** The settings to try for a description. */
    public static List<Map<String, String>> of(KafkaCluster cluster) {
        Map<String, String> all = new TreeMap<>();
        int number = 11;
        for (String key : ServerProperties.PLACED) {
            if (!key.equals(EffectiveConfig.LOG_DIRS)) {
                all.put(key, Integer.toString(number++));
            }
        }
        Map<String, String> factors = new TreeMap<>(all);
        factors.keySet().removeIf(key -> !key.endsWith(".factor"));
        all.putAll(Map.of("compression.type", "zstd", "num.io.threads", "24"));
        List<Map<String, String>> ofPools = new ArrayList<>();
        for (BrokerPool pool : cluster.brokerPools()) {
            Map<String, String> ofPool = new TreeMap<>();
            for (String key : pool.brokers().config().settings().keySet()) {
                ofPool.put(key, Integer.toString(number++));
            }
            // The value config cannot set the directories.
            ofPool.remove(EffectiveConfig.LOG_DIRS);
            ofPools.add(ofPool);
            all.putAll(ofPool);
        }
        if (!ofPools.isEmpty() || Layout.of(cluster).controllers().isPresent()) {
            // Pools and controllers must have settings of the brokers, too.
            ofPools.add(Map.of(INHERITED.get(0), Integer.toString(number++)));
            for (String key : INHERITED) {
                all.put(key, Integer.toString(number++));
            }
        }
        List<Map<String, String>> probes = new ArrayList<>(
                List.of(all, factors, Map.of("compression.type", "zstd"), Map.of("default.replication.factor", "1")));
        probes.addAll(ofPools);
        probes.add(Map.of());
        return probes;
    }
}
