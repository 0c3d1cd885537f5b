package io.github.kafkak8s.check.network;

import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about listeners, their access from outside and certificates, with the exact message that users see. */
class ListenerRulesTest {
    private static final Listener CLIENT = Listener.plaintext("client", 9092);
    private static final Listener PUBLIC = Listener.scram("public", 9094);
    private static final Certificates.OfSecret GIVEN = Certificates.secret("my-tls");

    static Stream<Arguments> listeners() {
        return Stream.of(
                arguments(
                        listeners(Listener.plaintext("My-Clients", 9092)),
                        "listeners[My-Clients]: is not a valid listener name."
                                + " Use at most 15 lower-case letters and digits, starting with a letter, e.g. \"public\"."),
                arguments(
                        listeners(Listener.plaintext("metrics", 9092)),
                        "listeners[metrics]: has a name that the generator reserves."
                                + " Use a different name, such as \"client\"."),
                arguments(
                        listeners(CLIENT, Listener.plaintext("client", 9094)),
                        "listeners[client]: is listed twice. Give each listener a unique name."),
                arguments(
                        listeners(CLIENT, Listener.plaintext("other", 9092)),
                        "listeners[other].port: 9092 is already the port of the listener client. Use a different port."),
                arguments(
                        listeners(Listener.plaintext("client", 9191)),
                        "listeners[client].port: 9191 is already the port for connections between brokers."
                                + " Use a different port."),
                arguments(
                        listeners(Listener.plaintext("client", 92)),
                        "listeners[client].port: 92 is outside the range for unprivileged containers, 1024 to 65535."
                                + " Use e.g. 9092."),
                arguments(
                        listeners(PUBLIC),
                        "listeners[public]: needs certificates. Add security(s ->"
                                + " s.certificates(Certificates.generated())), or use Listener.plaintext."),
                arguments(
                        listeners(CLIENT.certificates(GIVEN)),
                        "listeners[client].certificates: have no effect, because the listener does not use TLS."
                                + " Remove them, or use Listener.scram."),
                arguments(
                        listeners(CLIENT.acceptOpen()),
                        "listeners[client].acceptOpen: applies only to a listener without TLS that is exposed"
                                + " outside Kubernetes, or to a plaintext listener in a cluster with ACLs. Remove it."));
    }

    static Stream<Arguments> access() {
        Access.NodePorts ports = Access.nodePorts("localhost", 30100);
        return Stream.of(
                arguments(
                        listeners(CLIENT.access(ports)),
                        "listeners[client]: lets everyone outside read and write all records, without encryption and login."
                                + " Use Listener.scram, or acceptOpen() if nobody else reaches it."),
                arguments(
                        listeners(open(Access.nodePorts("localhost", 32766))),
                        "listeners[client].access.firstPort: results in the node ports 32766 to 32768 for 3 brokers,"
                                + " but Kubernetes allows only 30000 to 32767. Use e.g. 30010."),
                arguments(
                        listeners(
                                open(ports),
                                Listener.plaintext("other", 9094)
                                        .access(Access.nodePorts("localhost", 30102))
                                        .acceptOpen()),
                        "listeners[other].access.firstPort: results in the node port 30102, which the listener"
                                + " client already uses. Choose a port that leaves room for more brokers, e.g. 30202."),
                arguments(
                        listeners(open(ports)).brokerPool("bulk", Brokers.of(1).firstNodeId(100)),
                        "listeners[client].access: node ports are numbered consecutively by broker, which does not"
                                + " work with broker pools. Use Access.addresses(\"nodes.example.com:{id+30010}\").viaNodePorts(), or Access.loadBalancers."),
                arguments(
                        listeners(open(Access.loadBalancers("my domain"))),
                        "listeners[client].access.domain: \"my domain\" must be a valid DNS name whose last part"
                                + " begins with a letter. Use e.g. \"kafka.example.com\"."),
                arguments(
                        listeners(open(Access.loadBalancers("10.0.0.1"))),
                        "listeners[client].access.domain: \"10.0.0.1\" must be a valid DNS name whose last part"
                                + " begins with a letter. Use e.g. \"kafka.example.com\"."),
                arguments(
                        listeners(open(Access.gateway("edge", "example.com"))),
                        "listeners[client].access: a Gateway routes connections by their TLS host name, but this"
                                + " listener does not use TLS. Use Listener.scram."),
                arguments(
                        secured(s -> s)
                                .listeners(PUBLIC.access(Access.gateway("edge", "example.com"))
                                        .peers(NetworkPeer.cidr("10.0.0.0/8"))),
                        "listeners[public].peers: contain client addresses, but NetworkPolicies see only the"
                                + " Gateway's pods. Use the Gateway's namespace as the peer, or restrict clients at the Gateway."),
                arguments(
                        secured(s -> s)
                                .networking(n -> n.networkPolicies(false))
                                .listeners(PUBLIC.access(Access.loadBalancers("example.com"))
                                        .peers(NetworkPeer.namespace("shop"))),
                        "listeners[public].peers: have no effect without NetworkPolicies, so anyone could connect."
                                + " Remove the peers, or remove networkPolicies(false)."),
                arguments(
                        secured(s -> s)
                                .networking(n -> n.networkPolicies(false))
                                .listeners(PUBLIC.access(Access.loadBalancers("example.com"))
                                        .peers(NetworkPeer.cidr("10.0.0.0/8"))),
                        ""),
                arguments(
                        secured(s -> s)
                                .listeners(
                                        PUBLIC.access(Access.loadBalancers("example.com")),
                                        Listener.scram("edge", 9095).access(Access.gateway("edge", "example.com"))),
                        "listeners[edge].access.domain: \"example.com\" is already used by the listener public."
                                + " Each listener needs its own host names. Use e.g. \"edge.example.com\"."),
                arguments(
                        listeners(open(Access.addresses("10.0.0.1:9094", "10.0.0.2:9094", "b.example.com:9094"))), ""),
                arguments(
                        listeners(open(Access.addresses("a.example.com:9094", "b.example.com:9094"))),
                        "listeners[client].access: has 2 addresses for 3 brokers."
                                + " List one address per broker, in pod order, with the brokers of pools last."),
                arguments(
                        listeners(open(Access.addresses("a:9094", "b", "a:9094"))),
                        "listeners[client].access[1]: \"b\" is not in the form host:port. Use e.g."
                                + " \"kafka-1.example.com:9094\", or \"[2001:db8::1]:9094\" for an IPv6"
                                + " address.\nlisteners[client].access[2]: \"a:9094\" is already the address of another"
                                + " broker, so clients would write to the wrong broker. Give each broker its own address."),
                arguments(
                        secured(s -> s).listeners(PUBLIC.access(Access.addresses("a:1", "10.0.2:9094", "b:70000"))),
                        "listeners[public].access[1]: \"10.0.2\" is neither a valid DNS name nor an IP address."
                                + " Use e.g. \"kafka-1.example.com\" or \"192.0.2.1\".\nlisteners[public].access[2]:"
                                + " \"b:70000\" is not in the form host:port. Use e.g."
                                + " \"kafka-2.example.com:9094\", or \"[2001:db8::1]:9094\" for an IPv6 address."),
                arguments(
                        secured(s -> s)
                                .listeners(PUBLIC.access(
                                        Access.addresses("[2001:db8::21]:9094", "192.0.2.22:9094", "[::1]:9094"))),
                        ""),
                arguments(
                        listeners(open(
                                Access.addresses("[2001:db8::21]:9094", "[2001:db8::1::2]:9094", "2001:db8::23:9094"))),
                        "listeners[client].access[1]: \"[2001:db8::1::2]:9094\" is not in the form host:port."
                                + " Use e.g. \"kafka-1.example.com:9094\", or \"[2001:db8::1]:9094\" for an IPv6"
                                + " address.\nlisteners[client].access[2]: \"2001:db8::23:9094\" is not in the form host:port."
                                + " Use e.g. \"kafka-2.example.com:9094\", or \"[2001:db8::1]:9094\" for an IPv6 address."),
                arguments(secured(s -> s).listeners(PUBLIC.access(Access.nodePorts("192.168.10.21", 30010))), ""),
                arguments(listeners(open(Access.nodePorts("[2001:db8::21]", 30100))), ""),
                arguments(
                        listeners(open(Access.nodePorts("0.0.0.0", 30100))),
                        "listeners[client].access.host: \"0.0.0.0\" is not an address that clients can connect to."
                                + " Use e.g. \"nodes.example.com\" or \"192.0.2.1\"."),
                arguments(
                        listeners(open(Access.addresses("192.0.2.1:9094", "0.0.0.0:9094", "192.0.2.3:9094"))),
                        "listeners[client].access[1]: \"0.0.0.0\" is not an address that clients can connect to."
                                + " Use e.g. \"kafka-1.example.com\" or \"192.0.2.1\"."),
                arguments(
                        secured(s -> s).listeners(PUBLIC.access(Access.nodePorts("10.0.0.256", 30100))),
                        "listeners[public].access.host: \"10.0.0.256\" is neither a valid DNS name nor an IP address. Use"
                                + " e.g. \"nodes.example.com\" or \"192.0.2.1\"."));
    }

    static Stream<Arguments> security() {
        return Stream.of(
                arguments(
                        secured(s -> s.certificates(GIVEN)),
                        "security.certificates.subject: is missing. With ACLs, the brokers would reject each other."
                                + " Add the certificate's subject with Certificates.secret(\"my-tls\").subject(\"CN=…\")."),
                arguments(
                        secured(s -> s.certificates(GIVEN.subject("CN=kafka, O=shop"))),
                        "security.certificates.subject: \"CN=kafka, O=shop\" is not how Kafka writes this subject. Use"
                                + " \"CN=kafka,O=shop\"."),
                arguments(
                        secured(s -> s.certificates(GIVEN.subject("kafka"))),
                        "security.certificates.subject: \"kafka\" is not a valid certificate subject. Use e.g."
                                + " \"CN=payments,OU=kafka\"."),
                arguments(
                        secured(s -> s.superUsers("User:ops")),
                        "security.superUsers[User:ops]: begins with \"User:\", which the generator adds. Remove the prefix."),
                arguments(
                        secured(s -> s.superUsers("a;b")),
                        "security.superUsers[a;b]: is not a valid user name."
                                + " Use letters, digits, \"-\", \"_\", \".\", \"+\" and \"@\"."
                                + " ANONYMOUS is not allowed, because it stands for all unauthenticated clients."),
                arguments(
                        secured(s -> s.superUsers("ANONYMOUS")),
                        "security.superUsers[ANONYMOUS]: is not a valid user name."
                                + " Use letters, digits, \"-\", \"_\", \".\", \"+\" and \"@\"."
                                + " ANONYMOUS is not allowed, because it stands for all unauthenticated clients."),
                arguments(
                        secured(s -> s.superUsers("CN=orders,OU=kafka")),
                        "security.superUsers[CN=orders,OU=kafka]: is listed twice, or is the cluster's own user. Remove it."),
                arguments(
                        secured(s -> s).brokers(Brokers.of(3).config(c -> c.plugin("super.users", "User:ANONYMOUS"))),
                        "brokers.config.plugin[super.users]: is a Kafka setting, not a plugin setting."
                                + " Use set(key, value), which checks the value."),
                arguments(
                        secured(s -> s.acls(false))
                                .brokers(Brokers.of(3)
                                        .config(c -> c.set(
                                                "authorizer.class.name", "kafka.security.authorizer.AclAuthorizer"))),
                        "brokers.config[authorizer.class.name]: does not work without ZooKeeper. Use"
                                + " org.apache.kafka.metadata.authorizer.StandardAuthorizer."),
                arguments(
                        secured(s -> s.acls(false))
                                .brokers(Brokers.of(3)
                                        .config(c -> c.set(
                                                "authorizer.class.name",
                                                "org.apache.kafka.metadata.authorizer.StandardAuthorizer"))),
                        "brokers.config[authorizer.class.name]: turns on ACLs, but acls(false) turns them off."
                                + " Remove one of the two."),
                arguments(
                        kraft().version(KafkaVersion.V3_9_1)
                                .coordination(ZooKeeper.ensemble(3))
                                .brokers(Brokers.of(3).config(c -> c.set("zookeeper.set.acl", "true"))),
                        "brokers.config[zookeeper.set.acl]: requires ZooKeeper authentication, which the generated"
                                + " ZooKeeper does not provide. Kafka would not start. Remove this setting."),
                arguments(
                        secured(s -> s.superUsers("partners:CN=ops"))
                                .listeners(Listener.mutualTls("partners", 9095).certificates(GIVEN)),
                        ""),
                arguments(
                        secured(s -> s).brokers(Brokers.of(3).config(c -> c.set("ssl.enabled.protocols", "SSLv3"))),
                        "brokers.config[ssl.enabled.protocols]: \"SSLv3\" is not TLSv1.2, TLSv1.3 or both."),
                arguments(
                        secured(s -> s.acls(false).superUsers("ops")),
                        "security.superUsers: have no effect without ACLs, because every client has full access."
                                + " Remove them, or add acls(true)."),
                arguments(
                        kraft().security(s -> s.step(TlsStep.USED)),
                        "security.step: requires certificates. Add certificates(…), or remove step(…)."),
                arguments(
                        secured(s -> s)
                                .version(KafkaVersion.V3_9_1)
                                .coordination(ZooKeeper.ensemble(3))
                                .networking(n -> n.networkPolicies(false)),
                        "networking.networkPolicies: are required to protect ZooKeeper."
                                + " Any client that reaches ZooKeeper can change the ACLs."
                                + " Remove networkPolicies(false), or add acls(false)."),
                arguments(
                        kraft().version(KafkaVersion.V3_9_1)
                                .coordination(ZooKeeper.ensemble(3).mutualTls()),
                        "coordination.mutualTls: needs certificates. Add security(s ->"
                                + " s.certificates(Certificates.generated())), or remove it."));
    }

    @ParameterizedTest
    @MethodSource({"listeners", "access", "security"})
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    private static Listener open(Access access) {
        return CLIENT.access(access).acceptOpen();
    }

    private static KafkaCluster listeners(Listener... listeners) {
        return kraft().listeners(listeners);
    }

    private static KafkaCluster secured(UnaryOperator<Security> change) {
        return kraft().security(s -> change.apply(s.certificates(Certificates.issuedBy("kafka-ca"))));
    }
}
