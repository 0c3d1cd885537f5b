package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Listener;
import java.util.List;
import java.util.Locale;

/**
 * {@code certificates.sh}: puts each key into one file with its certificates, and has servers read renewed ones. Kafka looks at its
 * files only when it starts, and when a dynamic setting of the node changes.
 */
public final class CertificateScript {
    public static final String FILE = "certificates.sh";

    private static final String COPY = """
            #!/bin/sh
            # Puts each key into one file with its certificates, as the server wants them. With "watch", does so again when they were
            # renewed, and has the server read them: one that starts with expired ones fails.
            # %3$s
            set -u
            %4$scopy() {
              %5$sfor secret in %1$s/*; do
                if ! grep -q "BEGIN PRIVATE KEY" "$secret/tls.key"; then
                  echo "$secret/tls.key is no unencrypted PKCS#8 key, which Kafka needs: openssl pkcs8 -topk8 -nocrypt -in tls.key" >&2
                  return 1
                fi
                store="%2$s/${secret##*/}.pem"
                (umask 077 && { cat "$secret/tls.key" && echo && cat "$secret/tls.crt"; } >"$store.new") && mv "$store.new" "$store" || return 1
              done
            }
            [ "${1:-}" = watch ] || { copy; exit; }

            files() { cat %1$s/*/*.crt | sha256sum; }
            """;

    /** Without it, nodes would start that may do nothing, and Kafka's tools would show them no partition that lacks a replica. */
    private static final String SUBJECT = """
            # Only of plain subjects: keytool and Kafka write others in different ways.
            may_join() {
              owner=$(keytool -J-Xmx64m -printcert -file %1$s/tls.crt 2>/dev/null | sed -n '/^Owner: /{s///;s/, /,/g;p;q}')
              echo "$owner" | grep -qE '^((CN|OU|O|L|ST|C|DC)=[A-Za-z0-9 ._@-]+(,|$))+$' || return 0
              users=$(sed -n 's/^super.users=//p' %2$s/server.properties)
              case ";$users;" in *";User:$owner;"*) return 0 ;; esac
              echo "%1$s/tls.crt is for $owner, who may not join the cluster: its super users are $users. Use a certificate for one of them, or add this one to superUsers." >&2
              return 1
            }
            """;

    /** It looks at its files by itself. */
    private static final String ZOOKEEPER = """
            known=$(files)
            while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
              now=$(files)
              [ "$now" = "$known" ] || ! copy || known=$now
            done
            """;

    private static final String ADMIN =
            """
            # Kafka's own certificate may be older than the pod, and lack its name.
            admin=%s/admin.properties
            { cat %s; echo ssl.endpoint.identification.algorithm=; } >"$admin"
            """.formatted(TlsConfig.STORES_DIR, PodPaths.CONFIG_DIR + "/" + AdminConfig.FILE);

    private CertificateScript() {}

    /** The lines of {@code start.sh} that use it; none without certificates. */
    public static String call(PodSet podSet) {
        String script = "/bin/sh " + PodPaths.CONFIG_DIR + "/" + FILE;
        return podSet.mountsCertificates() ? script + "\n" + script + " watch &\n" : "";
    }

    public static String of(PodSet podSet) {
        boolean acls = podSet.isKafka() && podSet.layout().hasAcls();
        return COPY.formatted(
                        TlsConfig.SECRETS_DIR,
                        TlsConfig.STORES_DIR,
                        podSet.layout().hasCertificates()
                                ? TlsSecret.origin(podSet.cluster())
                                : "Only listeners have certificates.",
                        acls
                                ? SUBJECT.formatted(
                                        TlsConfig.SECRETS_DIR + "/" + TlsSecret.CLUSTER, PodPaths.CONFIG_DIR)
                                : "",
                        acls ? "may_join || return 1\n  " : "")
                + (podSet.isKafka() ? kafka(podSet) : ZOOKEEPER);
    }

    private static String kafka(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        boolean ofCluster = podSet.layout().hasCertificates();
        Port own = broker ? Port.REPLICATION_TLS : Port.CONTROLLER_TLS;
        int port = (ofCluster ? own : AdminConfig.own(podSet).port()).number();
        // Connections to controllers never use the certificates of listeners.
        boolean restarts = ofCluster && podSet.isWithKRaft();
        return """
                %1$s# Any change of a dynamic setting of this node will do: this one says what holds anyway, and is gone afterwards.
                setting=listener.name.%6$s.ssl.keystore.type
                %5$sconfigure() { %2$s %3$s "$host:%4$s"%12$s --alter --entity-type brokers --entity-name "$id" "$@"; }
                reread() { configure --add-config "$setting=PEM" && { sleep 5; configure --delete-config "$setting" || true; }; }
                # The certificates themselves: a change that Kafka refuses is only in its log.
                serves() {
                  command -v keytool >/dev/null || return 0
                  keytool -J-Xmx64m -printcert -rfc -sslserver "$host:$1" 2>/dev/null | tr -d '\\r\\n' | grep -qF -e "$(sed -n '/BEGIN CERT/,/END CERT/p; /END CERT/q' "%7$s/$2/tls.crt" | tr -d '\\r\\n')"
                }
                %8$sknown=$(files)
                while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
                  now=$(files)
                  [ "$now" != "$known" ] || %9$s
                  copy || { sleep 240; continue; }
                  if reread >/dev/null && sleep 15%10$s; then
                    known=$now%11$s
                    echo "certificates.sh: Kafka has the renewed certificates."
                  else
                    echo "certificates.sh: ERROR: Kafka does not have the renewed certificates. Unless this ends, restart the pod before the old ones expire." >&2
                    sleep 240
                  fi
                done
                """.formatted(
                        NodeTools.asNode(podSet),
                        podSet.scripts().path("kafka-configs"),
                        broker ? "--bootstrap-server" : "--bootstrap-controller",
                        port,
                        ofCluster ? ADMIN : "",
                        ofCluster
                                ? own.name().replace('-', '_')
                                : certified(podSet).get(0).nameInKafka().toLowerCase(Locale.ROOT),
                        TlsConfig.SECRETS_DIR,
                        restarts ? restart(podSet) : "",
                        restarts ? "{ [ -z \"$old\" ] || ! turn || restart; continue; }" : "continue",
                        served(podSet, port),
                        restarts ? " old=1" : "",
                        ofCluster ? " --command-config \"$admin\"" : AdminConfig.option(AdminConfig.own(podSet)));
    }

    /** The check of each Secret, at a port with its certificates. */
    private static String served(PodSet podSet, int port) {
        StringBuilder checks = new StringBuilder(
                podSet.layout().hasCertificates() ? " && serves " + port + " " + TlsSecret.CLUSTER : "");
        certified(podSet).forEach(listener -> checks.append(" && serves " + listener.port() + " " + listener.name()));
        return checks.toString();
    }

    /** The listeners with their own certificates. */
    private static List<Listener> certified(PodSet podSet) {
        return podSet.clientListeners().stream()
                .filter(listener -> listener.certificates().isPresent())
                .toList();
    }

    /** Pods cannot agree on who restarts next, but their clocks can. */
    private static String restart(PodSet podSet) {
        return """
                # Connections to KRaft controllers keep the certificates of the start (KAFKA-20025). So after a renewal each pod restarts
                # Kafka once, in ten minutes of a week that are its own, and only while nobody else is missing.
                old=
                turn() { time=$(date +%%s); [ $((time / 600 %% 1000)) -eq $((id %% 1000)) ] && [ $((time %% 600)) -lt 300 ]; }
                %srestart() {
                  if whole; then
                    echo "certificates.sh: restarts Kafka, whose connections to controllers have the old certificates."
                    old=
                    kill "$PPID"
                  else
                    echo "certificates.sh: ERROR: Kafka cannot restart, since another node is missing or behind. Restart the pod before the old certificates expire." >&2
                  fi
                }
                """.formatted(NodeTools.whole(podSet));
    }
}
