package io.github.kafkak8s.check.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each login that a description names has one place in Kafka's settings. */
class LoginRulesTest {
    private static final PlainUsers LISTED = PlainUsers.inSecret("users", "a");
    private static final PlainUsers ENTRY = PlainUsers.jaas("users", "entry");
    private static final Listener SCRAM = Listener.scram("client", 9092);
    private static final Listener OWN = SCRAM.certificates(Certificates.secret("tls"));
    private static final Listener CLIENT = Listener.inherited("client", 9092);
    private static final Inherited OPEN = Inherited.between("INTERNAL", 9094);
    private static final Inherited SHARED = Inherited.between("CLIENT", 9092);

    private static KafkaCluster secured(Listener listener) {
        return KafkaCluster.named("shop")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(listener);
    }

    private static KafkaCluster taken(Inherited inherited, Listener listener) {
        return KafkaCluster.named("shop").security(s -> s.inherited(inherited)).listeners(listener);
    }

    private static KafkaCluster with(KafkaCluster cluster, String key, String value) {
        return cluster.brokers(Brokers.of(3).config(c -> c.set(key, value)));
    }

    private static KafkaCluster offered(KafkaCluster cluster) {
        return cluster.security(s -> s.certificates(Certificates.issuedBy("ca")).step(TlsStep.OFFERED));
    }

    static Stream<Arguments> problems() {
        String onlyFor = "listeners[client].plainUsers: apply only to Listener.scram and Listener.inherited.";
        Tokens tokens = Tokens.issuedBy("https://a.example")
                .jwks("https://a.example/keys")
                .audience("kafka");
        return Stream.of(
                arguments(
                        secured(SCRAM.plainUsers(PlainUsers.jaas("users", "Module required user_a=\"hunter2\";"))),
                        "user_a=\"***\";"),
                arguments(
                        secured(SCRAM.kafkaName("a b")),
                        "listeners[client].kafkaName: \"a b\" must start with a letter"),
                arguments(
                        secured(SCRAM.kafkaName("CONTROLLER")),
                        "\"CONTROLLER\" is already the name of another listener."),
                arguments(
                        secured(SCRAM)
                                .listeners(SCRAM, Listener.scram("other", 9095).kafkaName("CLIENT")),
                        "\"CLIENT\" is already the name of another listener."),
                arguments(secured(Listener.plaintext("client", 9092).plainUsers(LISTED)), onlyFor),
                arguments(secured(Listener.mutualTls("client", 9092).plainUsers(LISTED)), onlyFor),
                arguments(secured(Listener.oauth("client", 9092, tokens).plainUsers(ENTRY)), onlyFor),
                arguments(secured(Listener.mutualTls("client", 9092).scramSha256()), "applies only to Listener.scram."),
                arguments(taken(OPEN, CLIENT.scramSha256()), "Listener.inherited always accepts SCRAM-SHA-256."),
                arguments(secured(SCRAM.plainUsers(PlainUsers.inSecret("users"))), "plainUsers: list no user."),
                arguments(secured(SCRAM.plainUsers(PlainUsers.inSecret("U_", "a"))), "plainUsers.secret: "),
                arguments(secured(SCRAM.plainUsers(PlainUsers.inSecret("u", "a", "a"))), "[a]: is listed twice."),
                arguments(secured(SCRAM.plainUsers(PlainUsers.inSecret("u", "a@b"))), "or use PlainUsers.jaas."),
                arguments(secured(SCRAM.plainUsers(PlainUsers.inSecret("u", "ANONYMOUS"))), "all unauthenticated"),
                arguments(secured(SCRAM.plainUsers(PlainUsers.jaas("u", ".."))), "key: \"..\" is not a valid key"),
                arguments(
                        taken(OPEN.passwords("old").clientUsers("b"), CLIENT.plainUsers(LISTED)),
                        "cannot be combined with clientUsers(…)"),
                arguments(taken(SHARED.jaas("old"), CLIENT.plainUsers(LISTED)), "to the key broker of the Secret old."),
                arguments(taken(SHARED.passwords("old"), CLIENT.plainUsers(ENTRY)), "Use PlainUsers.inSecret, or"),
                arguments(
                        taken(SHARED.passwords("old").users("a", "c"), CLIENT.plainUsers(LISTED)),
                        "plainUsers[a]: is the broker user"),
                arguments(taken(SHARED, CLIENT), "their authentication differs. Use Listener.plaintext."),
                arguments(taken(OPEN.jaas("old").passwords("old"), CLIENT), "jaas: cannot be combined with passwords"),
                arguments(taken(OPEN.jaas("old").users("a", "b"), CLIENT), "users: have no effect without passwords"),
                arguments(taken(OPEN.jaas("old").logins(Login.NONE, Login.NONE), CLIENT), "jaas: has no effect"),
                arguments(taken(OPEN, SCRAM), "needs certificates. Add certificates(Certificates.secret(…)) to"),
                arguments(KafkaCluster.named("shop").listeners(OWN), "needs certificates. Add security("),
                arguments(offered(taken(OPEN, CLIENT)), "security.acls: would lock out users"),
                arguments(
                        taken(OPEN, OWN)
                                .topics(Topic.named("a"))
                                .applications(Application.named("billing").consumes("a")),
                        "needs ACLs, which require the cluster's own certificates."),
                arguments(with(taken(OPEN.jaas("old"), OWN), "config.providers", "file"), "is set by the generator"),
                arguments(
                        with(secured(SCRAM.plainUsers(LISTED)), "config.providers.plainusers.class", "a.B"),
                        "is set by the generator"),
                arguments(with(taken(OPEN, OWN), "ssl.client.auth", "none"), "is set by the generator"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void problems(KafkaCluster cluster, String message) {
        assertThat(Check.problems(cluster)).singleElement().asString().contains(message);
    }

    @Test
    void providersMustKeepTheOneOfInheritedPasswords() {
        KafkaCluster cluster = offered(taken(OPEN.passwords("old"), CLIENT)).security(s -> s.acls(false));

        assertThat(Check.advice(with(cluster, "config.providers", "file")).toString())
                .contains("Add env to the list.");
        assertThat(Check.advice(with(cluster, "config.providers", "file,env")).toString())
                .doesNotContain("Add env");
    }

    static Stream<KafkaCluster> valid() {
        return Stream.of(
                taken(OPEN, CLIENT),
                taken(OPEN, CLIENT.plainUsers(LISTED)),
                taken(SHARED.passwords("old"), CLIENT.plainUsers(LISTED)),
                taken(SHARED.jaas("old").logins(Login.SCRAM_SHA_256, Login.NONE), CLIENT.plainUsers(ENTRY)),
                with(taken(OPEN, OWN.plainUsers(ENTRY)), "config.providers", "file"),
                with(taken(OPEN, OWN), "ssl.enabled.protocols", "TLSv1.3"));
    }

    @ParameterizedTest
    @MethodSource
    void valid(KafkaCluster cluster) {
        assertThat(Check.problems(cluster)).isEmpty();
    }
}
