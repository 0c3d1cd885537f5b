package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users, ACLs and Secrets of a broker with logins. */
class UserProvisioningTest {
    private static final String NOTHING_TO_DO = """
            done: 0 topics and 1 application are as described, 0 changes
            exit code 0""";

    @TempDir
    private static Path folder;

    private static SecuredBroker broker;
    private static FakeSecrets secrets;
    private static KafkaUser admin;

    private Provisioning described;

    @BeforeAll
    static void start() throws Exception {
        broker = new SecuredBroker(folder);
        secrets = new FakeSecrets();
        admin = KafkaUser.at(broker.admin());
        admin.createTopic("orders");
        admin.createTopic("invoices-2026");
        admin.createTopic("salaries");
    }

    @AfterAll
    static void stop() {
        secrets.close();
        broker.close();
    }

    /** Removes the users that other tests have left. */
    @BeforeEach
    void removeAll() throws IOException, InterruptedException {
        // The broker runs already, and a missing Secret never appears.
        described = new Provisioning(folder, broker.admin(), secrets.api()).patience(0);
        described.run("apply");
        secrets.create("billing-kafka");
    }

    private Provisioning billing(String... lines) throws IOException {
        String authority = described.file("ca.crt", broker.authority()).toString();
        return described.application(
                "billing",
                "user=billing",
                "scram=true",
                "secret=billing-kafka",
                "authority=" + authority,
                "client.bootstrap.servers=" + broker.clients(),
                "client.security.protocol=SASL_SSL",
                String.join("\n", lines));
    }

    @Test
    void anApplicationMayDoWhatIsDescribedAndNothingElse() throws IOException, InterruptedException {
        billing("consumes=orders", "groups=billing*", "produces=invoices-*", "transactional.ids=billing");

        assertThat(described.run("apply")).isEqualTo("""
                Secret billing-kafka: bootstrap.servers, ca.crt, client.properties, password, user written
                user billing: managed by this description
                user billing: may read group billing*
                user billing: may read topic orders
                user billing: may write topic invoices-*
                user billing: may write transactional id billing
                user billing: password set
                done: 0 topics and 1 application are as described, 7 changes
                exit code 0""");
        assertThat(described.run("verify")).isEqualTo(NOTHING_TO_DO);
        assertThat(described.run("apply")).isEqualTo(NOTHING_TO_DO);

        Map<String, String> secret = secrets.read("billing-kafka");
        assertThat(secret)
                .containsEntry("user", "billing")
                .containsEntry("ca.crt", broker.authority())
                .containsEntry("bootstrap.servers", broker.clients());
        assertThat(secret.get("password")).matches("[A-Za-z0-9]{32}");
        KafkaUser billing = new KafkaUser(secret.get("client.properties"));
        assertThat(billing.writes("invoices-2026")).isEqualTo("done");
        assertThat(billing.writesInTransactions("billing", "invoices-2026")).isEqualTo("done");
        assertThat(billing.writes("orders")).isEqualTo("TopicAuthorizationException");
        assertThat(billing.writesInTransactions("other", "invoices-2026"))
                .isEqualTo("TransactionalIdAuthorizationException");
        admin.writes("orders");
        assertThat(billing.reads("orders", "billing-1", "classic")).isEqualTo("done");
        if (!KafkaJars.version().startsWith("3.")) {
            assertThat(billing.reads("orders", "billing-2", "consumer")).isEqualTo("done");
        }
        assertThat(billing.reads("orders", "other", "classic")).isEqualTo("GroupAuthorizationException");
        assertThat(billing.reads("salaries", "billing-1", "classic")).isEqualTo("TopicAuthorizationException");
    }

    /** Two clusters with the same name have equal labels, and each Job would point the application to its own cluster. */
    @Test
    void aSecretInAnotherNamespaceBelongsToOneCluster() throws IOException, InterruptedException {
        billing("consumes=orders", "cluster=shop", "namespace=kafka").run("apply");
        assertThat(secrets.read("billing-kafka")).containsEntry("cluster", "kafka/shop");

        described.file("namespace", "staging");

        assertThat(described.run("apply")).isEqualTo("""
                problem: application billing: Secret kafka/billing-kafka is already used by an application of the cluster kafka/shop. \
                Give one of the applications another Secret with secret(…)
                exit code 1""");
    }

    @Test
    void anOAuthClientGetsItsCredentialsAndNoPassword() throws IOException, InterruptedException {
        secrets.create("oauth");
        secrets.put("oauth", "client-id", "billing");
        described.application(
                "billing",
                "user=0f3c",
                "secret=billing-kafka",
                "oauth.secret=oauth",
                "oauth.scope=a b",
                "client.sasl.oauthbearer.token.endpoint.url=https://login.example.com/token");
        assertThat(described.run("apply"))
                .contains("problem: application billing: Secret oauth has no client-id and client-secret.");

        secrets.put("oauth", "client-secret", "a\"b\n");

        assertThat(described.run("apply")).doesNotContain("password").endsWith("exit code 0");
        assertThat(secrets.read("billing-kafka"))
                .containsEntry(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                                + " clientId=\"billing\" clientSecret=\"a\\\"b\" scope=\"a b\";")
                .containsEntry(
                        "java.options",
                        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://login.example.com/token");
    }

    @Test
    void anOwnerMayDoAll() throws IOException, InterruptedException {
        billing("owns=invoices-*").run("apply");

        KafkaUser billing = new KafkaUser(secrets.read("billing-kafka").get("client.properties"));
        billing.createTopic("invoices-2027");
        assertThat(billing.writes("invoices-2027")).isEqualTo("done");
    }

    /** cert-manager renews the certificate, so clients read it from the path where they mount their Secret. */
    @Test
    void whoHasACertificateReadsItFromHisSecret() throws IOException, InterruptedException {
        Path mounted = Files.createDirectories(folder.resolve("mounted"));
        Files.writeString(mounted.resolve("tls.crt"), broker.authority());
        Files.writeString(mounted.resolve("tls.key"), broker.key());
        secrets.put("billing-kafka", "tls.key", broker.key());
        described.application(
                "billing",
                "user=CN=broker",
                "produces=orders",
                "secret=billing-kafka",
                "client.bootstrap.servers=" + broker.certified(),
                "client.security.protocol=SSL",
                "client.config.providers=dir",
                "client.config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider",
                "client.ssl.keystore.type=PEM",
                "client.ssl.keystore.certificate.chain=${dir:" + mounted + ":tls.crt}",
                "client.ssl.keystore.key=${dir:" + mounted + ":tls.key}",
                "client.ssl.truststore.type=PEM",
                "client.ssl.truststore.certificates=${dir:" + mounted + ":tls.crt}");

        assertThat(described.run("apply")).isEqualTo("""
                Secret billing-kafka: bootstrap.servers, client.properties, user written
                user CN=broker: managed by this description
                user CN=broker: may write topic orders
                done: 0 topics and 1 application are as described, 3 changes
                exit code 0""");
        assertThat(described.run("apply")).isEqualTo(NOTHING_TO_DO);
        KafkaUser certified = new KafkaUser(secrets.read("billing-kafka").get("client.properties"));
        assertThat(certified.writes("orders")).isEqualTo("done");
        assertThat(certified.writes("salaries")).isEqualTo("TopicAuthorizationException");
    }

    @Test
    void rightsAndUsersThatAreNoLongerDescribedAreTaken() throws IOException, InterruptedException {
        admin.setPassword("stranger", "secret");
        admin.allowRead("stranger", "orders");
        billing("consumes=orders", "produces=orders").run("apply");

        assertThat(billing("consumes=orders").run("apply")).isEqualTo("""
                user billing: may no longer write topic orders
                done: 0 topics and 1 application are as described, 1 change
                exit code 0""");
        assertThat(described.withoutApplication("billing").run("apply")).isEqualTo("""
                user billing: password removed
                user billing: may no longer read topic orders
                user billing: removed
                done: 0 topics and 0 applications are as described, 3 changes
                exit code 0""");
        assertThat(admin.acls())
                .contains("User:stranger READ TOPIC orders")
                .noneMatch(right -> right.startsWith("User:billing "));
        assertThat(admin.users()).contains("stranger").doesNotContain("billing");
    }

    @Test
    void usersOfOthersKeepWhatTheyHave() throws IOException, InterruptedException {
        admin.setPassword("clerk", "secret");
        admin.allowRead("clerk", "salaries");
        billing("user=clerk", "consumes=orders");
        String problems = """
                problem: application billing: Kafka has a password for user clerk but Secret billing-kafka has no password. A new password would cut off running clients. Put the current password into the Secret, or overwrite it in Kafka with kafka-configs.sh \
                --alter --entity-type users --entity-name clerk --add-config "SCRAM-SHA-512=[iterations=4099,password=$(openssl rand -hex 16)]"
                problem: user clerk: has ACLs that are missing from the description. Add them there, or remove them with kafka-acls.sh \
                --remove --allow-principal User:clerk --operation Read --topic salaries
                exit code 1""";

        assertThat(described.run("apply")).isEqualTo("user clerk: may read topic orders\n" + problems);
        assertThat(described.run("apply")).isEqualTo(problems);

        secrets.put("billing-kafka", "password", "typo");
        assertThat(described.run("apply"))
                .startsWith(
                        "problem: application billing: Kafka has a password for user clerk but it differs from the password in Secret"
                                + " billing-kafka. A new password would cut off running clients");

        secrets.put("billing-kafka", "password", "secret");
        assertThat(billing("user=clerk", "consumes=orders,salaries").run("apply"))
                .isEqualTo("""
                Secret billing-kafka: bootstrap.servers, ca.crt, client.properties, user written
                user clerk: managed by this description
                user clerk: may describe topic salaries
                done: 0 topics and 1 application are as described, 3 changes
                exit code 0""");
    }

    @Test
    void aSecondMechanismFollowsANewPasswordAndGoesWithItsUser() throws IOException, InterruptedException {
        secrets.put("billing-kafka", "password", "leaked");
        billing("consumes=orders").run("apply");
        admin.setPassword("billing", "leaked", ScramMechanism.SCRAM_SHA_256);
        admin.waitForBroker();
        KafkaUser before = withSha256();
        assertThat(before.logsIn()).isEqualTo("done");

        secrets.put("billing-kafka", "password", "rotated");
        assertThat(described.run("apply"))
                .containsOnlyOnce("user billing: password set")
                .endsWith("exit code 0");
        assertThat(before.logsIn()).isEqualTo("SaslAuthenticationException");
        assertThat(withSha256().logsIn()).isEqualTo("done");

        assertThat(described.withoutApplication("billing").run("apply")).isEqualTo("""
                user billing: password removed
                user billing: may no longer read topic orders
                user billing: removed
                done: 0 topics and 0 applications are as described, 3 changes
                exit code 0""");
        assertThat(admin.users()).doesNotContain("billing");
    }

    @Test
    void aUserWithOnlySha256IsTakenOverWithItsPassword() throws IOException, InterruptedException {
        admin.setPassword("veteran", "secret", ScramMechanism.SCRAM_SHA_256);
        secrets.put("billing-kafka", "password", "typo");
        assertThat(billing("user=veteran").run("apply"))
                .contains("for user veteran but only for SCRAM-SHA-256.")
                .endsWith(
                        "--entity-name veteran --add-config \"SCRAM-SHA-256=[iterations=4099,password=$(openssl rand -hex 16)]\"\nexit code 1");

        secrets.put("billing-kafka", "password", "secret");

        assertThat(described.run("apply"))
                .contains("user veteran: password set")
                .endsWith("exit code 0");
        assertThat(described.run("apply")).isEqualTo(NOTHING_TO_DO);
        assertThat(withSha256().logsIn()).isEqualTo("done");
    }

    @Test
    void eachMechanismOfAnotherUserGetsItsOwnCommand() throws IOException, InterruptedException {
        admin.setPassword("both", "secret");
        admin.setPassword("both", "secret", ScramMechanism.SCRAM_SHA_256);

        assertThat(billing("user=both").run("apply")).endsWith("""
                 kafka-configs.sh --alter --entity-type users --entity-name both --add-config "SCRAM-SHA-256=[iterations=4099,password=$(openssl rand -hex 16)]"; \
                kafka-configs.sh --alter --entity-type users --entity-name both --add-config "SCRAM-SHA-512=[iterations=4099,password=$(openssl rand -hex 16)]"
                exit code 1""");
    }

    private static KafkaUser withSha256() throws IOException {
        return new KafkaUser(secrets.read("billing-kafka").get("client.properties") + "\nsasl.mechanism=SCRAM-SHA-256");
    }

    @Test
    void commandsForAclsCanBeCopied() throws IOException, InterruptedException {
        admin.denyDescribeConfigs("guest", "10.0.0.1", "it's");

        assertThat(billing("user=guest").run("apply")).endsWith("""
                problem: user guest: has ACLs that are missing from the description. Add them there, or remove them with kafka-acls.sh \
                --remove --deny-principal User:guest --deny-host 10.0.0.1 --operation DescribeConfigs --topic 'it'\\''s' \
                --resource-pattern-type prefixed
                exit code 1""");
    }

    @Test
    void passwordsAreMadeOnceAndReplacedByThoseOfAnotherSecret() throws IOException, InterruptedException {
        String awkward = "a\\b\"c=#! \u00e4\n";
        secrets.beforeTheNextWrite(() -> secrets.put("billing-kafka", "password", awkward));
        assertThat(billing().run("apply")).endsWith("exit code 0");
        assertThat(secrets.read("billing-kafka")).containsEntry("password", awkward);
        assertThat(described.run("apply")).isEqualTo(NOTHING_TO_DO);

        secrets.create("new");
        secrets.put("new", "password", "rotated");
        assertThat(billing("password.secret=new").run("apply")).isEqualTo("""
                Secret billing-kafka: client.properties, password written
                user billing: password set
                done: 0 topics and 1 application are as described, 2 changes
                exit code 0""");
        assertThat(described.run("apply")).isEqualTo(NOTHING_TO_DO);
    }

    @Test
    void aSecretIsOfOneCluster() throws IOException, InterruptedException {
        secrets.createFor("shop", "shared");

        assertThat(billing("secret=shared", "cluster=bank").run("apply")).isEqualTo("""
                problem: application billing: Secret shared is already used by an application of the cluster shop. Give one of the applications another Secret with secret(…)
                exit code 1""");
        assertThat(billing("secret=shared", "cluster=shop").run("apply")).endsWith("exit code 0");
    }

    @Test
    void aMissingSecretIsAProblem() throws IOException, InterruptedException {
        assertThat(billing("secret=missing").run("apply")).isEqualTo("""
                problem: application billing: Secret missing does not exist. Create it, or check the tool that should create it, then run this Job again
                exit code 1""");
    }

    @Test
    @Tag("thorough")
    void aWrongLoginFailsAtOnce() throws IOException, InterruptedException {
        billing().run("apply");
        String client = secrets.read("billing-kafka").get("client.properties");
        described
                .with("BOOTSTRAP_SERVERS", broker.clients())
                .with("ADMIN_CONFIG", described.file("admin", client).toString());

        assertThat(described.run("apply")).isEqualTo("""
                problem: this Job lacks permissions in Kafka (ClusterAuthorizationException). Add the Job's user to \
                super.users of the brokers
                exit code 1""");
        String wrong = client.replace("password\\=\"", "password\\=\"x");
        assertThat(described
                        .with("ADMIN_CONFIG", described.file("admin", wrong).toString())
                        .run("apply"))
                .isEqualTo("""
                        problem: Kafka refuses the login of this Job: Authentication failed during authentication due to \
                        invalid credentials with SASL mechanism SCRAM-SHA-512: correct the user, password or certificate in \
                        the file that ADMIN_CONFIG names
                        exit code 1""");
    }
}
