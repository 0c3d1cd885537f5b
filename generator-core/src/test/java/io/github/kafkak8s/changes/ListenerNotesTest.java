package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.COMBINED;
import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a change of listeners and rights means to clients that are connected. */
class ListenerNotesTest {
    private static final Listener PUBLIC = Listener.scram("public", 9094);
    private static final KafkaCluster ENCRYPTED =
            DEDICATED.security(s -> s.certificates(Certificates.issuedBy("ca"))).listeners(PUBLIC);
    private static final KafkaCluster SECURED = ENCRYPTED.security(s -> s.superUsers("ops"));

    private static List<String> notes(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).notes();
    }

    private static KafkaCluster outside(Access access) {
        return SECURED.listeners(PUBLIC.access(access));
    }

    /** Older versions left the kind of the Gateway to the API server. */
    @Test
    void anotherGateway() {
        KafkaCluster before = outside(Access.gateway("edge", "example.com"));
        Map<String, String> older = new TreeMap<>(Generator.manifests(before));
        older.replaceAll((file, text) ->
                text.replace("  - group: gateway.networking.k8s.io\n    kind: Gateway\n    name:", "  - name:"));

        assertThat(older).isNotEqualTo(Generator.manifests(before));
        assertThat(Changes.between(older, Generator.manifests(before)).notes())
                .noneMatch(note -> note.contains("Gateway"));
        assertThat(notes(before, outside(Access.gateway("other", "example.com"))))
                .anyMatch(note ->
                        note.endsWith("now belong to a different Gateway. Point their DNS names to that Gateway."));
    }

    /** Only the name of its port changes. */
    @Test
    void aListenerWithAnotherName() {
        assertThat(notes(DEDICATED, DEDICATED.listeners(Listener.plaintext("main", 9092))))
                .contains("shop-broker, listener client: is renamed. Connected clients are not"
                        + " affected, but new clients cannot connect through a Service until"
                        + " a broker has restarted.");
    }

    /** The policies of both have other ports for the same peers. */
    @Test
    void aClusterThatWasTakenOverGetsTls() {
        KafkaCluster taken = DEDICATED.security(s -> s.inherited(Inherited.between("INTERNAL", 9094)));
        KafkaCluster offered =
                taken.security(s -> s.certificates(Certificates.issuedBy("ca")).step(TlsStep.OFFERED));

        assertThat(changes(taken, offered).refusals()).isEmpty();
        assertThat(notes(taken, offered)).noneMatch(note -> note.contains("connect"));
        assertThat(changes(offered, offered.security(s -> s.step(TlsStep.USED))).refusals())
                .isEmpty();
        assertThat(changes(taken, DEDICATED).refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.toString())
                        .contains(
                                "PLAINTEXT on port 9094",
                                "Keep inherited(…) as it was until the cluster has TLS.",
                                "prints the steps to stop all pods at once"));
    }

    /** While brokers restart one after another, some log in, and others take this for a broken request. */
    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void brokersThatLogInToEachOtherAndBrokersThatDoNot(Login login) {
        assertThat(changes(takenOver(login), takenOver(Login.NONE)).refusals()).isNotEmpty();
        assertThat(changes(takenOver(Login.NONE), takenOver(login)).refusals()).isNotEmpty();
    }

    private static KafkaCluster takenOver(Login login) {
        return DEDICATED
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)
                        .passwords("passwords")
                        .logins(login, Login.PLAIN)))
                .listeners(Listener.inherited("client", 9092));
    }

    @Test
    void someAddressesStay() {
        assertThat(changes(
                                outside(Access.addresses("a.example.com:1", "b.example.com:1", "c.example.com:1")),
                                outside(Access.addresses("a.example.com:1", "b.example.com:1", "d.example.com:1")))
                        .remedies())
                .anyMatch(
                        note -> note.contains(
                                "a.example.com:1, b.example.com:1, d.example.com:1 instead of a.example.com:1, b.example.com:1, c"));
    }

    @Test
    void clientsInsideAreSentOutside() {
        assertThat(changes(SECURED, outside(Access.loadBalancers("example.com")))
                        .remedies())
                .anyMatch(note -> note.contains("instead of names inside the Kubernetes cluster"));
    }

    @Test
    void clientsNeedOtherCertificates() {
        KafkaCluster jobs = SECURED.listeners(Listener.mutualTls("jobs", 9095));
        KafkaCluster other =
                SECURED.listeners(Listener.mutualTls("jobs", 9095).certificates(Certificates.issuedBy("partners")));
        KafkaCluster another =
                SECURED.listeners(Listener.mutualTls("jobs", 9095).certificates(Certificates.issuedBy("others")));

        assertThat(changes(jobs, other).remedies())
                .anyMatch(note -> note.startsWith("shop-broker, listener jobs: clients now need"));
        assertThat(notes(other, another))
                .anyMatch(note -> note.startsWith("shop-tls-jobs: the certificate issuer changes."));
    }

    @Test
    void otherGatewaysAndAddresses() {
        Listener balanced = PUBLIC.access(Access.loadBalancers("example.com"));
        KafkaCluster open = SECURED.networking(n -> n.networkPolicies(false));

        assertThat(notes(outside(Access.gateway("edge", "example.com")), outside(Access.gateway("new", "example.com"))))
                .anyMatch(note -> note.contains("now belong to a different Gateway"));
        assertThat(notes(open.listeners(balanced.peers(NetworkPeer.cidr("10.0.0.0/8"))), open.listeners(balanced)))
                .anyMatch(note -> note.endsWith("the allowed client addresses change."));
    }

    /** Whoever accepts it follows the steps: a rolling update would stop the cluster for good. */
    @Test
    void podsThatDoNotUnderstandEachOtherStopTogether() {
        String stop = "Stop all pods at once, because old and new pods cannot work with each other.\n"
                + "    kubectl delete statefulset --cascade=orphan -n kafka --ignore-not-found shop-broker shop-controller\n"
                + "    kubectl delete pod -n kafka --ignore-not-found shop-broker-0 shop-broker-1 shop-broker-2 shop-controller-0"
                + " shop-controller-1 shop-controller-2";

        assertThat(changes(DEDICATED, SECURED).remedies()).containsExactly(stop);
        assertThat(changes(DEDICATED, DEDICATED.networking(n -> n.clusterDomain("example.com")))
                        .remedies())
                .containsExactly(stop);
        assertThat(changes(COMBINED, COMBINED.brokers(COMBINED.brokers().serviceName("kafka")))
                        .remedies())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("Service shop-broker-headless"),
                        second -> assertThat(second)
                                .startsWith("StatefulSet shop-broker: Kubernetes does not update serviceName"),
                        last -> assertThat(last).startsWith("Stop all pods at once"));
        // Pods that start with the old issuer's certificates cannot change to the new ones.
        assertThat(changes(SECURED, SECURED.security(s -> s.certificates(Certificates.issuedBy("other"))))
                        .remedies())
                .singleElement()
                .asString()
                .startsWith("Unless the same CA signs both certificates, stop all pods at once")
                .endsWith("\n    kubectl delete certificate,secret -n kafka --ignore-not-found shop-tls");
    }

    /** cert-manager adds the names by itself. */
    @Test
    void aCertificateOfTheUserLacksTheNamesOfNewPods() {
        KafkaCluster own =
                SECURED.security(s -> s.certificates(Certificates.secret("own").subject("CN=shop")));
        UnaryOperator<KafkaCluster> more =
                cluster -> cluster.brokerPool("bulk", Brokers.of(2).firstNodeId(100))
                        .listeners(
                                PUBLIC,
                                Listener.scram("far", 9096).access(Access.loadBalancers("example.com")),
                                Listener.scram("other", 9097)
                                        .access(Access.loadBalancers("other.example.com"))
                                        .certificates(Certificates.secret("other")));

        assertThat(changes(own, own.brokers(Brokers.of(5))).remedies()).isEmpty();
        assertThat(changes(own, more.apply(own)).remedies())
                .containsExactly("Secret own: its certificate must also be valid for *.example.com,"
                        + " *.shop-broker-bulk-headless.kafka.svc.cluster.local. Otherwise, clients cannot"
                        + " connect to these hosts, and brokers cannot replicate from new brokers.");
        assertThat(changes(SECURED, more.apply(SECURED)).remedies()).isEmpty();
    }

    @Test
    void theStepThatWasLeftOut() {
        KafkaCluster offered = SECURED.security(s -> s.step(TlsStep.OFFERED));

        assertThat(changes(offered, SECURED).refusals())
                .singleElement()
                .asString()
                .contains(
                        "changes from pods that need PLAINTEXT on ports 9091 and 9093"
                                + " to pods without PLAINTEXT on ports 9091 and 9093.",
                        "Apply step(TlsStep.USED) first.");
    }

    @Test
    void whoMayDoMoreOrLess() {
        KafkaCluster open = ENCRYPTED.security(s -> s.acls(false));

        assertThat(notes(open, SECURED))
                .anyMatch(note -> note.startsWith("ACLs now apply to all clients")
                        && note.contains("You cannot create ACLs before this change, so apply it"));
        assertThat(notes(SECURED.security(s -> s.step(TlsStep.USED)), SECURED))
                .anyMatch(note -> note.endsWith("User:ANONYMOUS. Create the ACLs before you apply this change."));
        assertThat(notes(SECURED, SECURED.security(s -> s.step(TlsStep.USED))))
                .anyMatch(note -> note.startsWith("ACLs no longer apply to clients without a login"));
        assertThat(notes(SECURED, open)).anyMatch(note -> note.startsWith("ACLs are now turned off. Any client"));
        assertThat(notes(SECURED, SECURED.security(s -> s.superUsers("admins"))))
                .contains("ACLs now restrict these former super users: User:ops.");
        assertThat(notes(SECURED, SECURED.security(s -> s.superUsers("ops", "admins"))))
                .noneMatch(note -> note.contains("ACLs"));
    }

    /** The API server refuses the new Service while the old one has the port. */
    @Test
    void aNodePortThatAnotherServiceStillHas() {
        KafkaCluster before = outside(Access.nodePorts("nodes.example.com", 30100));
        KafkaCluster renamed = SECURED.listeners(
                Listener.scram("partners", 9094).access(Access.nodePorts("nodes.example.com", 30100)));

        assertThat(changes(before, renamed).remedies())
                .contains(
                        "Kubernetes rejects a node port that another Service still uses. Delete the old Services first.\n"
                                + "    kubectl delete service -n kafka shop-broker-0-public shop-broker-1-public shop-broker-2-public");
        assertThat(changes(before, outside(Access.nodePorts("nodes.example.com", 30200)))
                        .remedies())
                .isEmpty();
    }

    @Test
    void aHostNameThatAnotherRouteStillHas() {
        KafkaCluster before = outside(Access.gateway("edge", "example.com"));
        KafkaCluster renamed =
                SECURED.listeners(Listener.scram("partners", 9094).access(Access.gateway("edge", "example.com")));

        assertThat(changes(before, renamed).remedies())
                .anyMatch(remedy ->
                        remedy.contains("kubectl delete tlsroute -n kafka") && remedy.contains("shop-broker-0-public"));
    }
}
