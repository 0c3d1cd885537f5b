package io.github.kafkak8s.check.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.config.provisioning.ApplicationFiles;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.provisioning.Application;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Logins without TLS, open listeners next to ACLs, and applications with full access or outside Kubernetes. */
class OtherLoginsTest {
    private static final Listener WITHOUT_TLS = Listener.scramWithoutTls("client", 9092);
    private static final Listener OUTSIDE = Listener.scram("public", 9094).access(Access.loadBalancers("example.com"));
    private static final Application ADMIN = Application.named("admin").fullAccess();

    private static KafkaCluster secured(Listener... listeners) {
        return KafkaCluster.named("shop")
                .security(s -> s.certificates(Certificates.generated()))
                .listeners(listeners);
    }

    static Stream<Arguments> problems() {
        return Stream.of(
                Arguments.of(KafkaCluster.named("shop").listeners(WITHOUT_TLS), "needs the cluster's certificates"),
                Arguments.of(
                        KafkaCluster.named("shop")
                                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)))
                                .listeners(WITHOUT_TLS),
                        "cannot be added during a takeover"),
                Arguments.of(
                        secured(WITHOUT_TLS.access(Access.nodePorts(30010))),
                        "lets everyone outside read passwords and records"),
                Arguments.of(secured(WITHOUT_TLS.acceptOpen()), "listeners[client].acceptOpen: applies only to"),
                Arguments.of(
                        secured(Listener.plaintext("client", 9092)).applications(ADMIN),
                        "the ACLs would deny every request"),
                Arguments.of(
                        secured(WITHOUT_TLS).applications(ADMIN.owns("a")),
                        "applications[admin].fullAccess: includes all other permissions"),
                Arguments.of(
                        secured(
                                Listener.plaintext("old", 9092).acceptOpen(),
                                Listener.plaintext("public", 9094)
                                        .access(Access.nodePorts(30010))
                                        .acceptOpen()),
                        "listeners[public]: would give its clients full access"),
                Arguments.of(
                        secured(Listener.plaintext("old", 9092).acceptOpen(), Listener.plaintext("other", 9094)),
                        "listeners[other]: would give its clients full access"),
                Arguments.of(secured(OUTSIDE).applications(ADMIN), "advertises addresses outside Kubernetes"),
                Arguments.of(
                        secured(OUTSIDE.certificates(Certificates.secret("public")))
                                .applications(ADMIN.listener("public")),
                        "advertises addresses outside Kubernetes"),
                Arguments.of(
                        secured(OUTSIDE.access(Access.nodePorts(30010))), "for which the certificate is not valid"));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void refused(KafkaCluster cluster, String problem) {
        assertThat(TestClusters.problems(cluster)).contains(problem);
    }

    @Test
    void applicationsPreferTls() {
        KafkaCluster cluster =
                secured(WITHOUT_TLS, Listener.scram("safe", 9095)).applications(ADMIN);

        assertThat(ApplicationFiles.of(Layout.of(cluster)).get("admin")).contains("client.security.protocol=SASL_SSL");
    }

    @Test
    void anApplicationLogsInWithoutTls() {
        KafkaCluster cluster = secured(WITHOUT_TLS).applications(ADMIN);

        assertThat(TestClusters.problems(cluster)).isEmpty();
        assertThat(ApplicationFiles.of(Layout.of(cluster)).get("admin"))
                .contains("full.access=true", "scram=true", "client.security.protocol=SASL_PLAINTEXT")
                .doesNotContain("authority");
        assertThat(TlsConfig.of(Layout.of(cluster).brokers()))
                .containsEntry("listener.name.client.sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .containsEntry(
                        "super.users", "User:CN=shop,OU=" + cluster.namespace().name());
    }

    @Test
    void companionsLogInWithoutTls() {
        KafkaCluster cluster = secured(WITHOUT_TLS).companions(KafkaExporter.standard(), KafbatUi.login("ui"));

        assertThat(TestClusters.problems(cluster)).isEmpty();
        assertThat(CompanionPods.pod(Layout.of(cluster), KafkaExporter.standard())
                        .containers()
                        .get(0)
                        .args())
                .contains("--sasl.enabled")
                .doesNotContain("--tls.enabled");
        assertThat(CompanionPods.files(Layout.of(cluster), KafbatUi.login("ui")).get("kafbat-ui.yaml"))
                .contains("security.protocol: SASL_PLAINTEXT", "shop-kafbat-ui")
                .doesNotContain("ssl.");
    }

    @Test
    void onlyTheListenerOutsideHasLogins() {
        KafkaCluster cluster = secured(Listener.plaintext("client", 9092).acceptOpen(), OUTSIDE)
                .applications(Application.named("far").owns("far").listener("public"));

        assertThat(TestClusters.problems(cluster)).isEmpty();
        assertThat(TlsConfig.superUsers(Layout.of(cluster))).endsWith(";User:ANONYMOUS");
        assertThat(ApplicationFiles.of(Layout.of(cluster)).get("far"))
                .contains(
                        "client.bootstrap.servers=shop-bootstrap.example.com:9094",
                        "login.servers=shop-broker-0.shop-broker-headless.");
    }

    @Test
    void aProvidedCertificateCanListAllNodes() {
        assertThat(TestClusters.problems(
                        secured(OUTSIDE.access(Access.nodePorts(30010)).certificates(Certificates.secret("nodes")))))
                .isEmpty();
    }
}
