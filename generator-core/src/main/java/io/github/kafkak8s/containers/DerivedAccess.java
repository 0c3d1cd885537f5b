package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.security.TokenLogins;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.Map;
import java.util.Optional;

/** The addresses and credentials with which a companion connects to its cluster, derived from the layout. */
record DerivedAccess(
        String clusterName,
        String namespace,
        KafkaVersion version,
        String bootstrapServers,
        SecurityProtocol protocol,
        Optional<String> user,
        Map<String, String> tokenSettings,
        Optional<String> secret,
        boolean hasAcls,
        Optional<String> zooKeeper,
        boolean isZooKeeperEncrypted,
        Optional<Integer> metricsPort)
        implements ClusterAccess {

    static DerivedAccess of(Layout layout, Companion<?> companion) {
        KafkaCluster cluster = layout.cluster();
        Login login = Login.of(layout, companion);
        // A sidecar has no credentials, so it can use only a listener without a login.
        Listener listener = layout.clientListeners().stream()
                .filter(open -> companion.isSidecar() && open.protocol() == SecurityProtocol.PLAINTEXT)
                .filter(open -> !open.isOutside())
                .findFirst()
                .orElseGet(login::listener);
        return new DerivedAccess(
                cluster.name(),
                cluster.namespace().name(),
                cluster.version(),
                companion.isSidecar() ? "localhost:" + listener.port() : Names.bootstrapServers(layout, listener),
                listener.protocol(),
                login.isWithPassword() ? login.user() : Optional.empty(),
                login.oauthSecret()
                        .flatMap(secret -> listener.tokens())
                        .map(TokenLogins::withSecret)
                        .orElse(Map.of()),
                login.isNeeded() ? Optional.of(login.secret()) : Optional.empty(),
                layout.hasAcls(),
                layout.zooKeeperServers(),
                layout.isZooKeeperEncrypted(),
                cluster.metrics() instanceof Metrics.Exporter exporter
                        ? Optional.of(exporter.port())
                        : Optional.empty());
    }
}
