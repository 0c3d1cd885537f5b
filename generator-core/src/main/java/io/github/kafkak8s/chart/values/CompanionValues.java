package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.trees.Peers;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.Companion;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Companions: each can be left out, and can have another image. */
public final class CompanionValues {
    private static final Pattern DASH = Pattern.compile("-(.)");

    private CompanionValues() {}

    /** Whether each companion is there, and its image. */
    static void addTo(Rows all, KafkaCluster cluster) {
        for (Companion<?> companion : cluster.companions()) {
            String name = companion.name();
            Rows rows = all.in(section(companion) + ".");
            rows.at("enabled", name)
                    .doc("Whether to run " + name + ".")
                    .enabled(before -> before.companions(before.companions().stream()
                            .filter(other -> !other.name().equals(name))
                            .toList()));
            if (Port.of(CompanionPods.sidecar(Layout.of(cluster), companion)).stream()
                    .anyMatch(port -> !port.isMetrics())) {
                rows.at("peers", "peers of " + name)
                        .doc("Clients that may connect to " + name
                                + ". Each entry is a namespaceSelector, podSelector or"
                                + " ipBlock, as in a NetworkPolicy. An empty list allows only kubectl port-forward.")
                        .schema(Peers.schema())
                        .probes(Peers.probes().toArray())
                        .trees(
                                Peers.trees(companion.settings().peers()),
                                (before, peers) -> changed(before, name, same -> same.peers(Peers.of(peers))));
            }
            ImageValues.addTo(all, cluster, section(companion) + ".image");
        }
    }

    /** The values that decide about companions with a user: where they can all be left out, so can what makes users. */
    public static List<String> withUser(Layout layout) {
        return layout.cluster().companions().stream()
                .filter(companion -> Login.of(layout, companion).isNeeded())
                .map(companion -> "$.Values." + section(companion) + ".enabled")
                .toList();
    }

    /** Where the values of a companion are. */
    public static String section(Companion<?> companion) {
        return "companions."
                + DASH.matcher(companion.name())
                        .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }

    /** The cluster where the companion with this name is another one. */
    static KafkaCluster changed(KafkaCluster cluster, String name, UnaryOperator<Companion<?>> change) {
        return cluster.companions(same -> same.name().equals(name) ? change.apply(same) : same);
    }
}
