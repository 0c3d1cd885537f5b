package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.IpFamily;
import io.github.kafkak8s.model.network.ServiceMesh;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What is said before addresses, Services or the mesh of a running cluster change. */
class AddressChangesTest {
    private static final Access.Addresses TEMPLATE = Access.addresses("k{id}.example.com:443")
            .bootstrap("k.example.com:443")
            .viaLoadBalancers();

    @Test
    void moreBrokersOnlyNeedTheirNamesInTheCertificate() {
        KafkaCluster more = outside(TEMPLATE).brokers(Brokers.of(4));

        assertThat(tokens(outside(TEMPLATE), more)).isEmpty();
        assertThat(said(outside(TEMPLATE), more))
                .contains("Secret tls: its certificate must also be valid for k3.example.com.")
                .doesNotContain("advertise", "start.sh");
        assertThat(ChangesFixture.changes(outside(TEMPLATE), more).others())
                .filteredOn(finding -> finding.text().startsWith("Secret tls:"))
                .singleElement()
                .matches(finding -> finding.effect() == Effect.ONE_WAY);
    }

    @Test
    void anotherTemplateIsRefusedButTheSameAddressesAreNot() {
        KafkaCluster listed =
                outside(Access.addresses("k0.example.com:443", "k1.example.com:443", "k2.example.com:443"));

        assertThat(tokens(listed, outside(TEMPLATE))).isEmpty();
        assertThat(said(listed, outside(TEMPLATE))).doesNotContain("advertise");
        assertThat(tokens(outside(TEMPLATE), outside(Access.addresses("b{id}.example.com:443"))))
                .containsExactly("clients:shop-broker:lan");
    }

    @Test
    void theSameAddressesInAnotherSpellingAreNoChange() {
        KafkaCluster domain = outside(Access.loadBalancers("example.com"));
        KafkaCluster names = outside(Access.addresses("shop-broker-{id}.example.com:9094")
                .bootstrap("shop-bootstrap.example.com:9094")
                .viaLoadBalancers());
        KafkaCluster ports = outside(Access.nodePorts("example.com", 30_010));

        assertThat(tokens(domain, names)).isEmpty();
        assertThat(tokens(names, domain)).isEmpty();
        assertThat(said(domain, names)).doesNotContain("advertise", "valid for");
        assertThat(tokens(
                        ports,
                        outside(Access.addresses("example.com:{id+30010}").viaNodePorts())))
                .isEmpty();
        assertThat(tokens(
                        ports,
                        outside(Access.addresses("example.com:{id+30020}").viaNodePorts())))
                .containsExactly("clients:shop-broker:lan");
    }

    @Test
    void nodePortsThatOverlapTheOldRangeAreOtherAddresses() {
        assertThat(tokens(
                        outside(Access.nodePorts("example.com", 30_010)),
                        outside(Access.nodePorts("example.com", 30_011))))
                .containsExactly("clients:shop-broker:lan");
    }

    @Test
    void theBootstrapAddressIsGuarded() {
        assertThat(said(outside(TEMPLATE), outside(TEMPLATE.bootstrap("new.example.com:443"))))
                .contains(
                        "Service shop-bootstrap-lan: clients can no longer start at k.example.com:443. Check that no client has this address in bootstrap.servers.");
        assertThat(changes(outside(TEMPLATE), outside(TEMPLATE.viaServices())).refusals())
                .singleElement()
                .asString()
                .contains(
                        "Keep the listener's access(…) with its bootstrap address until no client uses that address.");
    }

    @Test
    void servicesThatDisappearAreNamed() {
        Access.Addresses own = Access.addresses("k{id}.example.com:443");

        assertThat(said(outside(own.viaLoadBalancers()), outside(own)))
                .contains(
                        "listener lan: the brokers' Services of the type LoadBalancer are removed or replaced. Check that the advertised addresses still lead to the brokers.");
    }

    @Test
    void anotherClassNeedsNewServices() {
        assertThat(said(outside(TEMPLATE), outside(TEMPLATE.loadBalancerClass("other"))))
                .contains(
                        "Kubernetes does not update loadBalancerClass. Delete these Services, then apply. Until then, clients cannot connect through them. New load balancers may get other IP addresses.",
                        "kubectl delete service shop-bootstrap-lan shop-broker-0-lan shop-broker-1-lan shop-broker-2-lan -n kafka");
    }

    @Test
    void anotherPrimaryFamilyNeedsNewServicesExceptHeadlessOnes() {
        KafkaCluster four = DEDICATED.networking(n -> n.ipFamilies(IpFamily.IPV4));

        assertThat(said(four, DEDICATED.networking(n -> n.ipFamilies(IpFamily.IPV6))))
                .contains(
                        "Service shop-bootstrap: Kubernetes does not update the first IP family. Delete these Services, then apply.");
        assertThat(said(DEDICATED, four)).contains("Only if the running Services have another first IP family");
        assertThat(said(four, DEDICATED)).doesNotContain("IP family");
    }

    @Test
    void podsLeaveAMeshBeforeItsPortCloses() {
        KafkaCluster meshed = DEDICATED.networking(n -> n.mesh(ServiceMesh.ISTIO_AMBIENT));

        assertThat(said(meshed, DEDICATED))
                .contains(
                        "networking.mesh: the NetworkPolicies no longer allow port 15008, at which pods in the previous service mesh receive all connections. Remove the pods from that mesh before you apply, or the cluster stops.");
        assertThat(tokens(meshed, DEDICATED)).isEmpty();
        assertThat(said(meshed, meshed.networking(n -> n.networkPolicies(false))))
                .doesNotContain("15008");
    }

    private static KafkaCluster outside(Access access) {
        return DEDICATED
                .security(s -> s.certificates(Certificates.secret("tls").subject("CN=shop")))
                .listeners(Listener.scram("lan", 9094).access(access));
    }

    private static String said(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).others().stream().map(Finding::toString).collect(Collectors.joining("\n"));
    }
}
