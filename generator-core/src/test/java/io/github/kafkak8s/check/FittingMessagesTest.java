package io.github.kafkak8s.check;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.config;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static io.github.kafkak8s.check.TestClusters.zooKeeper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.ServiceType;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Storage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Common mistakes. The message names the rule that the value breaks and a fix that works, and shows no secret. */
class FittingMessagesTest {
    @Test
    void noMessageShowsASecret() {
        refused(
                brokers(b -> b.env("KAFKA_SSL_KEYSTORE_PASSWORD", "hunter2")),
                "brokers.env[KAFKA_SSL_KEYSTORE_PASSWORD]: has no effect, because the pods do not run the"
                        + " image's entrypoint, which reads it. Remove it, and configure TLS and authentication"
                        + " with security(…) and listeners(…).");
        refused(
                brokers(b -> b.env("KAFKA_SASL_JAAS_CONFIG", "x required password=hunter2;")),
                "brokers.env[KAFKA_SASL_JAAS_CONFIG]: has no effect, because the pods do not run the"
                        + " image's entrypoint, which reads it. Remove it, and configure TLS and authentication"
                        + " with security(…) and listeners(…).");
        refused(
                brokers(b -> b.env("KAFKA_DELEGATION_TOKEN_SECRET_KEY", "hunter2")),
                "brokers.env[KAFKA_DELEGATION_TOKEN_SECRET_KEY]: has no effect, because the pods do not"
                        + " run the image's entrypoint, which reads it. Store the value in a Kubernetes Secret, and"
                        + " refer to it with a config provider in the broker setting delegation.token.secret.key.");
        refused(
                brokers(b -> b.jvmOption("-Djavax.net.ssl.keyStorePassword=hunter2")),
                "brokers.jvmOption[-Djavax.net.ssl.keyStorePassword=***]: looks like a secret, and would"
                        + " end up in Git. Store it in a Kubernetes Secret, and use envFromSecret or mount the"
                        + " Secret as a file. JVM options are also visible in the process list.");
        refused(
                zooKeeper(ZooKeeper.ensemble(3)).coordination(ZooKeeper.external("admin:hunter2@zk:2181")),
                "coordination.connect: \"admin:***@zk:2181\" is not a valid ZooKeeper connect string. Write"
                        + " hosts with ports and an optional chroot, e.g. \"zk-0.zk:2181,zk-1.zk:2181/orders\".");
        refused(
                kraft().imagePullSecrets("{\"auths\":{\"password\":\"hunter2\",\"auth\":\"bWU6\"}}"),
                "imagePullSecrets: \"{\"auths\":{\"password\":\"***\",\"auth\":\"***\"}}\" is not a valid Secret"
                        + " name. Use at most 253 lower-case letters, digits, \"-\" and \".\", starting and ending with"
                        + " a letter or digit.");
        refused(
                kraft().security(s ->
                        s.acls(false).certificates(Certificates.secret("-----BEGIN PRIVATE KEY-----\nhunter2"))),
                "security.certificates.secret: \"-----BEGIN PRIVATE KEY-----***\" is not a valid Secret"
                        + " name. Use at most 253 lower-case letters, digits, \"-\" and \".\", starting and ending with"
                        + " a letter or digit.");
    }

    @Test
    void aVariableLeadsOnlyToASettingThatCanBeSet() {
        refused(
                brokers(b -> b.env("KAFKA_LISTENERS", "PLAINTEXT://:9092")),
                "brokers.env[KAFKA_LISTENERS]: has no effect, because the pods do not run the image's"
                        + " entrypoint, which reads it. Remove it. You cannot set listeners in this cluster.");
        refused(
                brokers(b -> b.env("KAFKA_NUM_PARTITIONS", "a\"b")),
                "brokers.env[KAFKA_NUM_PARTITIONS]: has no effect, because the pods do not run the"
                        + " image's entrypoint, which reads it. Use Brokers.of(…).config(c ->"
                        + " c.set(\"num.partitions\", \"a\\\"b\")) instead.");
        refused(
                config(c -> c.set("KAFKA_NUM_PARTITIONS", "3")),
                "brokers.config[KAFKA_NUM_PARTITIONS]: is the name of an environment variable, not of a"
                        + " broker setting. Use num.partitions.");
        refused(
                config(c -> c.set("KAFKA_LISTENERS", "x")),
                "brokers.config[KAFKA_LISTENERS]: is the name of an environment variable, not of a broker"
                        + " setting. Remove it, because you cannot set listeners in this cluster.");
    }

    @Test
    void aHintNamesWhatWasMeant() {
        refused(
                kraft().topics(Topic.named("t").config("retention.hours", "-1")),
                "topics[t].config[retention.hours]: is not a topic setting in Kafka 4.4.0. Use" + " retention.ms=-1.");
        refused(
                kraft().topics(Topic.named("t").config("log.retention.hours", "-1")),
                "topics[t].config[log.retention.hours]: is not a topic setting in Kafka 4.4.0. Use"
                        + " retention.ms=-1.");
        refused(
                kraft().topics(Topic.named("t").config("retention.hours", "7d")),
                "topics[t].config[retention.hours]: is not a topic setting in Kafka 4.4.0. Did you mean"
                        + " retention.ms?");
        refused(
                kraft().topics(Topic.named("t").config("partitions", "5")),
                "topics[t].config[partitions]: is not a topic setting in Kafka 4.4.0. Use partitions(…).");
        refused(
                kraft().topics(Topic.named("t").config("replication.factor", "3")),
                "topics[t].config[replication.factor]: is not a topic setting in Kafka 4.4.0. Use"
                        + " replicationFactor(…).");
    }

    @Test
    void theRuleIsOneThatTheValueBreaks() {
        refused(
                brokers(b -> b.mountPath("/data/")),
                "brokers.mountPath: \"/data/\" ends with a slash. Remove the slash.");
        refused(
                brokers(b -> b.mountPath("/a//b")),
                "brokers.mountPath: \"/a//b\" has two slashes in a row. Remove one.");
        refused(
                brokers(b -> b.mountPath("/")),
                "brokers.mountPath: \"/\" is the root directory. Use e.g. \"/var/lib/kafka/data\".");
        refused(
                brokers(b -> b.mountPath("/my data")),
                "brokers.mountPath: \"/my data\" is not a valid path. Folder names may contain only ASCII"
                        + " letters, digits, \".\", \"_\" and \"-\", and must not start with \".\" or \"-\". Use e.g."
                        + " \"/var/lib/kafka/data\".");
        refused(
                kraft().imagePullSecrets("my-secret-"),
                "imagePullSecrets: \"my-secret-\" is not a valid Secret name. Use at most 253 lower-case"
                        + " letters, digits, \"-\" and \".\", starting and ending with a letter or digit.");
        refused(
                brokers(b -> b.jvmOption("MaxGCPauseMillis=20")),
                "brokers.jvmOption[MaxGCPauseMillis=20]: does not start with \"-\". Write the whole option,"
                        + " e.g. \"-XX:MaxDirectMemorySize=512m\".");
        refused(
                kraft().companions(KafkaExporter.standard().topics("*")),
                "companions[kafka-exporter]: \"*\" is not a valid regular expression. Use e.g."
                        + " \"^(billing|shop)\", or \".*\" to match all names.");
        refused(
                brokers(b -> b.placement(Placement.anywhere().stayOnFailedNode(Duration.ofSeconds(-5)))),
                "brokers.placement.stayOnFailedNode: -5 seconds is negative. Use e.g." + " Duration.ofMinutes(20).");
    }

    @Test
    void theFixFits() {
        refused(
                brokers(b -> b.leaving(1)),
                "brokers.leaving: these brokers are also controllers (combined mode), so none can leave. Remove leaving(…).");
        refused(
                kraft().coordination(KRaft.dedicated(3)).brokers(Brokers.of(1).leaving(1)),
                "brokers.leaving: requires at least 2 brokers, because one must remain. Remove" + " leaving(…).");
        refused(
                brokers(b -> b.storage(Storage.emptyDir().survivesLossOf(5))
                                .placement(Placement.separate(Topology.HOST)))
                        .coordination(KRaft.dedicated(3)),
                "brokers.storage.survivesLossOf: the cluster has only 3 brokers, so losing 5 pods loses"
                        + " all records. Use survivesLossOf(2), or add brokers.");
        refused(
                kraft().companions(KafkaExporter.standard(), KafkaExporter.standard()),
                "companions[kafka-exporter]: is listed twice. Remove one.");
        refused(
                kraft().topics(Topic.named("t").deleted())
                        .applications(Application.named("a").consumes("t")),
                "applications[a].consumes: \"t\" is marked as deleted. Stop using the topic here, or remove"
                        + " deleted() from the topic.");
        refused(
                config(c -> c.set("broker.heartbeat.interval.ms", "99999")),
                "brokers.config[broker.heartbeat.interval.ms]: 99999 must be less than"
                        + " broker.session.timeout.ms, which is 9000 by default. Use at most 4500, or set"
                        + " broker.session.timeout.ms=199998.");
        refused(
                config(c -> c.set("broker.heartbeat.interval.ms", "2147483647")),
                "brokers.config[broker.heartbeat.interval.ms]: 2147483647 must be less than"
                        + " broker.session.timeout.ms, which is 9000 by default. Use at most 4500.");
        refused(
                kraft().topics(Topic.named("t").config("retention.ms", "7d")),
                "topics[t].config[retention.ms]: \"7d\" is not a whole number. Write the number of"
                        + " milliseconds, without a unit.");
    }

    @Test
    void oneIsSingular() {
        refused(
                kraft().brokers(Brokers.of(1))
                        .listeners(Listener.plaintext("a", 9092).acceptOpen().access(Access.nodePorts("h", 9092))),
                "listeners[a].access.firstPort: results in the node port 9092, but Kubernetes allows only"
                        + " 30000 to 32767. Use e.g. 30010.");
        refused(
                brokers(b -> b)
                        .listeners(Listener.plaintext("a", 9092).acceptOpen().access(Access.addresses("a:1"))),
                "listeners[a].access: has 1 address for 3 brokers. List one address per broker, in pod"
                        + " order, with the brokers of pools last.");
        refused(
                kraft().topics(Topic.named("t"))
                        .applications(Application.named("a").consumes("t").listener("nope")),
                "applications[a].listener: \"nope\" is not a listener of this cluster. Use the listener" + " client.");
    }

    @Test
    void passwordsInAddressesAreMasked() {
        assertThatThrownBy(() -> Image.kafka("https://me:hunter2@reg.io/kafka:4.4.0"))
                .hasMessage(
                        "image: \"https://me:***@reg.io/kafka:4.4.0\" is not a valid image reference; write registry/repository:tag");
        assertThat(new Problem("issuer", "\"http://me:hun@ter/2@idp\" is wrong."))
                .hasToString("issuer: \"http://me:***@idp\" is wrong.");
    }

    @Test
    void whatResemblesASecretStays() {
        String message =
                "\"kafka:stable@sha256:12\", \"https://host:8081/a?at=a@b\", \"User:ops@example.com\", \"0@a:9093,1@b:9093\""
                        + " and \"-Dpassword=$(PASSWORD)\"";

        assertThat(new Problem("a", message).message()).isEqualTo(message);
    }

    @Test
    void everyLineBreakIsEscaped() {
        assertThat(new Problem("a", "b" + (char) 0x85 + (char) 0x2028)).hasToString("a: b\\u0085\\u2028");
    }

    @Test
    void aVariableInBitnamisSpellingGetsAWarning() {
        warned(
                brokers(b -> b.env("KAFKA_CFG_NUM_PARTITIONS", "3")),
                "brokers.env[KAFKA_CFG_NUM_PARTITIONS]: has no effect, because the pods do not run"
                        + " Bitnami's entrypoint, which reads it. Use Brokers.of(…).config(c ->"
                        + " c.set(\"num.partitions\", \"3\")) instead.");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aPublishedServiceThatIsOpenToAllGetsAWarning() {
        KafkaCluster published = kraft().networking(n -> n.bootstrapServiceType(ServiceType.LOAD_BALANCER));
        Listener client = Listener.plaintext("client", 9092);

        warned(
                published,
                "networking.bootstrapServiceType: LoadBalancer exposes the listener client outside"
                        + " Kubernetes, without TLS and to every address. Restrict the addresses with"
                        + " clientPeers(…), or use Listener.scram.");
        warned(
                published.listeners(client.peers(NetworkPeer.cidr("0.0.0.0/0"))),
                "networking.bootstrapServiceType: LoadBalancer exposes the listener client outside"
                        + " Kubernetes, without TLS and to every address. Restrict the addresses with the"
                        + " listener's peers(…), or use Listener.scram.");
        assertThat(Check.advice(published.listeners(client.peers(NetworkPeer.cidr("10.0.0.0/8")))))
                .isEmpty();
    }

    private static void refused(KafkaCluster cluster, String message) {
        assertThat(problems(cluster)).isEqualTo(message);
    }

    @Test
    void certificatesWithOnlyPlaintextListenersGetAWarning() {
        KafkaCluster secured = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.issuedBy("ca")));
        Listener plaintext = Listener.plaintext("client", 9092);

        assertThat(Check.advice(secured.listeners(plaintext)))
                .singleElement()
                .hasToString(
                        "listeners: all use plaintext, although the cluster has certificates. Their clients are User:ANONYMOUS,"
                                + " and have no access until you create ACLs for that user. Replace Listener.plaintext with Listener.scram.");
        assertThat(Check.advice(secured.listeners(plaintext, Listener.scram("secure", 9094))))
                .isEmpty();
    }

    private static void warned(KafkaCluster cluster, String message) {
        assertThat(problems(cluster)).isEmpty();
        assertThat(Check.advice(cluster)).singleElement().hasToString(message);
    }
}
