package io.github.kafkak8s.config.security;

import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The properties files for clients of listeners with TLS or SCRAM, as text by path. The files contain no secrets. */
public final class ClientProperties {
    private static final String WITH_PLAIN = """
            # If your user is one of the listener's PLAIN users, use these two lines instead:
            #sasl.mechanism=PLAIN
            #sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="USER" password="PASSWORD";
            """;

    private ClientProperties() {}

    public static SortedMap<String, String> of(Layout layout) {
        SortedMap<String, String> files = new TreeMap<>();
        for (Listener listener : layout.clientListeners()) {
            if (listener.isEncrypted() || listener.isScram()) {
                files.put("clients/" + listener.name() + ".properties", text(layout, listener));
            }
        }
        return files;
    }

    /** The file with the CA that clients of a listener trust. */
    public static String authority(Listener listener) {
        return listener.certificates().isPresent() ? "ca-" + listener.name() + ".crt" : "ca.crt";
    }

    /** The name of the file for the CA of a Secret. */
    public static String authority(TlsSecret secret) {
        return secret.owner().equals(TlsSecret.CLUSTER) ? "ca.crt" : "ca-" + secret.owner() + ".crt";
    }

    /** The settings for OAuth 2.0 client credentials, which Kafka's own login class exchanges for a token. */
    private static String withToken(Tokens tokens) {
        Map<String, String> settings = TokenLogins.withSecret(tokens.tokenEndpoint("TOKEN_URL"));
        String text = """
                # Replace CLIENT, SECRET and TOKEN_URL with your client ID, client secret and token endpoint at %s.
                # Since Kafka 4.0, Java clients must also allow this URL with the JVM option
                # -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=TOKEN_URL
                %ssasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="CLIENT" clientSecret="SECRET";
                """.formatted(tokens.issuer(), PropertiesText.of(settings));
        return tokens.tokenEndpoint()
                .map(url -> text.replace("=TOKEN_URL", "=" + url)
                        .replace(", SECRET and TOKEN_URL", " and SECRET")
                        .replace(", client secret and token endpoint", " and client secret"))
                .orElse(text);
    }

    private static String text(Layout layout, Listener listener) {
        String login = listener.isScram()
                ? """
                # Replace USER and PASSWORD with your credentials.
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="USER" password="PASSWORD";
                """ + listener.plainUsers().map(users -> WITH_PLAIN).orElse("")
                : listener.tokens().map(ClientProperties::withToken).orElse("""
                # client.pem must contain your unencrypted PKCS#8 key, followed by your certificate.
                ssl.keystore.type=PEM
                ssl.keystore.location=client.pem
                """);
        if (!listener.isEncrypted()) {
            return """
                    # Client settings for the listener "%s", which does not encrypt.
                    bootstrap.servers=%s
                    security.protocol=%s
                    %s""".formatted(listener.name(), Names.bootstrapServers(layout, listener), listener.protocol(), login);
        }
        return """
                # Client settings for the listener "%s". To export the CA certificate, see ../README.md.
                bootstrap.servers=%s
                security.protocol=%s
                %sssl.truststore.type=PEM
                ssl.truststore.location=%s
                %s""".formatted(
                        listener.name(),
                        Names.bootstrapServers(layout, listener),
                        listener.protocol(),
                        listener.certificates().isPresent()
                                ? "# If a public CA signed the listener's certificate, remove the next two lines.\n"
                                : "",
                        authority(listener),
                        login);
    }
}
