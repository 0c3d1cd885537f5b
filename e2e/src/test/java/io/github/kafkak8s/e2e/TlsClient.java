package io.github.kafkak8s.e2e;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Clients with TLS, and with a user or a certificate.
 *
 * @param run runs a script where the clients are, and returns its output
 * @param ca the CA that they trust
 */
record TlsClient(UnaryOperator<String> run, String ca) {
    private static final String WORK = KafkaClient.WORK + "/";

    /** Properties of a user: the name of their file. */
    String user(String name, String password) {
        return properties(
                "SASL_SSL",
                "sasl.mechanism=SCRAM-SHA-512\n"
                        + "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                        + name + "\" password=\"" + password + "\";\n");
    }

    /** Properties of a client that trusts the CA, but does not log in: the name of their file. */
    String withoutLogin() {
        return properties("SSL", "");
    }

    /** Properties of a certificate: the name of their file. */
    String certificate(Map<String, String> secret) {
        String store = file(secret.get("tls.key") + secret.get("tls.crt"));
        return properties("SSL", "ssl.keystore.type=PEM\nssl.keystore.location=" + store + "\n");
    }

    /** Output of one of Kafka's console clients, errors included, whatever came of it. */
    String console(String tool, String server, String properties, String arguments) {
        String option = tool.contains("producer") ? " --producer.config " : " --consumer.config ";
        return run.apply("/opt/kafka/bin/" + tool + " --bootstrap-server " + server + option + properties + " "
                + arguments + " 2>&1 || true");
    }

    private String properties(String protocol, String login) {
        return file("security.protocol=" + protocol + "\nssl.truststore.type=PEM\nssl.truststore.location=" + file(ca)
                + "\n" + login);
    }

    private String file(String text) {
        String name = WORK + Integer.toHexString(text.hashCode());
        String encoded = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        return run.apply("echo " + encoded + " | base64 -d >" + name + " && echo " + name)
                .strip();
    }
}
