package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.text.TextFile;
import java.util.Map;
import java.util.Optional;

/** {@code ClusterAccess} tells a companion how to connect to its cluster. {@code generate} derives this information from the description. */
public interface ClusterAccess {
    /**
     * The folder in which the credentials of a companion are mounted, if the companion logs in. It contains {@code ca.crt}, and either
     * {@code user} and {@code password}, or {@code tls.crt} and {@code tls.key}. With an OAuth client, it contains {@code sasl.jaas.config}
     * and {@code java.options} instead.
     */
    String CREDENTIALS = "/etc/kafka-credentials";

    /** The folder in which the {@linkplain Companion#files files} of a companion are mounted. */
    String FILES = "/etc/kafka-k8s/";

    /** Returns the name of the Kafka cluster. */
    String clusterName();

    /** Returns the namespace of the Kafka cluster. */
    String namespace();

    /** Returns the Kafka version of the cluster. */
    KafkaVersion version();

    /**
     * Returns the value for the client setting {@code bootstrap.servers}. For a companion in a broker pod, the value lists only the broker
     * in that pod.
     */
    String bootstrapServers();

    /**
     * Returns a container command that waits until Kafka answers, and then runs {@code program} with the container's arguments. Without
     * this wait, most programs exit while Kafka is unavailable, and Kubernetes restarts them with growing delays.
     *
     * <p>If the companion logs in with a client certificate, the program restarts once a week to load the renewed certificate. The image
     * must contain {@code sh}, {@code nc} and {@code timeout}.
     */
    default String[] awaitKafka(String program) {
        String[] server = bootstrapServers().split("[:,]", -1);
        String script = TextFile.of(ClusterAccess.class, "await-kafka.sh")
                .with("HOST", server[0])
                .with("PORT", server[1])
                .when("CLIENT_CERTIFICATE", protocol() == SecurityProtocol.SSL)
                .inline();
        return new String[] {"/bin/sh", "-c", script, program};
    }

    /** Returns the value for the client setting {@code security.protocol}. */
    SecurityProtocol protocol();

    /** Returns the companion's user name. Empty if the companion does not log in with a password. */
    Optional<String> user();

    /**
     * Returns the settings with which Kafka's Java clients log in with tokens, except {@code sasl.jaas.config}. Empty if the companion has
     * no {@linkplain io.github.kafkak8s.model.provisioning.Application#oauthClient OAuth client}.
     */
    default Map<String, String> tokenSettings() {
        return Map.of();
    }

    /** Returns the name of the Secret that is mounted at {@link #CREDENTIALS}. Empty if the companion does not log in. */
    Optional<String> secret();

    /** Returns whether the cluster enforces ACLs. If it does, a client that does not log in has no permissions. */
    boolean hasAcls();

    /** Returns the ZooKeeper connection string: hosts and ports, followed by the chroot path if there is one. Empty in KRaft mode. */
    Optional<String> zooKeeper();

    /** Returns whether connections to ZooKeeper use TLS. */
    boolean isZooKeeperEncrypted();

    /** Returns the broker's metrics port, for companions that run in a broker pod. Empty if the cluster exports no metrics. */
    Optional<Integer> metricsPort();
}
