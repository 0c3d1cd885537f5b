package io.github.kafkak8s.config.security;

import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.text.TextFile;

/**
 * Renders {@code admin.properties}, with which Kafka's tools log in as the cluster itself and have all permissions. Only pods that mount
 * the cluster's Secret can use the file.
 */
public final class AdminConfig {
    /** The name of the file in the ConfigMap. */
    public static final String FILE = "admin.properties";

    /** The option of Kafka's tools that names the file, with a blank before it. */
    public static final String OPTION = " --command-config " + PodPaths.CONFIG_DIR + "/" + FILE;

    private AdminConfig() {}

    public static String of(PodSet podSet) {
        return "# For Kafka's tools in this pod:" + OPTION + "\n"
                + (own(podSet).protocol() == SecurityProtocol.SASL_PLAINTEXT
                        ? PropertiesText.of(InheritedLogins.ofTools(podSet))
                        : withTls());
    }

    private static String withTls() {
        return TextFile.of(AdminConfig.class, "admin-tls.properties")
                .with("FOLDER", TlsConfig.SECRETS_DIR + "/" + TlsSecret.CLUSTER)
                .text();
    }

    /** Whether pods of a set have the file. */
    public static boolean isFor(PodSet podSet) {
        return podSet.layout().hasCertificates() || !option(own(podSet)).isEmpty();
    }

    /** The endpoint to which Kafka's tools connect in the pods of a set. */
    public static Endpoint own(PodSet podSet) {
        Layout layout = podSet.layout();
        return podSet.kind() == PodSet.Kind.BROKER
                ? layout.replication().get(0)
                : layout.control().get(0);
    }

    /** {@link #OPTION} if the endpoint requires a login, and otherwise an empty text. */
    public static String option(Endpoint endpoint) {
        return endpoint.protocol() == SecurityProtocol.PLAINTEXT ? "" : OPTION;
    }

    /** The options with which Kafka's tools connect to a broker from inside its pod. */
    public static String server(Layout layout) {
        Endpoint endpoint = layout.replication().get(0);
        return "--bootstrap-server localhost:" + endpoint.port().number() + option(endpoint);
    }
}
