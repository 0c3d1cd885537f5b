package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.products.PropertiesFile;
import io.github.kafkak8s.resources.ConfigMaps;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A certificate that loses a name: the setting that lets Kafka load it restarts no pod, and the plan says what running pods need. */
class LostNamesTest {
    private static final String NAMES = "ssl.allow.san.changes";
    private static final String SWITCH = "(?m)^ *" + NoRestart.MARK + "\\n.*ssl[.]allow[.](san|dn)[.]changes=true\\n";
    private static final Listener PUBLIC = Listener.scram("public", 9094)
            .access(Access.addresses("kafka-{id}.example.com:9094").viaLoadBalancers());
    private static final KafkaCluster FIVE = DEDICATED
            .brokers(Brokers.of(5))
            .security(s -> s.certificates(Certificates.issuedBy("ca")))
            .listeners(PUBLIC);
    private static final KafkaCluster THREE = FIVE.brokers(Brokers.of(3));

    @Test
    void allPodsAllowFewerNamesAndOnlyListenersAnotherSubject() {
        Layout layout = Layout.of(FIVE.listeners(PUBLIC.certificates(Certificates.issuedBy("public"))));

        assertThat(switches(layout.controllers().orElseThrow())).isEqualTo(Map.of(NAMES, "true"));
        assertThat(switches(layout.brokers()))
                .isEqualTo(Map.of(NAMES, "true", "listener.name.public.ssl.allow.dn.changes", "true"));
        assertThat(switches(Layout.of(DEDICATED).brokers())).isEmpty();
        SortedMap<String, String> files = ConfigFiles.of(layout.brokers());
        assertThat(ConfigMaps.checksums(files))
                .containsEntry(
                        "checksum/server.properties",
                        Sha256.hex(files.get("server.properties").replaceAll(SWITCH, "")));
    }

    @Test
    void theSettingOfADescriptionWins() {
        KafkaCluster strict = FIVE.brokers(Brokers.of(5).config(c -> c.set(NAMES, "false")));

        assertThat(Generator.manifests(strict)).isNotEmpty();
        assertThat(Layout.of(strict).podSets())
                .allSatisfy(podSet -> assertThat(switches(podSet)).isEqualTo(Map.of(NAMES, "false")));
    }

    @Test
    void theNewSettingIsNoReasonForARestart() {
        KafkaCluster tuned = FIVE.brokers(Brokers.of(5).config(c -> c.set("num.io.threads", "9")));

        assertThat(Changes.between(withoutSwitches(FIVE), Generator.manifests(FIVE))
                        .others())
                .isEmpty();
        assertThat(Changes.between(withoutSwitches(FIVE), Generator.manifests(tuned))
                        .notes())
                .anyMatch(note -> note.contains("server.properties (num.io.threads)"));
    }

    @Test
    void podsThatCannotHaveTheSettingMustRestart() {
        List<Finding> steps = steps(Changes.between(withoutSwitches(FIVE), Generator.manifests(THREE)));

        assertThat(steps).extracting(Finding::effect).containsOnly(Effect.ROLLING_RESTART);
        assertThat(steps)
                .extracting(step -> step.commands().get(0))
                .containsExactlyInAnyOrder(
                        "kubectl rollout restart -n kafka statefulset/shop-broker",
                        "kubectl rollout restart -n kafka statefulset/shop-controller");
    }

    @Test
    void theLogsShowWhetherOtherPodsMustRestart() {
        Changes changes = changes(FIVE, THREE);

        assertThat(changes.notes())
                .anyMatch(note -> note.startsWith(
                        "Secret shop-tls: gets a new certificate without kafka-3.example.com, kafka-4.example.com."));
        assertThat(steps(changes))
                .hasSize(2)
                .allMatch(step -> step.effect() == Effect.DYNAMIC
                        && step.commands().get(0).endsWith("| grep certificates.sh"));
    }

    @Test
    void podsThatRestartAnywayOrLackTheCertificateNeedNoStep() {
        Listener moved =
                PUBLIC.access(Access.addresses("k{id}.example.org:9094").viaLoadBalancers());
        Listener own = PUBLIC.certificates(Certificates.issuedBy("public"));

        assertThat(steps(changes(FIVE, FIVE.listeners(moved))))
                .singleElement()
                .matches(step -> step.text().startsWith("shop-controller: "));
        assertThat(steps(changes(FIVE.listeners(own), THREE.listeners(own))))
                .singleElement()
                .matches(step -> step.text().startsWith("shop-broker: "));
    }

    @Test
    void generatedCertificatesAndMoreBrokersLoseNoName() {
        KafkaCluster generated = FIVE.security(s -> s.certificates(Certificates.generated()));

        assertThat(steps(changes(generated, generated.brokers(Brokers.of(3))))).isEmpty();
        assertThat(steps(changes(THREE, FIVE))).isEmpty();
    }

    private static Map<String, String> switches(PodSet podSet) {
        Map<String, String> settings = PropertiesFile.parse(ServerProperties.of(podSet));
        settings.keySet().removeIf(key -> !key.contains("ssl.allow."));
        return settings;
    }

    /** The manifests as a generator rendered them that did not know the settings. */
    private static Map<String, String> withoutSwitches(KafkaCluster cluster) {
        Map<String, String> manifests = new TreeMap<>(Generator.manifests(cluster));
        manifests.replaceAll((name, text) -> text.replaceAll(SWITCH, ""));
        assertThat(manifests.toString()).doesNotContain(NAMES);
        return manifests;
    }

    private static List<Finding> steps(Changes changes) {
        return changes.others().stream()
                .filter(finding -> finding.text().contains(NAMES))
                .toList();
    }
}
