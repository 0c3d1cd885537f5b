package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.TlsStep;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No update takes a login away without saying so. */
class LoginChangesTest {
    private static final Inherited OPEN = Inherited.between("INTERNAL", 9094);
    private static final Listener CLIENT = Listener.inherited("client", 9092);
    private static final Listener SECURE = Listener.scram("secure", 9095).certificates(Certificates.secret("tls"));
    private static final PlainUsers BOTH = PlainUsers.inSecret("users", "a", "b");
    private static final PlainUsers ONE = PlainUsers.inSecret("users", "b");
    private static final PlainUsers ENTRY = PlainUsers.jaas("users", "entry");

    private static KafkaCluster taken(Inherited inherited, Listener... listeners) {
        return DEDICATED.security(s -> s.inherited(inherited)).listeners(listeners);
    }

    private static KafkaCluster with(PlainUsers users) {
        return taken(OPEN, SECURE.plainUsers(users));
    }

    private static KafkaCluster offered(KafkaCluster cluster) {
        return cluster.security(s -> s.certificates(Certificates.issuedBy("ca")).step(TlsStep.OFFERED));
    }

    static Stream<Arguments> refused() {
        Inherited shared = Inherited.between("CLIENT", 9092).passwords("old");
        Inherited jaas = OPEN.jaas("old");
        return Stream.of(
                arguments(with(BOTH), with(ONE), "log in with PLAIN as a would be cut off."),
                arguments(with(BOTH), taken(OPEN, SECURE), "log in with PLAIN as a, b would be cut off."),
                arguments(with(ENTRY), taken(OPEN, SECURE), "as the users of a JAAS entry would be cut off."),
                arguments(
                        taken(shared, CLIENT.plainUsers(ONE), SECURE),
                        taken(shared, CLIENT, SECURE),
                        "log in with PLAIN as b would be cut off."),
                arguments(taken(OPEN, SECURE.scramSha256()), taken(OPEN, SECURE), "Keep scramSha256()"),
                arguments(taken(jaas, CLIENT), taken(OPEN.jaas("new"), CLIENT), "login with PLAIN of the Secret old"),
                arguments(
                        taken(jaas, CLIENT),
                        taken(jaas.logins(Login.SCRAM_SHA_512, Login.PLAIN), CLIENT),
                        "login with SCRAM-SHA-512 of the Secret old"),
                arguments(with(ONE), offered(with(ONE)), "Add acls(false)"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource
    void refused(KafkaCluster before, KafkaCluster after, String message) {
        assertThat(changes(before, after).refusals()).singleElement().asString().contains(message);
    }

    @Test
    void moreLoginsCutNobodyOff() {
        Changes changes = changes(with(ONE), taken(OPEN, SECURE.plainUsers(BOTH).scramSha256()));

        assertThat(changes.refusals()).isEmpty();
        assertThat(changes.remedies()).noneMatch(note -> note.contains("PLAIN"));
    }

    static Stream<Arguments> onlyTheSecretsKnow() {
        return Stream.of(
                arguments(ONE, ENTRY), arguments(ENTRY, ONE), arguments(ONE, PlainUsers.inSecret("other", "b")));
    }

    @ParameterizedTest
    @MethodSource
    void onlyTheSecretsKnow(PlainUsers before, PlainUsers after) {
        Changes changes = changes(with(before), with(after));

        assertThat(changes.refusals()).isEmpty();
        assertThat(changes.remedies()).anyMatch(note -> note.contains("now come from a different Secret or key"));
    }

    static Stream<Inherited> theStepsToTlsStayOpen() {
        return Stream.of(OPEN, OPEN.jaas("old"));
    }

    @ParameterizedTest
    @MethodSource
    void theStepsToTlsStayOpen(Inherited inherited) {
        KafkaCluster taken = taken(inherited, SECURE.plainUsers(ONE));
        KafkaCluster offered = offered(taken).security(s -> s.acls(false));
        KafkaCluster used = offered.security(s -> s.step(TlsStep.USED));
        KafkaCluster secured = DEDICATED
                .security(s -> s.certificates(Certificates.issuedBy("ca")).acls(false))
                .listeners(SECURE.plainUsers(ONE));

        assertThat(changes(taken, offered).refusals()).isEmpty();
        assertThat(changes(offered, used).refusals()).isEmpty();
        assertThat(changes(used, secured).refusals()).isEmpty();
    }
}
