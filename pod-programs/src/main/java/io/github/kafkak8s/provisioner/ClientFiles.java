package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.provisioner.secrets.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files for an application's clients: a self-contained client.properties, and some of its values as separate files. */
final class ClientFiles {
    static final String PASSWORD = "password";
    static final String CLIENT_ID = "client-id";
    static final String CLIENT_SECRET = "client-secret";
    static final String JAAS = "sasl.jaas.config";
    static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    /** The system property without which Kafka 4 requests no token. */
    static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final String CLIENT = "client.";

    private ClientFiles() {}

    /** The settings of an application's clients. */
    static Map<String, String> settings(Description application, String authority, String password) {
        Map<String, String> settings = new TreeMap<>();
        if (authority != null) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.certificates", authority);
        }
        if (application.is("scram")) {
            settings.put("sasl.mechanism", "SCRAM-SHA-512");
            settings.put(
                    JAAS,
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username="
                            + quote(application.get("user")) + " password=" + quote(password) + ";");
        }
        settings.putAll(application.below(CLIENT));
        return settings;
    }

    /** The JAAS entry of an OAuth client. Kafka reads the TLS settings for the token endpoint from there, too. */
    static String withTokens(Description application, Secret client) {
        // Files often end in a line break, which is not part of the credentials.
        String entry = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="
                + quote(client.get(CLIENT_ID).strip()) + " clientSecret="
                + quote(client.get(CLIENT_SECRET).strip());
        if (application.get("oauth.scope") != null) {
            entry += " scope=" + quote(application.get("oauth.scope"));
        }
        if (client.has("ca.crt")) {
            entry += " ssl.truststore.type=\"PEM\" ssl.truststore.certificates=" + quote(client.get("ca.crt"));
        }
        return entry + ";";
    }

    /** The keys and values of an application's Secret. */
    static Map<String, String> keys(
            Description application, Map<String, String> settings, String authority, String password) {
        Map<String, String> keys = new TreeMap<>();
        keys.put("client.properties", text(settings));
        keys.put("bootstrap.servers", settings.getOrDefault("bootstrap.servers", ""));
        if (application.get("user") != null) {
            keys.put("user", application.get("user"));
        }
        if (password != null) {
            keys.put(PASSWORD, password);
        }
        if (settings.containsKey(TOKEN_URL)) {
            keys.put(JAAS, settings.get(JAAS));
            keys.put("java.options", "-D" + ALLOWED_URLS + "=" + settings.get(TOKEN_URL));
        }
        if (authority != null) {
            keys.put("ca.crt", authority);
        }
        return keys;
    }

    /** Formats settings with the escaping of {@link Properties}, sorted and without the date comment. */
    private static String text(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            properties.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Quotes a value for JAAS, which parses escapes as Java does. */
    private static String quote(String text) {
        return "\""
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + "\"";
    }
}
