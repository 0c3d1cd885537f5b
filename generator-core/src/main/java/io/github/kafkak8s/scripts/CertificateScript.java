package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Locale;

/**
 * Renders {@code certificates.sh}, which joins each private key with its certificates, and makes servers load renewed certificates. Kafka
 * reads these files only when it starts, and when a dynamic setting of the node changes.
 */
public final class CertificateScript {
    public static final String FILE = "certificates.sh";

    private CertificateScript() {}

    public static String of(PodSet podSet) {
        Layout layout = podSet.layout();
        return TextFile.of(CertificateScript.class, FILE)
                .with(
                        "ORIGIN",
                        layout.hasCertificates()
                                ? TlsSecret.origin(podSet.cluster())
                                : "Only listeners have certificates.")
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("SECRETS_DIR", TlsConfig.SECRETS_DIR)
                .with("STORES_DIR", TlsConfig.STORES_DIR)
                .when("ACLS", podSet.isKafka() && layout.hasAcls())
                .with("CLUSTER_SECRET", TlsConfig.SECRETS_DIR + "/" + TlsSecret.CLUSTER)
                .when("KAFKA", podSet.isKafka())
                .with("RELOAD_KAFKA", podSet.isKafka() ? reload(podSet) : "")
                .text();
    }

    private static String reload(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        boolean ofCluster = podSet.layout().hasCertificates();
        Port tls = broker ? Port.REPLICATION_TLS : Port.CONTROLLER_TLS;
        int port = (ofCluster ? tls : AdminConfig.own(podSet).port()).number();
        String listener = ofCluster
                ? tls.name().replace('-', '_')
                : certified(podSet).get(0).nameInKafka().toLowerCase(Locale.ROOT);
        return TextFile.of(CertificateScript.class, "certificates-reload.sh")
                .with("DOMAIN", podSet.domain())
                .with("ID", NodeTools.id(podSet))
                .with("LISTENER", listener)
                .when("CLUSTER_CERTIFICATE", ofCluster)
                .with("SECRETS_DIR", TlsConfig.SECRETS_DIR)
                .with("STORES_DIR", TlsConfig.STORES_DIR)
                .with("ADMIN_CONFIG", PodPaths.CONFIG_DIR + "/" + AdminConfig.FILE)
                .with("KAFKA_CONFIGS", podSet.scripts().path("kafka-configs"))
                .with("BOOTSTRAP_OPTION", broker ? "--bootstrap-server" : "--bootstrap-controller")
                .with("PORT", port)
                .with("LOGIN_OPTION", AdminConfig.option(AdminConfig.own(podSet)))
                // Connections to controllers never use the certificates of listeners.
                .when("RESTARTS", ofCluster && podSet.isWithKRaft())
                .when("BROKER", broker)
                .with("DESCRIBE_REPLICATION", NodeTools.describeReplication(podSet))
                .with("NO_RESTART", NoRestart.MARK)
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("ASK_WHOLE", NodeTools.askCluster(podSet, "whole"))
                .when("CONTROLLER", !broker)
                .with("ASK_CONFIGURE", NodeTools.askCluster(podSet, "configure"))
                .with("AND_SERVES_EACH", served(podSet, port))
                .text();
    }

    /** Calls the script's function {@code serves} for each Secret, with a port that presents the Secret's certificate. */
    private static String served(PodSet podSet, int port) {
        StringBuilder checks = new StringBuilder(
                podSet.layout().hasCertificates() ? " && serves " + port + " " + TlsSecret.CLUSTER : "");
        certified(podSet).forEach(listener -> checks.append(" && serves " + listener.port() + " " + listener.name()));
        return checks.toString();
    }

    /** The listeners that have their own certificates. */
    private static List<Listener> certified(PodSet podSet) {
        return podSet.clientListeners().stream()
                .filter(listener -> listener.certificates().isPresent())
                .toList();
    }
}
