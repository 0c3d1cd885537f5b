package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients and brokers log in with the passwords and JAAS entries in Secrets, after the pods' own start.sh has passed them on. */
@Tag("thorough")
class PasswordLoginTest {
    private static final String DONE = "done";
    private static final String REFUSED = "SaslAuthenticationException";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final List<String> ODD = List.of(
            "a\"b'c",
            "back\\slash\\n\\",
            " two  blanks ",
            "line\n",
            "\n\r\t",
            "${plainusers:POD_NAME}",
            "\"; user_x=\"y // /* $(id) `id` %s *",
            "x".repeat(100));

    @TempDir
    private Path folder;

    private final Map<String, String> given = new HashMap<>();
    private Path claims;
    private LocalCertificate certificate;

    @BeforeEach
    void prepare() throws IOException, InterruptedException, GeneralSecurityException {
        claims = Files.createDirectories(folder.resolve("claims"));
        certificate = LocalCertificate.generate(folder.resolve("store.p12"), TlsSecret.subject("logins", "kafka"));
    }

    @Test
    void aNewClusterHasPlainUsersNextToScram() throws IOException, InterruptedException {
        String[] users =
                IntStream.rangeClosed(0, ODD.size()).mapToObj(i -> "u" + i).toArray(String[]::new);
        users[ODD.size()] = "a.b-c";
        KafkaCluster cluster = cluster(1)
                .brokers(Brokers.of(1)
                        .config(c -> c.set("config.providers", "env")
                                .set("config.providers.env.class", PodVariables.class.getName())
                                .set("compression.type", "${env:CODEC}")))
                .security(s -> s.certificates(Certificates.issuedBy("ca")).superUsers("a.b-c"))
                .listeners(Listener.scram("client", 9092)
                        .plainUsers(PlainUsers.inSecret("users", users))
                        .scramSha256());
        mount(TlsSecret.CLUSTER);
        given.put("CODEC", "gzip");
        given.put("PLAIN_PASSWORD_client_a_2eb_2dc", "admin");
        IntStream.range(0, ODD.size()).forEach(i -> given.put("PLAIN_PASSWORD_client_u" + i, ODD.get(i)));

        try (LocalCluster running = start(cluster)) {
            String at = at(running, "CLIENT", "SASL_SSL");
            KafkaUser admin = user(at, "PLAIN", "a.b-c", "admin");
            admin.createTopic("orders");
            admin.setPassword("old", "secret", ScramMechanism.SCRAM_SHA_256);
            admin.setPassword("new", "secret");
            admin.allowRead("u0", "orders");
            admin.allowDescribeCluster("u2");
            admin.waitForBroker();

            assertThat(admin.writes("orders")).isEqualTo(DONE);
            for (int i = 0; i < ODD.size(); i++) {
                assertThat(user(at, "PLAIN", "u" + i, ODD.get(i)).logsIn())
                        .as(ODD.get(i))
                        .isEqualTo(DONE);
            }
            assertThat(user(at, "PLAIN", "u3", "line").logsIn()).isEqualTo(REFUSED);
            assertThat(user(at, "PLAIN", "x", "y").logsIn()).isEqualTo(REFUSED);
            assertThat(user(at, "PLAIN", "u0", ODD.get(0)).topics()).containsExactly("orders");
            assertThat(user(at, "PLAIN", "u1", ODD.get(1)).topics()).isEmpty();
            assertThat(user(at, "PLAIN", "u1", ODD.get(1)).checkedTopics()).isEmpty();
            assertThat(user(at, "PLAIN", "u2", ODD.get(2)).checkedTopics())
                    .as("sees the logs, but no topic")
                    .isEmpty();
            assertThat(user(at, "SCRAM-SHA-256", "old", "secret").logsIn()).isEqualTo(DONE);
            assertThat(user(at, "SCRAM-SHA-256", "old", "wrong").logsIn()).isEqualTo(REFUSED);
            assertThat(user(at, "SCRAM-SHA-512", "new", "secret").logsIn()).isEqualTo(DONE);
        }
    }

    @Test
    void onlyClientsLogIn() throws IOException, InterruptedException {
        KafkaCluster cluster = cluster(1)
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)))
                .listeners(
                        Listener.inherited("client", 9092),
                        Listener.scram("secure", 9095)
                                .plainUsers(PlainUsers.jaas("users", "entry"))
                                .certificates(Certificates.secret("tls")),
                        Listener.mutualTls("jobs", 9096).certificates(Certificates.secret("tls")));
        mount("secure");
        mount("jobs");
        given.put("PLAIN_JAAS_secure", PLAIN + " user_a=\"b \\\"c\";");

        try (LocalCluster running = start(cluster)) {
            KafkaUser tools = new KafkaUser(at(running, "INTERNAL", "PLAINTEXT"));
            tools.setPassword("old", "secret");
            tools.createTopic("orders");
            String secure = at(running, "SECURE", "SASL_SSL");
            String jobs = at(running, "JOBS", "SSL");
            String client = at(running, "CLIENT", "SASL_PLAINTEXT");

            assertThat(user(secure, "PLAIN", "a", "b \"c").writes("orders")).isEqualTo(DONE);
            assertThat(user(secure, "PLAIN", "a", "b").logsIn()).isEqualTo(REFUSED);
            assertThat(user(secure, "SCRAM-SHA-512", "old", "secret").logsIn()).isEqualTo(DONE);
            assertThat(user(client, "SCRAM-SHA-512", "old", "secret").logsIn()).isEqualTo(DONE);
            assertThat(user(client, "SCRAM-SHA-512", "old", "wrong").logsIn()).isEqualTo(REFUSED);
            assertThat(new KafkaUser(jobs).logsIn()).isEqualTo("SslAuthenticationException");
            assertThat(new KafkaUser(jobs + withKey()).logsIn()).isEqualTo(DONE);
        }
    }

    /** Repeats the steps of certificates.sh after a renewal, in a cluster where only a listener has certificates. */
    @Test
    void aListenerTakesItsRenewedCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        KafkaCluster cluster = cluster(1)
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)))
                .listeners(Listener.scram("client", 9092)
                        .plainUsers(PlainUsers.inSecret("users", "a"))
                        .certificates(Certificates.secret("tls")));
        mount("client");
        given.put("PLAIN_PASSWORD_client_a", "b");

        try (LocalCluster running = start(cluster)) {
            KafkaNode broker = running.brokers().get(0);
            certificate = LocalCertificate.generate(folder.resolve("new.p12"), TlsSecret.subject("logins", "kafka"));
            KafkaUser user = user(at(running, "CLIENT", "SASL_SSL"), "PLAIN", "a", "b");
            assertThat(user.logsIn()).isEqualTo("SslAuthenticationException");

            Files.writeString(
                    Path.of(broker.setting("listener.name.client.ssl.keystore.location")),
                    certificate.key() + certificate.chain());
            new KafkaUser(at(running, "INTERNAL", "PLAINTEXT"))
                    .configure(broker.id(), "listener.name.client.ssl.keystore.type", "PEM");

            assertThat(IntStream.range(0, 50).mapToObj(attempt -> user.logsIn()).anyMatch(DONE::equals))
                    .isTrue();
        }
    }

    /** A record is written only if a second broker has logged in and copied it. */
    @Test
    void brokersLogInWithWholeEntries() throws IOException, InterruptedException {
        Inherited inherited = Inherited.between("CLIENT", 9092).jaas("old");
        KafkaCluster plain =
                cluster(3).security(s -> s.inherited(inherited)).listeners(Listener.inherited("client", 9092));
        given.put("INHERITED_BROKER_JAAS", PLAIN + " username=\"b\" password=\"1\" user_b=\"1\" user_app=\"2\";");
        given.put("INHERITED_CONTROLLER_JAAS", PLAIN + " username=\"c\" password=\"3\" user_c=\"3\";");

        try (LocalCluster running = start(plain)) {
            String at = at(running, "CLIENT", "SASL_PLAINTEXT");
            tools(plain, at).setPassword("b", "4");

            assertThat(user(at, "PLAIN", "app", "2").writes("orders")).isEqualTo(DONE);
            assertThat(user(at, "PLAIN", "app", "1").logsIn()).isEqualTo(REFUSED);
        }

        KafkaCluster scram = plain.security(s -> s.inherited(inherited.logins(Login.SCRAM_SHA_512, Login.PLAIN)))
                .listeners(Listener.inherited("client", 9092).plainUsers(PlainUsers.inSecret("users", "app")));
        given.put("INHERITED_BROKER_JAAS", SCRAM + " username=\"b\" password=\"4\";");
        given.put("PLAIN_PASSWORD_client_app", "5");

        try (LocalCluster running = start(scram)) {
            String at = at(running, "CLIENT", "SASL_PLAINTEXT");

            assertThat(user(at, "PLAIN", "app", "5").writes("invoices")).isEqualTo(DONE);
            assertThat(tools(scram, at).logsIn()).isEqualTo(DONE);
        }
    }

    private static KafkaCluster cluster(int brokers) {
        return KafkaCluster.named("logins")
                .namespace("kafka")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(brokers));
    }

    private void mount(String owner) {
        String secret = "/etc/kafka-tls/" + owner + "/";
        given.put(secret + "tls.key", certificate.key());
        given.put(secret + "tls.crt", certificate.chain());
        given.put(secret + "ca.crt", certificate.chain());
    }

    private LocalCluster start(KafkaCluster cluster) throws IOException, InterruptedException {
        return LocalCluster.start(cluster, claims, given);
    }

    /** Client properties without a login. */
    private String at(LocalCluster running, String listener, String protocol) {
        return PropertiesText.of(Map.of(
                "bootstrap.servers",
                running.brokers().get(0).address(listener),
                "security.protocol",
                protocol,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                certificate.chain()));
    }

    private String withKey() {
        return PropertiesText.of(Map.of(
                "ssl.keystore.type", "PEM",
                "ssl.keystore.key", certificate.key(),
                "ssl.keystore.certificate.chain", certificate.chain()));
    }

    private static KafkaUser tools(KafkaCluster cluster, String at) throws IOException {
        return new KafkaUser(at
                + PodVariables.with(Map.of(), AdminConfig.of(Layout.of(cluster).brokers())));
    }

    private static KafkaUser user(String at, String mechanism, String name, String password) throws IOException {
        String quoted = password.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
        String entry =
                (mechanism.equals("PLAIN") ? PLAIN : SCRAM) + " username=\"" + name + "\" password=\"" + quoted + "\";";
        return new KafkaUser(at + PropertiesText.of(Map.of("sasl.mechanism", mechanism, "sasl.jaas.config", entry)));
    }
}
