package io.github.kafkak8s.check.provisioning;

import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.CleanupPolicy;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about applications and about what runs beside them, with the exact message that users see. */
class ApplicationRulesTest {
    private static final Application BILLING = Application.named("billing").consumes("orders");
    private static final KafkaCluster SECURED = kraft().topics(Topic.named("orders"))
            .security(s -> s.certificates(Certificates.issuedBy("ca")).superUsers("ops"))
            .listeners(
                    Listener.scram("client", 9092),
                    Listener.mutualTls("jobs", 9095),
                    Listener.scram("public", 9094).access(Access.loadBalancers("example.com")));

    static Stream<Arguments> applications() {
        return Stream.of(
                arguments(
                        SECURED.applications(Application.named("Billing").consumes("orders")),
                        "applications[Billing]: is not a valid name. Use at most 63 lower-case letters, digits and"
                                + " \"-\", starting with a letter and not ending with \"-\", e.g. \"billing\"."),
                arguments(
                        SECURED.applications(BILLING, BILLING),
                        "applications[billing]: the name \"billing\" is already used by another application."
                                + " Give each application a unique name."),
                arguments(
                        SECURED.applications(Application.named("ops").produces("orders")),
                        "applications[ops]: is also listed in security.superUsers, so ACLs would not restrict it."
                                + " Use a different name, or remove it from superUsers."),
                arguments(
                        SECURED.applications(Application.named("billing")),
                        "applications[billing]: does not use any topic."
                                + " Add consumes(…) or produces(…), or remove the application."),
                arguments(
                        SECURED.applications(Application.named("billing").consumes("order")),
                        "applications[billing].consumes: \"order\" is not a topic in the description."
                                + " Did you mean \"orders\"? Add Topic.named(\"order\") to topics, or correct the name."),
                arguments(
                        SECURED.topics(Topic.named("orders").deleted()).applications(BILLING),
                        "applications[billing].consumes: \"orders\" is marked as deleted."
                                + " Stop using the topic here, or remove deleted() from the topic."),
                arguments(
                        SECURED.applications(BILLING.groups("a b").transactionalIds("a,b")),
                        "applications[billing].transactionalIds: \"a,b\" is not a valid name or prefix."
                                + " Use ASCII characters other than \",\"."),
                arguments(
                        SECURED.applications(Application.named("billing").owns("*")),
                        "applications[billing].owns: \"*\" also matches the names that other applications use."
                                + " Use a prefix for this application, such as \"billing-*\"."),
                arguments(
                        SECURED.applications(BILLING.listener("clients")),
                        "applications[billing].listener: \"clients\" is not a listener of this cluster."
                                + " Use one of client, jobs."),
                arguments(
                        SECURED.security(s -> s.acls(false).superUsers(new String[0]))
                                .applications(BILLING),
                        "applications[billing]: needs ACLs, but they are turned off, so every client has full"
                                + " access. Remove security.acls(false), or remove the application."),
                arguments(
                        SECURED.applications(BILLING.passwordSecret("My_Secret")),
                        "applications[billing].passwordSecret: \"My_Secret\" is not a valid Secret name. Use at"
                                + " most 253 lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or"
                                + " digit."),
                arguments(
                        SECURED.applications(BILLING.listener("jobs").passwordSecret("vault")),
                        "applications[billing].passwordSecret: has no effect, because the listener jobs"
                                + " authenticates clients with certificates. Remove it."),
                arguments(
                        SECURED.applications(BILLING.subject("CN=billing")),
                        "applications[billing].subject: has no effect, because the listener client authenticates"
                                + " clients with passwords. Remove it."),
                arguments(
                        SECURED.security(s -> s.certificates(
                                        Certificates.secret("tls").subject("CN=kafka")))
                                .applications(BILLING.listener("jobs")),
                        "applications[billing].subject: is missing. No client certificate is generated for the"
                                + " listener jobs, so the ACLs need the subject of your certificate. Add subject(\"CN=billing\")."),
                arguments(
                        SECURED.applications(Application.named("orders-test").owns("x"))
                                .provisioning(p -> p.testClients("orders")),
                        "provisioning.testClients: the name \"orders-test\" is already used by another application."
                                + " Give each application a unique name."),
                arguments(
                        SECURED.applications(
                                BILLING.secret("same"),
                                Application.named("other").owns("x").secret("same")),
                        "applications[other].secret: \"same\" is already used by another application or by the"
                                + " cluster. Give each application its own Secret."),
                arguments(
                        SECURED.applications(
                                BILLING.secret("same"),
                                Application.named("other")
                                        .owns("x")
                                        .secret("same")
                                        .namespace("shop")),
                        "applications[other].secret: \"same\" is already used by another application or by the"
                                + " cluster. Give each application its own Secret. The name must differ even in"
                                + " another namespace."),
                arguments(
                        SECURED.applications(BILLING.secret("orders-tls")),
                        "applications[billing].secret: \"orders-tls\" is already used by another application or by"
                                + " the cluster. Give each application its own Secret."),
                arguments(
                        SECURED.imagePullSecrets("pull").applications(BILLING.secret("pull")),
                        "applications[billing].secret: \"pull\" is already used by another application or by the"
                                + " cluster. Give each application its own Secret."),
                arguments(
                        SECURED.listeners(Listener.plaintext("open", 9092), Listener.scram("client", 9094))
                                .applications(BILLING.listener("open")),
                        "applications[billing].listener: does not authenticate clients, so the ACLs would deny every"
                                + " request. Use a listener with TLS."),
                arguments(
                        SECURED.security(s -> s.superUsers("CN=ops"))
                                .applications(BILLING.listener("jobs").subject("CN=ops")),
                        "applications[billing]: is also listed in security.superUsers, so ACLs would not restrict"
                                + " it. Use a different name, or remove it from superUsers."),
                arguments(
                        kraft().name("a".repeat(46))
                                .brokers(Brokers.of(3).name("b"))
                                .topics(Topic.named("t")),
                        "name: is too long. With topics or applications, it becomes part of Job names and may have"
                                + " at most 45 characters. Shorten it by 1."),
                arguments(
                        SECURED.provisioning(p -> p.testClients("chaos")),
                        "provisioning.testClients: \"chaos\" is not a topic in the description."
                                + " Add Topic.named(\"chaos\") to topics, or correct the name."),
                arguments(
                        SECURED.applications(BILLING).provisioning(p -> p.testClients("orders")),
                        "provisioning.testClients: \"orders\" is used by applications[billing], which would receive"
                                + " the test records. Give the test clients their own topic."),
                arguments(
                        kraft().topics(Topic.named("chaos").cleanupPolicy(CleanupPolicy.COMPACT))
                                .provisioning(p -> p.testClients("chaos")),
                        "provisioning.testClients: \"chaos\" is compacted, so it rejects the test clients' records,"
                                + " which have no key. Use CleanupPolicy.DELETE."),
                arguments(
                        SECURED.security(s -> s.certificates(
                                        Certificates.secret("tls").subject("CN=kafka")))
                                .listeners(Listener.mutualTls("jobs", 9095))
                                .provisioning(p -> p.testClients("orders")),
                        "provisioning.testClients.subject: is missing. No client certificate is generated for the"
                                + " listener jobs, so the ACLs need the subject of your certificate."
                                + " Add a Listener.scram for this client."),
                arguments(
                        kraft().provisioning(p -> p.verification("@daily")),
                        "provisioning.verification: has nothing to verify. Add topics or applications, or remove it."));
    }

    @ParameterizedTest
    @MethodSource("applications")
    void refused(KafkaCluster cluster, String message) {
        assertThat(problems(cluster)).isEqualTo(message);
    }

    @Test
    void withoutAListenerInsideTheFixIsToAddOne() {
        KafkaCluster outside = SECURED.listeners(
                        Listener.scram("public", 9094).access(Access.loadBalancers("example.com")))
                .applications(BILLING.listener("client"));

        assertThat(problems(outside))
                .contains("\"client\" is not a listener of this cluster. Add Listener.scram(\"client\", 9092).");
    }

    /** Without a login, they could do nothing. */
    @Test
    void applicationsLogInWhereThereAreAcls() {
        KafkaCluster open = SECURED.listeners(Listener.plaintext("open", 9092), Listener.scram("client", 9094))
                .applications(BILLING);

        assertThat(problems(open)).isEmpty();
        assertThat(Layout.of(open).logins().get(0).listener().name()).isEqualTo("client");
    }

    @Test
    void topicsThatApplicationsMakeNeedNoDescription() {
        assertThat(problems(SECURED.applications(
                        Application.named("streams").consumes("orders").owns("streams-*"),
                        BILLING.consumes("streams-totals", "orders-*").produces("orders"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 6 * * *", "*/15 6-20 1,15 JAN-MAR MON,FRI", "@hourly"})
    void schedules(String schedule) {
        assertThat(problems(SECURED.provisioning(p -> p.verification(schedule))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "6:00", "0 6 * *", "0 6 * * * *", "61 6 * *", "@often"})
    void noSchedules(String schedule) {
        assertThat(problems(SECURED.provisioning(p -> p.verification(schedule))))
                .isEqualTo("provisioning.verification: \"" + schedule
                        + "\" is not a valid cron schedule. Write minute, hour, day, month and day of the week, e.g."
                        + " \"0 6 * * *\".");
    }

    @Test
    void aRateWithoutItsUnitGetsAdvice() {
        assertThat(Check.advice(SECURED.applications(BILLING.quota(q -> q.produceRate(Size.of("10")))))
                        .toString())
                .contains("applications[billing].quota.produceRate: allows only 10 bytes per second");
        assertThat(Check.advice(SECURED.applications(BILLING.quota(q -> q.consumeRate(Size.of("1Ki")))))
                        .toString())
                .doesNotContain("per second");
    }
}
