package io.github.kafkak8s.chart;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.ServiceType;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.Map;

/** Descriptions with certificates, and with listeners of every kind and access. */
public final class ListenerBases {
    private ListenerBases() {}

    public static Map<String, KafkaCluster> all() {
        return Map.ofEntries(
                Map.entry("generated", generated()),
                Map.entry("issued", issued()),
                Map.entry("node-ports", nodePorts()),
                Map.entry("offered", offered()),
                Map.entry("older-networking", olderNetworking()),
                Map.entry("secured-pools", pools()),
                Map.entry("taken-over", takenOver()),
                Map.entry("taken-over-jaas", takenOverWithJaas()),
                Map.entry("taken-over-zookeeper", takenOverWithZooKeeper()),
                Map.entry("tokens", tokens()),
                Map.entry("without-dns", withoutDns()),
                Map.entry("without-tls", withoutTls()));
    }

    /** TLS only for clients outside. */
    public static KafkaCluster withoutTls() {
        return KafkaCluster.named("closed")
                .security(s -> s.certificates(Certificates.generated()))
                .listeners(
                        Listener.scramWithoutTls("client", 9092).plainUsers(PlainUsers.inSecret("plain", "old")),
                        Listener.plaintext("open", 9095).acceptOpen(),
                        Listener.scram("public", 9096).access(Access.addresses("k{id}.example.com:9096")))
                .applications(Application.named("admin").fullAccess());
    }

    /** TLS without cert-manager, also for clients outside. */
    public static KafkaCluster generated() {
        return KafkaCluster.named("generated")
                .security(s -> s.certificates(Certificates.generated()))
                .metrics(Metrics.javaAgent())
                .monitoring(m -> m.alerts())
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.scram("lan", 9094).access(Access.nodePorts("192.0.2.21", 30100)),
                        Listener.scram("public", 9096).access(Access.loadBalancers("kafka.example.com")));
    }

    /** Clients outside that have no DNS. */
    private static KafkaCluster withoutDns() {
        return KafkaCluster.named("without-dns")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.scram("lan", 9094).access(Access.nodePorts("192.0.2.21", 30100)),
                        Listener.scram("own", 9096)
                                .access(Access.nodePorts("2001:db8::21", 30200))
                                .certificates(Certificates.issuedBy("other-ca")),
                        Listener.mutualTls("each", 9098)
                                .access(Access.addresses(
                                        "[2001:db8::21]:9098", "192.0.2.22:9098", "kafka-2.example.com:9098")));
    }

    /** cert-manager, controllers of their own, and a public certificate for clients outside. */
    private static KafkaCluster issued() {
        return KafkaCluster.named("issued")
                .coordination(KRaft.dedicated(3))
                .security(s ->
                        s.certificates(Certificates.issuedBy("kafka-ca")).superUsers("CN=ops", "admin", "CN=a\\,b"))
                .listeners(
                        Listener.scram("client", 9092).plainUsers(PlainUsers.inSecret("users", "orders", "a.b-c_d")),
                        Listener.mutualTls("jobs", 9095).peers(NetworkPeer.pods("app", "jobs")),
                        Listener.scram("public", 9094)
                                .access(Access.loadBalancers("kafka.example.com")
                                        .annotation("example.com/lb", "internal"))
                                .certificates(Certificates.issuedByClusterIssuer("acme"))
                                .peers(NetworkPeer.cidr("10.20.0.0/16")),
                        Listener.mutualTls("gate", 9097).access(Access.gateway("gate", "gate.example.com")));
    }

    /** Brokers that are controllers, so that their number is no value; a Secret that exists. */
    private static KafkaCluster nodePorts() {
        return KafkaCluster.named("node-ports")
                .security(s -> s.certificates(Certificates.secret("my-tls").subject("CN=kafka,O=shop")))
                .listeners(
                        Listener.scram("client", 9092).anyPeer(),
                        Listener.mutualTls("nodes", 9094).access(Access.nodePorts("nodes.example.com", 30100)),
                        Listener.scram("edge", 9098)
                                .access(Access.gateway("edge", "kafka.example.com")
                                        .namespace("infra")),
                        Listener.scram("more", 9100).access(Access.nodePorts("nodes.example.com", 30300)),
                        Listener.scram("home", 9099).access(Access.nodePorts("localhost", 30400)),
                        Listener.plaintext("laptop", 9096)
                                .access(Access.nodePorts("localhost", 30200))
                                .acceptOpen());
    }

    /** On the way to TLS, without listeners of its own. */
    private static KafkaCluster offered() {
        return KafkaCluster.named("offered")
                .security(s -> s.certificates(Certificates.issuedBy("ca")).step(TlsStep.OFFERED));
    }

    /** As descriptions said it before there were listeners. */
    @SuppressWarnings("deprecation")
    private static KafkaCluster olderNetworking() {
        return KafkaCluster.named("older-networking")
                .networking(n -> n.bootstrapServiceType(ServiceType.LOAD_BALANCER)
                        .bootstrapServiceAnnotation("example.com/lb", "internal")
                        .clientPeers(NetworkPeer.namespace("shop"), NetworkPeer.cidr("10.20.0.0/16")));
    }

    /** ZooKeeper, and brokers of pools behind load balancers. */
    private static KafkaCluster pools() {
        return KafkaCluster.named("secured-pools")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3).mutualTls())
                .brokerPool("bulk", Brokers.of(2).firstNodeId(100))
                .security(s -> s.certificates(Certificates.issuedByClusterIssuer("ca")))
                .listeners(
                        Listener.mutualTls("client", 9092),
                        Listener.scram("public", 9094).access(Access.loadBalancers("example.com")));
    }

    /** Clients of an OAuth server, one of them with ACLs. */
    private static KafkaCluster tokens() {
        return KafkaCluster.named("tokens")
                .coordination(KRaft.dedicated(3))
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.oauth(
                                "services",
                                9094,
                                Tokens.issuedBy("https://login.example.com/realms/shop")
                                        .jwks("https://login.example.com/realms/shop/protocol/openid-connect/certs")
                                        .audience("kafka", "payments")
                                        .principalClaim("azp")))
                .topics(Topic.named("orders"))
                .applications(Application.named("billing").listener("services").consumes("orders"));
    }

    /** As pods before had it: logins without TLS, and controllers of their own. */
    private static KafkaCluster takenOver() {
        return KafkaCluster.named("taken-over")
                .coordination(KRaft.dedicated(3).firstNodeId(100))
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)
                        .passwords("old-kafka-user-passwords")
                        .clientUsers("user1", "user2")))
                .listeners(
                        Listener.inherited("client", 9092),
                        Listener.inherited("external", 9097)
                                .access(Access.addresses("10.0.0.4:9097", "10.0.0.5:9097", "10.0.0.6:9097"))
                                .acceptOpen());
    }

    /** Not from Bitnami: whole JAAS entries, and TLS only for clients. */
    private static KafkaCluster takenOverWithJaas() {
        return KafkaCluster.named("taken-over-jaas")
                .security(s -> s.inherited(
                        Inherited.between("PLAINTEXT-BETWEEN_BROKERS", 9094).jaas("old-jaas")))
                .listeners(
                        Listener.inherited("client", 9092).plainUsers(PlainUsers.jaas("old-users", "client")),
                        Listener.scram("secure", 9095)
                                .kafkaName("SASL_SSL")
                                .scramSha256()
                                .certificates(Certificates.secret("old-tls")),
                        Listener.mutualTls("jobs", 9096).certificates(Certificates.issuedBy("jobs-ca")));
    }

    /** One listener for all, and ids that are not in a row. */
    private static KafkaCluster takenOverWithZooKeeper() {
        return KafkaCluster.named("taken-over-zookeeper")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.external("zookeeper:2181/kafka"))
                .brokers(Brokers.of(3).nodeIds(1002, 1001, 1003))
                .security(s -> s.inherited(Inherited.between("PLAINTEXT", 9092)))
                .listeners(Listener.plaintext("plaintext", 9092));
    }
}
