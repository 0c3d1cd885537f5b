package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.resources.NetworkPolicies;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Peers as entries of {@code from} in a NetworkPolicy and back. */
public final class Peers {
    private static final String CIDR = "^" + Grammar.IPV4 + "/([12]?[0-9]|3[0-2])$"
            + "|^[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f]{0,4}){2,7}/([1-9]?[0-9]|1[01][0-9]|12[0-8])$";
    private static final String LABELS = "matchLabels";

    private Peers() {}

    public static List<Map<String, Object>> trees(List<NetworkPeer> peers) {
        return Trees.maps(Yaml.tree(peers.stream().map(NetworkPolicies::peer).toList()));
    }

    public static NetworkPeer[] of(List<?> trees) {
        return Trees.maps(trees).stream().map(Peers::peer).toArray(NetworkPeer[]::new);
    }

    public static Map<String, Object> schema() {
        Map<String, Object> range = Schemas.pattern(CIDR, "a CIDR range such as 10.0.0.0/8");
        Map<String, Object> peer = Schemas.closed(Schemas.ordered(
                "ipBlock", Schemas.closed(Schemas.ordered("cidr", range, "except", Schemas.listOf(range)), "cidr"),
                "namespaceSelector", Schemas.reference("labelSelector"),
                "podSelector", Schemas.reference("labelSelector")));
        peer.put("minProperties", 1);
        peer.put("dependencies", Schemas.ordered("ipBlock", Schemas.ordered("maxProperties", 1)));
        return Schemas.listOf(peer);
    }

    public static List<List<Map<String, Object>>> probes() {
        return List.of(
                trees(List.of(
                        NetworkPeer.namespace("shop"),
                        NetworkPeer.cidr("10.1.0.0/16"),
                        NetworkPeer.cidr("2001:db8:1::/48"))),
                trees(List.of(
                        NetworkPeer.pods("role", "client"),
                        NetworkPeer.namespace("a").podLabel("b", "c"),
                        NetworkPeer.cidr("10.2.0.0/16"))),
                trees(List.of(NetworkPeer.namespace("none-but-pods"))),
                List.of());
    }

    private static NetworkPeer peer(Map<String, Object> tree) {
        return new NetworkPeer(
                tree.containsKey("ipBlock")
                        ? Optional.of((String) Trees.map(tree.get("ipBlock")).get("cidr"))
                        : Optional.empty(),
                tree.containsKey("namespaceSelector")
                        ? Optional.of(new TreeMap<>(Trees.textsAt(tree, "namespaceSelector", LABELS)))
                        : Optional.empty(),
                new TreeMap<>(Trees.textsAt(tree, "podSelector", LABELS)));
    }
}
