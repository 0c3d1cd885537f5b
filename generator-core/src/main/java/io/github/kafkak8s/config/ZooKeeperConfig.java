package io.github.kafkak8s.config;

import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import java.util.List;

/** {@code zoo.cfg}, the same for every server of the ensemble. */
public final class ZooKeeperConfig {
    private ZooKeeperConfig() {}

    public static String of(PodSet ensemble) {
        StringBuilder text = new StringBuilder("""
                # Rendered by kafka-k8s. start.sh writes each server's id to /data/myid.
                clientPort=%s
                dataDir=/data
                dataLogDir=/datalog
                tickTime=2000
                initLimit=10
                syncLimit=5

                # Snapshots and logs are kept for ever by default.
                autopurge.purgeInterval=24
                autopurge.snapRetainCount=3

                # Probes ask with four-letter words; the HTTP admin server is one port less to guard.
                4lw.commands.whitelist=ruok,srvr
                admin.enableServer=false

                # A server's own DNS name may not resolve yet when it starts to listen.
                quorumListenOnAllIPs=true
                """.formatted(Port.ZOOKEEPER_CLIENT.number()));
        if (ensemble.mountsCertificates()) {
            text.append(tls());
        }
        List<String> hosts = ensemble.hosts();
        for (int ordinal = 0; ordinal < hosts.size(); ordinal++) {
            text.append("server.%s=%s:%s:%s\n"
                    .formatted(
                            ordinal + 1,
                            hosts.get(ordinal),
                            Port.ZOOKEEPER_SERVER.number(),
                            Port.ZOOKEEPER_ELECTION.number()));
        }
        return text.toString();
    }

    /** The port without TLS stays for the probes of the pod itself. */
    private static String tls() {
        StringBuilder text = new StringBuilder("""

                # TLS for brokers and between the servers; the other port is only for probes.
                clientPortAddress=127.0.0.1
                secureClientPort=%s
                serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
                sslQuorum=true
                sslQuorumReloadCertFiles=true
                client.certReload=true
                """.formatted(Port.ZOOKEEPER_CLIENT_TLS.number()));
        for (String prefix : List.of("ssl.", "ssl.quorum.")) {
            text.append("""
                    %1$sclientAuth=need
                    %1$skeyStore.type=PEM
                    %1$skeyStore.location=%2$s
                    %1$strustStore.type=PEM
                    %1$strustStore.location=%3$s
                    """.formatted(prefix, TlsConfig.STORE, TlsConfig.CA));
        }
        return text.append('\n').toString();
    }
}
