package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code functions.sh}: how {@code ready.sh} and {@code stop.sh} ask servers whether they still answer, without starting a JVM. To
 * connect is not enough: the kernel accepts connections for a process that hangs.
 */
public final class Functions {
    public static final String FILE = "functions.sh";

    /** Longer than a busy server needs. */
    private static final int SECONDS = 5;

    /** Kafka's request ApiVersions, which needs no login: its length, key 18, version 0, correlation id 1, no client id. */
    private static final String API_VERSIONS = "printf \"\\0\\0\\0\\12\\0\\22\\0\\0\\0\\0\\0\\1\\377\\377\"";

    /**
     * The first message of a TLS handshake, with 32 digits instead of random bytes. It offers TLS 1.2 and 1.3 with common ciphers, curves
     * and signatures: a server that cannot agree to them would log an error each time.
     */
    private static final String CLIENT_HELLO = "printf \"\\26\\3\\1\\0\\144\\1\\0\\0\\140\\3\\3%032d\\0"
            // TLS_AES_128_GCM_SHA256; ECDHE with AES-128 and AES-256, for RSA and ECDSA
            + "\\0\\12\\23\\1\\300\\57\\300\\53\\300\\60\\300\\54\\1\\0\\0\\55"
            // supported_versions; key_share, which the server may ask for; supported_groups secp256r1 to secp521r1
            + "\\0\\53\\0\\5\\4\\3\\4\\3\\3\\0\\63\\0\\2\\0\\0\\0\\12\\0\\10\\0\\6\\0\\27\\0\\30\\0\\31"
            // signature_algorithms: ECDSA, RSA-PSS, RSA, Ed25519
            + "\\0\\15\\0\\16\\0\\14\\4\\3\\5\\3\\6\\3\\10\\4\\4\\1\\10\\7\" 0";

    private Functions() {}

    /** No child process may read the answer: the {@code timeout} of BusyBox would leave it behind. */
    public static String of(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        return """
                #!/bin/sh
                # What ready.sh and stop.sh have in common.
                %1$sup() { cut -d. -f1 /proc/uptime; }

                # answers HOST: whether the server there says anything, or closes the connection. One that hangs accepts connections, too.
                answers() {
                  timeout %2$s bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/%3$s" && { %4$s >&3; read -r -t %5$s -u 3 -d "" _; [ $? -le 128 ]; }' - "$1" 2>/dev/null
                }

                hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
                # others NUMBER: whether so many of the other servers answer.
                others() {
                  missing=$1
                  for other in $(%6$s); do
                    [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
                    [ $missing -gt 0 ] || return 0
                  done
                  return 1
                }

                # A server that hangs hears no other signal. start.sh is process 1, and ends with it.
                kill_server() {
                  for stat in /proc/[0-9]*/stat; do
                    { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
                    [ "$name $parent" != "(java) 1" ] || kill -9 "$pid"
                  done
                }
                """.formatted(
                        podSet.isKafka() ? NodeTools.asNode(podSet) : NodeTools.host(podSet),
                        SECONDS + 1,
                        port(podSet).number(),
                        question(podSet),
                        SECONDS,
                        hosts(broker ? podSet.layout().allBrokers() : List.of(podSet)));
    }

    /** The line with which a script gets them. */
    static String included() {
        return ". " + PodPaths.CONFIG_DIR + "/" + FILE + "\n";
    }

    /** Where each server of the kind answers. */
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

    private static String question(PodSet podSet) {
        if (!podSet.isKafka()) {
            return podSet.layout().isZooKeeperEncrypted() ? CLIENT_HELLO : "echo srvr";
        }
        return Set.of(SecurityProtocol.SSL, SecurityProtocol.SASL_SSL)
                        .contains(AdminConfig.own(podSet).protocol())
                ? CLIENT_HELLO
                : API_VERSIONS;
    }
}
