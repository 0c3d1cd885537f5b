package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the plan says when a listener stays, but its clients may no longer get in. */
class LoginNotesTest {
    private static final Tokens TOKENS = Tokens.issuedBy("https://login.example.com")
            .jwks("https://login.example.com/certs")
            .audience("kafka");

    private static List<String> notes(Listener before, Listener after) {
        KafkaCluster cluster = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.generated()));
        return changes(cluster.listeners(before), cluster.listeners(after)).notes();
    }

    @Test
    void anotherCertificate() {
        Listener client = Listener.scram("client", 9092);

        assertThat(notes(client.certificates(Certificates.issuedBy("public")), client))
                .contains("shop-broker, listener client: now shows the certificate in the Secret shop-generated-tls."
                        + " Clients that do not trust its CA cannot connect.");
    }

    @Test
    void otherTokens() {
        assertThat(notes(
                        Listener.oauth("client", 9092, TOKENS),
                        Listener.oauth("client", 9092, TOKENS.audience("x").principalClaim("azp"))))
                .filteredOn(note -> note.contains("listener client"))
                .satisfiesExactly(
                        note -> assertThat(note)
                                .startsWith("shop-broker, listener client: the audience of tokens changes."),
                        note -> assertThat(note).contains("another claim of the tokens now names the user."));
    }

    @Test
    void aNewHostRestartsContainersLater() {
        Listener outside = Listener.scram("public", 9094);
        Access.Addresses names = Access.addresses("kafka-{id}.example.com:9094");

        assertThat(notes(outside.access(names), outside.access(Access.addresses("broker-{id}.example.com:9094"))))
                .anyMatch(
                        note -> note.startsWith(
                                        "Secret shop-generated-tls: gets a new certificate for broker-0.example.com,")
                                && note.endsWith(
                                        "each Kafka container that still has the old certificate restarts, one at a time."));
    }

    @Test
    void aNewBootstrapHostRestartsContainersLater() {
        Access.Addresses names = Access.addresses("kafka-{id}.example.com:9094");
        Listener before = Listener.scram("public", 9094).access(names);
        Listener after = before.access(names.bootstrap("kafka.example.com:9094"));
        KafkaCluster issued = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.issuedBy("ca")));
        String note = "-tls: gets a new certificate for kafka.example.com. Within a week,";

        assertThat(notes(before, after)).anyMatch(text -> text.contains(note));
        assertThat(changes(issued.listeners(before), issued.listeners(after)).notes())
                .anyMatch(text -> text.contains(note));
    }

    @Test
    void aNewBootstrapServiceRestartsContainersLater() {
        KafkaCluster before = KafkaCluster.named("shop")
                .security(s -> s.certificates(Certificates.generated()))
                .listeners(Listener.scram("client", 9092));

        assertThat(changes(before, before.networking(n -> n.bootstrapService("events")))
                        .accepting(List.of("clients:shop-bootstrap"))
                        .notes())
                .anyMatch(text -> text.contains("-tls: gets a new certificate for events, events."));
    }

    @Test
    void noGatewayAnyMore() {
        Listener outside = Listener.scram("public", 9094);
        Access.Addresses names = Access.addresses("kafka-{id}.example.com:443");

        assertThat(notes(outside.access(names.viaGateway("edge")), outside.access(names.viaServices())))
                .anyMatch(note -> note.startsWith("The TLSRoutes leave the manifests."));
    }
}
