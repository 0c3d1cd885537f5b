package io.github.kafkak8s.check.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.provisioning.Application;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What pods share with those of the installation before contradicts nothing else. */
class InheritedRulesTest {
    private static final Inherited OPEN = Inherited.between("INTERNAL", 9094);
    private static final Inherited LOGINS = OPEN.passwords("old").clientUsers("user1");
    private static final Listener CLIENT = Listener.inherited("client", 9092);

    private static KafkaCluster taken(Inherited inherited, Listener... listeners) {
        return KafkaCluster.named("shop").security(s -> s.inherited(inherited)).listeners(listeners);
    }

    @Test
    void wrongPortsAreAlwaysNamedInTheSameOrder() {
        assertThat(Check.problems(taken(Inherited.between("INTERNAL", 80).controllerPort(81))))
                .extracting(Problem::path)
                .containsExactly("security.inherited.port", "security.inherited.controllerPort");
    }

    static Stream<Arguments> problems() {
        return Stream.of(
                arguments(
                        taken(Inherited.between("internal", 9094)),
                        "security.inherited.listener: \"internal\" must start with a letter and have at most 64"),
                arguments(
                        taken(Inherited.between("METRICS", 9094)),
                        "\"METRICS\" is a name that the generator reserves."),
                arguments(
                        taken(Inherited.between("INTERNAL", 80)),
                        "security.inherited.port: 80 is outside the range for unprivileged containers, 1024 to 65535"),
                arguments(
                        taken(Inherited.between("INTERNAL", 5555)),
                        "security.inherited.port: 5555 is already the port for JMX."),
                arguments(taken(Inherited.between("INTERNAL", 9093)), "9093 is also the controller port."),
                arguments(taken(OPEN, Listener.plaintext("client", 9094)), "have the same port."),
                arguments(taken(OPEN, Listener.plaintext("internal", 9092)), "have the same name."),
                arguments(
                        taken(OPEN.passwords("old"), Listener.plaintext("internal", 9094)), "Use Listener.inherited."),
                arguments(taken(OPEN.clientUsers("a"), CLIENT), "clientUsers: require passwords(…)."),
                arguments(taken(LOGINS, Listener.plaintext("client", 9092)), "clientUsers: have no effect"),
                arguments(taken(LOGINS.clientUsers("a", "a"), CLIENT), "clientUsers[a]: is listed twice, or"),
                arguments(taken(LOGINS.clientUsers("a\"; x"), CLIENT), "users[a\"; x]: is not a valid user name"),
                arguments(taken(OPEN.users("admin", "admin")), "users: have no effect without passwords(…)."),
                arguments(
                        taken(OPEN.controllerPort(9097)).coordination(ZooKeeper.external("zk:2181")),
                        "controllerPort: the controller port and the controller user have no effect with ZooKeeper."),
                arguments(taken(LOGINS.passwords("Old_Secret"), CLIENT), "security.inherited.passwords"),
                arguments(KafkaCluster.named("shop").listeners(CLIENT), "listeners: contain Listener.inherited"),
                arguments(
                        taken(OPEN).security(s -> s.certificates(Certificates.issuedBy("ca"))),
                        "security.inherited: has no effect"),
                arguments(
                        taken(LOGINS, CLIENT)
                                .security(s -> s.certificates(Certificates.issuedBy("ca"))
                                        .step(TlsStep.OFFERED)),
                        "security.acls: would lock out users who log in without TLS"),
                arguments(
                        taken(LOGINS, CLIENT)
                                .applications(Application.named("billing").consumes("a")),
                        "without TLS"),
                arguments(taken(LOGINS, CLIENT).companions(KafkaExporter.standard()), "without TLS"),
                arguments(
                        taken(LOGINS, CLIENT)
                                .brokers(KafkaCluster.named("a").brokers().config(c -> c.set("config.providers", "x"))),
                        "brokers.config[config.providers]: is set by the generator"),
                arguments(
                        taken(LOGINS, CLIENT)
                                .brokers(KafkaCluster.named("a")
                                        .brokers()
                                        .config(c -> c.set(
                                                        "authorizer.class.name",
                                                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                                                .set("super.users", "User:ANONYMOUS"))),
                        "Set super.users=User:inter_broker_user;User:controller_user"));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String problem) {
        assertThat(Check.problems(cluster).stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .contains(problem);
    }

    @Test
    void whatInstallationsHaveIsAllowed() {
        assertThat(Check.problems(taken(LOGINS, CLIENT))).isEmpty();
        assertThat(Check.problems(taken(Inherited.between("PLAINTEXT", 9092), Listener.plaintext("plaintext", 9092))))
                .isEmpty();
        assertThat(Check.problems(taken(LOGINS, CLIENT, Listener.scram("public", 9095))
                        .security(s -> s.certificates(Certificates.issuedBy("ca"))
                                .acls(false)
                                .step(TlsStep.USED))))
                .isEmpty();
    }
}
