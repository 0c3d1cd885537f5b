package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renders {@code functions.sh}, with which {@code ready.sh} and {@code stop.sh} check that servers answer, without starting a JVM. A
 * connection alone proves nothing, because the kernel also accepts connections for a process that hangs.
 */
public final class Functions {
    public static final String FILE = "functions.sh";

    /** Kafka's request ApiVersions, which needs no login: its length, key 18, version 0, correlation id 1, no client id. */
    private static final String API_VERSIONS = "printf \"\\0\\0\\0\\12\\0\\22\\0\\0\\0\\0\\0\\1\\377\\377\"";

    /**
     * The first message of a TLS handshake, with 32 digits instead of random bytes. The message offers TLS 1.2 and 1.3 with common ciphers,
     * curves and signatures, because a server that supports none of them would log an error each time.
     */
    private static final String CLIENT_HELLO = "printf \"\\26\\3\\1\\0\\144\\1\\0\\0\\140\\3\\3%032d\\0"
            // TLS_AES_128_GCM_SHA256; ECDHE with AES-128 and AES-256, for RSA and ECDSA
            + "\\0\\12\\23\\1\\300\\57\\300\\53\\300\\60\\300\\54\\1\\0\\0\\55"
            // supported_versions; key_share, which the server may ask for; supported_groups secp256r1 to secp521r1
            + "\\0\\53\\0\\5\\4\\3\\4\\3\\3\\0\\63\\0\\2\\0\\0\\0\\12\\0\\10\\0\\6\\0\\27\\0\\30\\0\\31"
            // signature_algorithms: ECDSA, RSA-PSS, RSA, Ed25519
            + "\\0\\15\\0\\16\\0\\14\\4\\3\\5\\3\\6\\3\\10\\4\\4\\1\\10\\7\" 0";

    private Functions() {}

    public static String of(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        return TextFile.of(Functions.class, FILE)
                .with("JAR", PodPaths.CONFIG_DIR + "/" + ProgramJar.NODE.file())
                .with("TLS", isKafkaWithTls(podSet))
                .with("RUN_DIR", PodPaths.RUN_DIR)
                .with("SILENT", ReadyScript.SILENT)
                .with("ASK_HANGS", podSet.isKafka() ? NodeTools.ask(podSet, "hangs") : "")
                .with("DOMAIN", podSet.domain())
                .when("KAFKA", podSet.isKafka())
                .with("ID", podSet.isKafka() ? NodeTools.id(podSet) : "")
                .with("PORT", port(podSet).number())
                .with("REQUEST", request(podSet))
                .with("HOSTS", hosts(broker ? podSet.layout().allBrokers() : List.of(podSet)))
                .text();
    }

    /** The port on which the scripts check the servers of a pod set. */
    static Port port(PodSet podSet) {
        return podSet.isKafka()
                ? AdminConfig.own(podSet).port()
                : podSet.layout().zooKeeperPort();
    }

    private static String hosts(List<PodSet> podSets) {
        return podSets.stream()
                .map(podSet -> "hosts " + podSet.name() + " " + podSet.group().count() + " " + podSet.domain())
                .collect(Collectors.joining("; "));
    }

    private static String request(PodSet podSet) {
        if (!podSet.isKafka()) {
            return podSet.layout().isZooKeeperEncrypted() ? CLIENT_HELLO : "echo srvr";
        }
        return isKafkaWithTls(podSet) ? CLIENT_HELLO : API_VERSIONS;
    }

    private static boolean isKafkaWithTls(PodSet podSet) {
        return podSet.isKafka()
                && Set.of(SecurityProtocol.SSL, SecurityProtocol.SASL_SSL)
                        .contains(AdminConfig.own(podSet).protocol());
    }
}
