package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Kafbat UI is a read-only web UI that shows brokers, topics, records and consumer groups. It requires a login. By default, you can reach
 * it only with {@code kubectl port-forward service/CLUSTER-kafbat-ui 8080}.
 *
 * <p>Caution: every user who logs in can read all records. Kafbat UI does not serve TLS, so put an Ingress or a Gateway in front of it.
 * Allow the pods of that proxy to connect with {@link #peers}.
 *
 * <p>If Kafbat UI logs in to Kafka with a client certificate, restart its pod after each renewal of the certificate.
 *
 * @param settings image, resources and peers
 * @param loginSecret the Secret with the user name and password for the web UI
 * @param oauthClient the OAuth client with which Kafbat UI logs in to Kafka
 * @see <a href="https://ui.docs.kafbat.io/">Kafbat UI</a>
 */
public record KafbatUi(CompanionSettings settings, String loginSecret, Optional<OAuthClient> oauthClient)
        implements Companion<KafbatUi> {
    private static final int PORT = 8080;
    private static final String FILE = "kafbat-ui.yaml";
    private static final String JAAS = "sasl.jaas.config";

    /** Creates a Kafbat UI without an OAuth client. */
    public KafbatUi(CompanionSettings settings, String loginSecret) {
        this(settings, loginSecret, Optional.empty());
    }

    /**
     * Runs Kafbat UI from its official image. Users log in with the user name and password from a Secret.
     *
     * @param loginSecret the name of an existing Secret with the keys {@code username} and {@code password}, such as a Secret of type
     *     {@code kubernetes.io/basic-auth}
     */
    public static KafbatUi login(String loginSecret) {
        return new KafbatUi(
                CompanionSettings.of(
                        Image.of("ghcr.io/kafbat/kafka-ui:v1.5.0"), Resources.of(Cpu.millis(100), Size.gibibytes(1))),
                loginSecret);
    }

    /**
     * Lets Kafbat UI log in to Kafka with tokens, on the first OAuth listener. Its default user name is {@code CLUSTER-kafbat-ui}. This
     * option does not change how people log in to the web UI. By default, Kafbat UI needs a listener with passwords or certificates.
     */
    public KafbatUi oauthClient(OAuthClient client) {
        return Copy.withPresent(this, KafbatUi::oauthClient, client);
    }

    @Override
    public KafbatUi settings(CompanionSettings settings) {
        return Copy.with(this, KafbatUi::settings, settings);
    }

    @Override
    public String name() {
        return "kafbat-ui";
    }

    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        ExtraContainer ui = container
                .port("http", PORT)
                .env("AUTH_TYPE", "LOGIN_FORM")
                .env("DYNAMIC_CONFIG_ENABLED", "false")
                .env("JAVA_OPTS", "-XX:MaxRAMPercentage=50" + allowedUrl(cluster))
                .env("SPRING_CONFIG_ADDITIONAL_LOCATION", ClusterAccess.FILES + FILE)
                .env("SPRING_SECURITY_USER_NAME", EnvironmentSource.secretKey(loginSecret, "username"))
                .env("SPRING_SECURITY_USER_PASSWORD", EnvironmentSource.secretKey(loginSecret, "password"));
        // As variables, since the container then waits until the Secret has them.
        for (String key : keys(cluster)) {
            ui = ui.env(
                    variable(key), EnvironmentSource.secretKey(cluster.secret().orElseThrow(), key));
        }
        return ui;
    }

    private static String allowedUrl(ClusterAccess cluster) {
        String url = cluster.tokenSettings().get("sasl.oauthbearer.token.endpoint.url");
        return url == null ? "" : " -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + url;
    }

    private static String withTokens(ClusterAccess cluster) {
        StringBuilder lines = new StringBuilder();
        cluster.tokenSettings().forEach((key, value) -> lines.append("      " + key + ": \"" + value + "\"\n"));
        return lines + "      sasl.jaas.config: ${" + variable(JAAS) + "}\n";
    }

    /** What it needs of its Secret. */
    private static List<String> keys(ClusterAccess cluster) {
        return switch (cluster.protocol()) {
            case PLAINTEXT -> List.of();
            case SASL_PLAINTEXT -> cluster.user().isPresent() ? List.of("password") : List.of();
            case SASL_SSL -> List.of("ca.crt", cluster.tokenSettings().isEmpty() ? "password" : JAAS);
            case SSL -> List.of("ca.crt", "tls.crt", "tls.key");
        };
    }

    private static String variable(String key) {
        return "KAFKA_" + key.replace('.', '_').toUpperCase(Locale.ROOT);
    }

    @Override
    public SortedMap<String, String> files(ClusterAccess cluster) {
        String text = """
                kafka:
                  clusters:
                  - name: "%s"
                    readOnly: true
                    bootstrapServers: "%s"
                """.formatted(cluster.clusterName(), cluster.bootstrapServers());
        String scram = """
                      sasl.mechanism: SCRAM-SHA-512
                      sasl.jaas.config: ${login}
                login: org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="${KAFKA_PASSWORD}";
                """.formatted(cluster.user().orElse(""));
        String trust = """
                ssl.truststore.type: PEM
                ssl.truststore.certificates: ${KAFKA_CA_CRT}
                """.indent(6);
        String properties = switch (cluster.protocol()) {
            case PLAINTEXT -> "";
            case SASL_PLAINTEXT -> cluster.user().isPresent() ? scram : "";
            case SASL_SSL -> trust + (cluster.tokenSettings().isEmpty() ? scram : withTokens(cluster));
            case SSL -> trust + """
                    ssl.keystore.type: PEM
                    ssl.keystore.certificate.chain: ${KAFKA_TLS_CRT}
                    ssl.keystore.key: ${KAFKA_TLS_KEY}
                    """.indent(6);
        };
        return new TreeMap<>(Map.of(
                FILE,
                properties.isEmpty()
                        ? text
                        : text + "    properties:\n      security.protocol: " + cluster.protocol() + "\n"
                                + properties));
    }

    @Override
    public Optional<String> readyPath() {
        return Optional.of("/actuator/health");
    }

    @Override
    public Application access(Application application) {
        Application reader = application.describes("*").consumes("*").groups();
        return oauthClient.map(reader::oauthClient).orElse(reader);
    }
}
