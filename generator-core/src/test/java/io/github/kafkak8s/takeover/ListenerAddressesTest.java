package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.STATED;
import static io.github.kafkak8s.takeover.ComparisonTest.listeners;
import static io.github.kafkak8s.takeover.ComparisonTest.openPorts;
import static io.github.kafkak8s.takeover.ComparisonTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses that a listener binds and advertises never change silently. */
class ListenerAddressesTest {
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.1.1", "localhost", "[::1]"})
    void aLoopbackListenerIsLeftOut(String host) {
        Attempt admin = listeners("ADMIN://" + host + ":9099", "PLAINTEXT");

        assertThat(admin.refusal()).contains(host + ":9099").endsWith("accept=listener:ADMIN");
        assertThat(openPorts(admin.accept("listener:ADMIN"))).containsExactly("9092");
        assertThat(admin.mirror().source()).doesNotContain("admin", "9099");
        assertThat(admin.mirror().run().page()).contains("the listener ADMIN is bound to");
    }

    @Test
    void theOnlyListenerOpensOnlyWithConsent() {
        assertThat(STATED.replace("PLAINTEXT://:", "PLAINTEXT://localhost:").refusal())
                .contains("open this port to other pods")
                .endsWith("accept=listener:PLAINTEXT");
    }

    @Test
    void aControllerPortLeavesLoopbackOnlyWithConsent() {
        assertThat(STATED.replace("CONTROLLER://:", "CONTROLLER://localhost:").refusal())
                .contains("only the NetworkPolicy")
                .endsWith("accept=listener:CONTROLLER");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$(POD).kafka.example.com:9092",
                "events-0.events-pods.example.com:9092",
                "kafka-${ID}.example.com.:9092",
                "$(POD).east.events-pods.shop.svc.clusterset.local:9092",
                "$(POD).events-pods:443"
            })
    void anotherAdvertisedAddressNeedsConsent(String address) {
        Attempt stated = with(STATED, "ADVERTISED_LISTENERS", "PLAINTEXT://" + address);

        assertThat(stated.refusal()).contains(address).endsWith("accept=listener:PLAINTEXT");
        assertThat(openPorts(stated.accept("listener:PLAINTEXT"))).containsExactly("9092");
    }

    @Test
    void theAddressesThatPodsReportCount() {
        String setting = "advertised.listeners=PLAINTEXT://";
        Attempt collected = CollectedTest.COLLECTED.text(
                CollectedTest.COLLECTED.objects().replaceAll("//10.1.0.(.)", "//orders-$1.example.com"));

        assertThat(STATED.meta(STATED.meta() + setting + "events-2.example.com:9092\n")
                        .consents())
                .containsExactly("listener:PLAINTEXT");
        assertThat(STATED.meta(STATED.meta() + setting + "10.1.0.2:9092\n").consents())
                .isEmpty();
        assertThat(collected.consents()).contains("listener:PLAINTEXT");
        assertThat(collected.mirror().consents()).contains("listener:PLAINTEXT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "$(POD)",
                "$(hostname -f)",
                "HOSTNAME.events-pods",
                "@POD@.events-pods.shop",
                "events-0.events-pods",
                "events-0.events-pods.NAMESPACE",
                "${POD}.events-pods.${NS}",
                "${POD}.${SERVICE}.shop",
                "$(POD).events-pods.shop.svc",
                "$(POD).events-pods.shop.svc.k8s.example.com",
                "$(POD).events-pods.shop.svc.cluster.local.",
                "${POD}.${REST}.cluster.local",
                "${IP}.shop.pod.k8s.corp"
            })
    void anInsideNameNeedsNoConsent(String host) {
        assertThat(with(STATED, "ADVERTISED_LISTENERS", "PLAINTEXT://" + host + ":9092")
                        .consents())
                .isEmpty();
    }
}
