package io.github.kafkak8s.config;

import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.facts.Connections;
import io.github.kafkak8s.facts.Fact;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.TlsSecret;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code facts.properties}: what updates compare, so that they need not guess it from scripts. Pods do not read it, so a change of it restarts
 * none.
 */
public final class FactsFile {
    private FactsFile() {}

    public static String of(PodSet podSet) {
        Map<String, String> facts = new TreeMap<>(connections(podSet).facts());
        facts.put(Fact.FORMAT.key(), Integer.toString(RenderedFormat.CURRENT));
        if (podSet.isKafka()) {
            facts.put(Fact.NODE_IDS.key(), nodeIds(podSet.nodeIds()));
        }
        if (podSet.isWithKRaft()) {
            facts.put(Fact.CLUSTER_ID.key(), Names.clusterId(podSet.cluster()));
        }
        if (podSet.kind() == PodSet.Kind.BROKER) {
            // Helm can then find the running Service without the permission to list Services.
            facts.put("bootstrap-service", Names.bootstrapService(podSet.cluster()));
        }
        return PropertiesText.of(facts);
    }

    private static String nodeIds(NodeIds ids) {
        return ids.isInRow()
                ? Integer.toString(ids.first())
                : ids.each().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    private static Connections connections(PodSet podSet) {
        if (!podSet.isKafka()) {
            return Connections.ofServers(podSet.mountsCertificates());
        }
        Map<String, String> settings = new HashMap<>(ServerProperties.owned(podSet));
        settings.putAll(TlsConfig.of(podSet));
        return Connections.of(
                settings,
                podSet.layout().hasCertificates() ? TlsSecret.origin(podSet.cluster()) : "",
                podSet.layout().inheritedSecret().orElse(""));
    }
}
