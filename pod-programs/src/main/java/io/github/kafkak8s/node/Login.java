package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.scram.internals.ScramSaslClientProvider;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The settings with which a pod connects to Kafka as the cluster itself. They are those of Kafka's tools in that pod. */
final class Login {
    private static final int SASL_HANDSHAKE = 17;
    private static final int SASL_AUTHENTICATE = 36;

    private final Properties settings;
    private Optional<SSLContext> tls = Optional.empty();

    private Login(Properties settings) {
        this.settings = settings;
    }

    /** @param file absent if Kafka needs neither TLS nor a login */
    static Login read(Optional<String> file) throws IOException {
        Properties settings = new Properties();
        settings.put("request.timeout.ms", "15000");
        settings.put("default.api.timeout.ms", "30000");
        // Kafka's own certificate may be older than the pod, and lack its name. The CA is still checked.
        settings.put("ssl.endpoint.identification.algorithm", "");
        settings.put("metric.reporters", "");
        if (file.isPresent()) {
            try (InputStream text = Files.newInputStream(Path.of(file.get()))) {
                settings.load(text);
            }
        }
        return new Login(settings);
    }

    Admin admin(List<String> brokers) {
        Properties all = new Properties();
        all.putAll(settings);
        all.put("bootstrap.servers", String.join(",", brokers));
        return Admin.create(all);
    }

    /** The cluster's certificate and CA, if connections are encrypted. */
    Optional<SSLContext> tls() {
        if (tls.isEmpty() && protocol().endsWith("SSL")) {
            DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
            factory.configure(new AdminClientConfig(settings).values());
            tls = Optional.of(factory.sslContext());
        }
        return tls;
    }

    /** Logs in with PLAIN or SCRAM, if the listener requires a password. */
    void authenticate(Connection connection) throws IOException {
        if (!needsPassword()) {
            return;
        }
        String mechanism = settings.getProperty("sasl.mechanism");
        ScramSaslClientProvider.initialize();
        SaslClient sasl =
                Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", "", Map.of(), this::credentials);
        Connection.requireSuccess(
                connection.ask(Connection.request(SASL_HANDSHAKE, 1).put(Connection.text(mechanism))));
        byte[] token = sasl.evaluateChallenge(new byte[0]);
        while (token != null) {
            ByteBuffer answer = connection.ask(Connection.request(SASL_AUTHENTICATE, 0)
                    .putInt(token.length)
                    .put(token));
            Connection.requireSuccess(answer);
            // The error message is empty.
            answer.getShort();
            byte[] challenge = new byte[answer.getInt()];
            answer.get(challenge);
            token = sasl.isComplete() ? null : sasl.evaluateChallenge(challenge);
        }
    }

    private void credentials(Callback[] questions) {
        Map<String, ?> options = JaasContext.loadClientContext(new AdminClientConfig(settings).values())
                .configurationEntries()
                .get(0)
                .getOptions();
        for (Callback question : questions) {
            if (question instanceof NameCallback name) {
                name.setName((String) options.get("username"));
            } else if (question instanceof PasswordCallback password) {
                password.setPassword(((String) options.get("password")).toCharArray());
            }
        }
    }

    boolean needsPassword() {
        return protocol().startsWith("SASL");
    }

    private String protocol() {
        return settings.getProperty("security.protocol", "PLAINTEXT");
    }
}
