package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the pods can still connect after a change. Nothing is refused, because other policies of the namespace decide as well. */
final class EgressChanges {
    private EgressChanges() {}

    /**
     * A port of some servers.
     *
     * @param port empty for all ports
     * @param servers empty for all addresses
     */
    private record Target(String port, Optional<Peer> servers) {
        boolean contains(Target other) {
            return (port.isEmpty() || port.equals(other.port))
                    && servers.map(own -> other.servers.filter(own::admits).isPresent())
                            .orElse(true);
        }

        String where() {
            return servers.map(peer -> "servers " + peer).orElse("all addresses");
        }
    }

    static void check(RunningCluster before, RunningCluster after, Findings findings) {
        if (!before.name().equals(after.name()) || before.common(after).isEmpty()) {
            return;
        }
        boolean was = !policy(before, Names.OF_EGRESS).isEmpty();
        boolean is = !policy(after, Names.OF_EGRESS).isEmpty();
        if (was && is) {
            List<Target> ofAll = targets(after, Names.OF_EGRESS);
            lost("the pods", targets(before, Names.OF_EGRESS), ofAll, findings);
            lost(
                    "pods that call the API server",
                    targets(before, Names.OF_API_EGRESS),
                    Stream.concat(ofAll.stream(), targets(after, Names.OF_API_EGRESS).stream())
                            .toList(),
                    findings);
        } else if (is) {
            findings.note(
                    Effect.DYNAMIC,
                    "networking.egress: the pods can now connect only to each other, DNS and the listed destinations,"
                            + " unless another NetworkPolicy allows more."
                            + " Check that the destinations include the servers of your plugins and added containers.");
        } else if (was) {
            findings.first(
                    Effect.ONE_WAY,
                    "networking.egress: the NetworkPolicies no longer allow outgoing connections."
                            + " If the namespace denies egress, allow them with your own policy first, or the cluster stops.");
        }
    }

    private static void lost(String who, List<Target> before, List<Target> after, Findings findings) {
        before.stream()
                .filter(old -> after.stream().noneMatch(target -> target.contains(old)))
                .collect(Collectors.groupingBy(
                        Target::where, TreeMap::new, Collectors.mapping(Target::port, Collectors.toList())))
                .forEach((where, ports) -> findings.note(
                        Effect.DYNAMIC,
                        "networking.egress: " + who + " lose the rule for " + where
                                + (ports.contains("")
                                        ? ""
                                        : ports.stream().distinct().collect(Collectors.joining(", ", " on port ", "")))
                                + ". Check that the remaining rules include each server that these pods need."));
    }

    private static Part policy(RunningCluster cluster, String suffix) {
        return cluster.objects().find("NetworkPolicy", cluster.namespace(), cluster.name() + suffix);
    }

    private static List<Target> targets(RunningCluster cluster, String suffix) {
        return policy(cluster, suffix).at("spec", "egress").items().stream()
                .flatMap(rule -> ports(rule).stream()
                        .flatMap(port -> servers(rule, cluster).stream().map(servers -> new Target(port, servers))))
                .toList();
    }

    private static List<String> ports(Part rule) {
        List<Part> ports = rule.at("ports").items();
        return ports.isEmpty()
                ? List.of("")
                : ports.stream().map(port -> port.at("port").text()).toList();
    }

    private static List<Optional<Peer>> servers(Part rule, RunningCluster cluster) {
        List<Part> peers = rule.at("to").items();
        return peers.isEmpty()
                ? List.of(Optional.empty())
                : peers.stream()
                        .map(to -> Optional.of(Peer.of(to, cluster.namespace())))
                        .toList();
    }
}
