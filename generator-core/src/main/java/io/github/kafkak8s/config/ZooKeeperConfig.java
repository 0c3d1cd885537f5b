package io.github.kafkak8s.config;

import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.text.TextFile;
import java.util.List;

/** {@code zoo.cfg}, the same for every server of the ensemble. */
public final class ZooKeeperConfig {
    private ZooKeeperConfig() {}

    public static String of(PodSet ensemble) {
        StringBuilder servers = new StringBuilder();
        List<String> hosts = ensemble.hosts();
        for (int ordinal = 0; ordinal < hosts.size(); ordinal++) {
            servers.append("server." + (ordinal + 1) + "=" + hosts.get(ordinal) + ":" + Port.ZOOKEEPER_SERVER.number()
                    + ":" + Port.ZOOKEEPER_ELECTION.number() + "\n");
        }
        return TextFile.of(ZooKeeperConfig.class, "zoo.cfg")
                .with("CLIENT_PORT", Port.ZOOKEEPER_CLIENT.number())
                .when("TLS", ensemble.mountsCertificates())
                .with("TLS_PORT", Port.ZOOKEEPER_CLIENT_TLS.number())
                .with("KEY_STORE", TlsConfig.STORE)
                .with("TRUST_STORE", TlsConfig.CA)
                .with("SERVERS", servers)
                .text();
    }
}
