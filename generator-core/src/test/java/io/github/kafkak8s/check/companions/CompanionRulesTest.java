package io.github.kafkak8s.check.companions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.companion.Cmak;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.CompanionSettings;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.companion.KafkaPixy;
import io.github.kafkak8s.model.companion.KontrolAgent;
import io.github.kafkak8s.model.companion.Telegraf;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CompanionRulesTest {
    private static final Image IMAGE = Image.of("example.com/a:1");
    private static final KafkaCluster KRAFT = KafkaCluster.named("orders").metrics(Metrics.javaAgent());
    private static final KafkaCluster ZOOKEEPER =
            KRAFT.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));
    private static final KafkaCluster SECURED = ZOOKEEPER.security(s -> s.certificates(Certificates.issuedBy("ca")));

    private record Own(String name, boolean isSidecar, String port, int number) implements Companion<Own> {
        @Override
        public CompanionSettings settings() {
            return CompanionSettings.of(IMAGE, Resources.of(Cpu.millis(10), Size.mebibytes(32)));
        }

        @Override
        public Own settings(CompanionSettings settings) {
            return this;
        }

        @Override
        public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
            return container.port(port, number);
        }
    }

    static Stream<Arguments> wrong() {
        return Stream.of(
                arguments(
                        KRAFT.companions(KafkaPixy.standard()),
                        "companions[kafka-pixy]: requires ZooKeeper for its consumer groups"),
                arguments(
                        SECURED.companions(KafkaPixy.standard()),
                        "companions[kafka-pixy]: cannot log in to Kafka, so ACLs would deny"),
                arguments(
                        KRAFT.companions(Cmak.of(IMAGE, "x")),
                        "companions[cmak]: requires ZooKeeper, but this cluster uses KRaft"),
                arguments(
                        SECURED.companions(Cmak.of(IMAGE, "x")),
                        "companions[cmak]: cannot log in to Kafka, but this cluster requires a login. Use KafbatUi"),
                arguments(
                        KafkaCluster.named("orders").companions(Telegraf.toOpenTsdb("tsdb")),
                        "companions[telegraf]: has no metrics to send."),
                arguments(KRAFT.companions(Telegraf.to("")), "companions[telegraf]: has no [[outputs.…]] section"),
                arguments(
                        KRAFT.companions(Telegraf.toOpenTsdb("http://tsdb")),
                        "companions[telegraf]: has an invalid OpenTSDB host"),
                arguments(
                        KRAFT.companions(Telegraf.to("[[outputs.influxdb_v2]]\ntoken = \"${TOKEN}\"")),
                        "companions[telegraf]: refers to an environment variable that is not set. Add envFromSecret."),
                arguments(
                        KRAFT.companions(Telegraf.to("[[outputs.http]]\nAuthorization = \"Bearer abcdef0123\"")),
                        "companions[telegraf].files[telegraf.conf]: contains text that looks like a secret"),
                arguments(
                        KRAFT.companions(KafkaExporter.standard().groups("^(?!console)")),
                        "companions[kafka-exporter]: \"^(?!console)\" is not a valid Go regular expression"),
                arguments(
                        KRAFT.companions(KafkaExporter.standard().peers(NetworkPeer.ownNamespace())),
                        "companions[kafka-exporter].peers: have no effect, because the companion has no ports"),
                arguments(
                        KRAFT.networking(n -> n.networkPolicies(false))
                                .companions(KafbatUi.login("a").peers(NetworkPeer.namespace("ops"))),
                        "companions[kafbat-ui].peers: have no effect without NetworkPolicies, so anyone could connect."),
                arguments(KRAFT.companions(KontrolAgent.of(IMAGE)), "companions[kontrol]: has no valid masters"),
                arguments(
                        KRAFT.companions(KontrolAgent.of(IMAGE, "a").app("a\"b")),
                        "companions[kontrol]: has an app or role that is not a valid label value."),
                arguments(
                        KRAFT.companions(KafbatUi.login("a"), KafbatUi.login("b")),
                        "companions[kafbat-ui]: is listed twice. Remove one."),
                arguments(
                        KRAFT.companions(new Own("dashboard", false, "web", 80)),
                        "companions[dashboard]: has the same name as another companion or a part of the cluster."),
                arguments(
                        KRAFT.companions(new Own("own", true, "web", 9092)),
                        "companions[own].port[web]: 9092 is already used by the port client in the same pod."),
                arguments(
                        KRAFT.companions(new Own("own", false, "web", 0)),
                        "companions[own].port[web]: 0 is outside the range 1 to 65535"),
                arguments(
                        KRAFT.listeners(Listener.plaintext("out", 9094)
                                        .access(Access.loadBalancers("x.example.com"))
                                        .acceptOpen())
                                .companions(KafkaExporter.standard()),
                        "companions[kafka-exporter]: needs an internal listener, but all listeners advertise"
                                + " addresses outside Kubernetes."),
                arguments(
                        SECURED.security(s -> s.acls(false)).companions(KafkaExporter.standard()),
                        "Remove security.acls(false), or remove the companion."),
                arguments(
                        KafkaCluster.named("orders").monitoring(m -> m.podMonitor()),
                        "monitoring: requires metrics, but the cluster exports none. Add metrics(Metrics.javaAgent())."),
                arguments(
                        KRAFT.monitoring(m -> m.label("release", "x")),
                        "monitoring.label: has no effect without podMonitor(), alerts() or dashboard()."),
                arguments(
                        KRAFT.brokers(KRAFT.brokers().annotation("prometheus.io/port", "1"))
                                .monitoring(m -> m.annotations()),
                        "brokers.annotation[prometheus.io/port]: is already set by monitoring.annotations()."));
    }

    @ParameterizedTest
    @MethodSource
    void wrong(KafkaCluster cluster, String message) {
        assertThat(problems(cluster)).contains(message);
    }

    /** A sidecar's pod contains the brokers' start script, which cannot be rendered while a listener is wrong. */
    @Test
    void aMistakeInAListenerIsReportedNextToACompanion() {
        Access addresses = Access.addresses("a.example.com:9094", "b.example.com:9094");

        assertThat(problems(KRAFT.listeners(
                                Listener.plaintext("client", 9092),
                                Listener.plaintext("lan", 9094)
                                        .access(addresses)
                                        .acceptOpen())
                        .companions(Telegraf.toOpenTsdb("tsdb.example.com"))))
                .startsWith("listeners[lan].access: has 2 addresses for 3 brokers.")
                .doesNotContain("\n");
    }

    @Test
    void eachCompanionRunsWhereItCan() {
        Companion<?>[] all = {
            KafkaExporter.standard().groups("^(billing|shop)"),
            KafbatUi.login("x").peers(NetworkPeer.namespace("ingress")),
            Cmak.of(IMAGE, "x"),
            KafkaPixy.standard(),
            KontrolAgent.of(IMAGE, "kontrol.ops.svc"),
            Telegraf.toOpenTsdb("tsdb.example.com")
        };

        assertThat(problems(ZOOKEEPER.companions(all))).isEmpty();
        assertThat(problems(SECURED.companions(KafkaExporter.standard(), KafbatUi.login("x"))))
                .isEmpty();
    }

    @Test
    void aSmallClusterNeedsNoOperator() {
        KafkaCluster watched = KRAFT.monitoring(m -> m.podMonitor().alerts().label("release", "prometheus"));

        assertThat(problems(watched)).isEmpty();
        assertThat(problems(watched.small())).isEmpty();
    }

    private static String problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Problem::toString).collect(Collectors.joining("\n"));
    }
}
