package io.github.kafkak8s.products;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.ProvisioningPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.Cmak;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.scripts.CopyScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods that an overlay has moved or renamed stop before they connect to anything. OverlayIT runs the Jobs too. */
class CopyScriptTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop")
            .namespace("production")
            .version(KafkaVersion.V3_9_2)
            .topics(Topic.named("orders"));

    @TempDir
    private Path folder;

    static List<PodFiles> servers() throws IOException {
        List<PodFiles> servers = new ArrayList<>(PodFiles.of(SHOP.coordination(KRaft.dedicated(3))));
        servers.addAll(PodFiles.of(SHOP.coordination(ZooKeeper.ensemble(3))));
        return servers;
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aServerStartsOnlyWhereItBelongs(PodFiles server) throws Exception {
        String name = server.statefulSet();
        PodStart.Result moved = start(server, name + "-0", resolver("staging"));
        PodStart.Result renamed = start(server, "other-0", resolver("production"));

        assertThat(moved.output()).isEqualTo(refusal("namespace", "staging", "production"));
        assertThat(renamed.output()).isEqualTo(refusal("name", "other", name));
        assertThat(List.of(moved, renamed))
                .allMatch(copy -> copy.exitCode() == 1 && copy.calls().isEmpty());
        assertThat(start(server, name + "-0", resolver("production")).calls()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "search example.com svc.example.com\n", "search tools.svc.k8s production.svc.k8s\n"})
    void ownDnsSettingsStopNoServer(String resolver) throws Exception {
        assertThat(start(PodFiles.of(SHOP).get(0), "shop-broker-0", resolver).calls())
                .isNotEmpty();
    }

    @Test
    void aJobRunsUnderAnyNameButNotInACopy() throws Exception {
        assertThat(job("production", "my-shop-topics-again", "shop-topics")).isEmpty();
        for (String ofDecoration : List.of("other", "shop-topics-irsa", "prod-shop-topics")) {
            assertThat(job("production", "shop-topics-8fb7dc70", ofDecoration)).isEmpty();
        }
        assertThat(job("staging", "shop-topics-8fb7dc70", "shop-topics"))
                .isEqualTo(refusal("namespace", "staging", "production"));
        assertThat(job("production", "b-shop-replicas-8fb7dc70", "b-shop-topics"))
                .isEqualTo(refusal("name", "b-shop-topics", "shop-topics"));
        assertThat(job("production", "shop-certs-b-29976677", "shop-certs-b"))
                .isEqualTo(refusal("name", "shop-certs-b", "shop-certs"));
    }

    @Test
    void companionsThatWriteStopInACopy() throws Exception {
        Map<String, Companion<?>> companions = Map.of(
                "mirror.sh", MirrorMaker.from("old:9092"), "cmak.sh", Cmak.of(Image.of("example.com/cmak:3"), "login"));
        for (var entry : companions.entrySet()) {
            Companion<?> companion = entry.getValue();
            Layout layout = Layout.of(SHOP.coordination(ZooKeeper.ensemble(1)).companions(companion));
            Map<String, String> files = CompanionPods.files(layout, companion);
            String name = "shop-" + companion.name();
            Map<String, String> own = Map.of("HOSTNAME", name + "-5d9c7b6f4-x2k8p");

            assertThat(NoRestart.without(files.get(entry.getKey()))).doesNotContain(CopyScript.FILE);
            assertThat(run(files, CopyScript.FILE, resolver("production"), own)).isEmpty();
            assertThat(run(files, entry.getKey(), resolver("staging"), own))
                    .isEqualTo(refusal("namespace", "staging", "production"));
            for (String wholeOrCutHash : List.of("-5d9c7b6f4-x2k8p", "-5d9x2k8p")) {
                assertThat(run(files, entry.getKey(), "", Map.of("HOSTNAME", name + "-b" + wholeOrCutHash)))
                        .isEqualTo(refusal("name", name + "-b", name));
            }
        }
    }

    private PodStart.Result start(PodFiles server, String pod, String resolver) throws Exception {
        return PodStart.run(
                server, pod, folder, Map.of("KUBERNETES_SERVICE_HOST", "api", "/etc/resolv.conf", resolver));
    }

    private String job(String namespace, String job, String account) throws Exception {
        return run(
                ProvisioningPods.files(Layout.of(SHOP)),
                CopyScript.FILE,
                "",
                Map.of("KAFKA_K8S_JOB", job, "KAFKA_K8S_NAMESPACE", namespace, "KAFKA_K8S_ACCOUNT", account));
    }

    /** The output of a script, which must fail if and only if it prints something. */
    private String run(Map<String, String> files, String script, String resolver, Map<String, String> variables)
            throws Exception {
        Files.writeString(folder.resolve("resolv.conf"), resolver);
        for (String name : List.of(script, CopyScript.FILE)) {
            Files.writeString(
                    folder.resolve(name),
                    files.get(name)
                            .replaceAll(
                                    "/etc/kafka-k8s|/etc(?=/resolv)|/dev(?=/termination)",
                                    Matcher.quoteReplacement(folder.toString())));
        }
        ProcessBuilder command = new ProcessBuilder(
                        script.equals("cmak.sh") ? "bash" : "sh",
                        folder.resolve(script).toString())
                .redirectErrorStream(true);
        command.environment().put("KUBERNETES_SERVICE_HOST", "api");
        command.environment().putAll(variables);
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(output.isEmpty() ? 0 : 1);
        return output;
    }

    private static String resolver(String namespace) {
        return "search " + namespace + ".svc.cluster.local svc.cluster.local cluster.local\noptions ndots:5\n";
    }

    private static String refusal(String what, String actual, String rendered) {
        return "This pod stops, because it has the " + what + " " + actual + " instead of " + rendered
                + ", and would work on the original Kafka cluster: render the files again for the new " + what + ".\n";
    }
}
