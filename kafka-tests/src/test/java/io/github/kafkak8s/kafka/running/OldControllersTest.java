package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dedicated controllers as a takeover finds them: with old metadata, unreachable addresses or a dynamic quorum. */
class OldControllersTest {
    private static final List<Integer> VOTERS = List.of(0, 1, 2);
    private static final String PLAIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"controller\" password=\"%s\"";

    @TempDir
    private Path folder;

    private BareNodes nodes;
    private Map<String, String> login = Map.of();

    @BeforeEach
    void prepare() {
        nodes = new BareNodes(folder, VOTERS);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void controllersWithMetadataVersion36AndAPasswordBecomeReadyAndReplaceADisk() throws Exception {
        start(
                "3.6",
                Map.of(
                        "listener.security.protocol.map", "CONTROLLER:SASL_PLAINTEXT",
                        "sasl.mechanism.controller.protocol", "PLAIN",
                        "sasl.enabled.mechanisms", "PLAIN",
                        "listener.name.controller.plain.sasl.jaas.config",
                                PLAIN.formatted("right") + " user_controller=\"right\";"));
        login = Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "config.providers", "file",
                "config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider",
                "sasl.jaas.config",
                        PLAIN.formatted("${file:" + nodes.file(Map.of("password", "right")) + ":password}") + ";");
        awaitReady();

        nodes.stop(2);
        Map<String, String> empty = nodes.settings(2);
        empty.put("log.dirs", Files.createDirectory(folder.resolve("empty")).toString());
        Files.createFile(folder.resolve("empty/catching-up"));

        assertThat(run("await", 2, "--config", nodes.file(empty).toString()))
                .endsWith("Kafka starts with an empty disk, because the other nodes have the metadata.\nexit code 0");
    }

    /** Kafka 3.7 and 3.8 register 0.0.0.0. On one machine, that address works, so a closed port stands in for it. */
    @Test
    void theRegisteredAddressOfTheLeaderDoesNotMatter() throws Exception {
        start("3.8", Map.of("advertised.listeners", "CONTROLLER://localhost:1"));

        awaitReady();
    }

    @Test
    @Tag("thorough")
    void controllersWithMetadataVersion33LoadARenewedCertificate() throws Exception {
        LocalCertificate old = LocalCertificate.generate(folder.resolve("old.p12"), "CN=kafka");
        LocalCertificate renewed = LocalCertificate.generate(folder.resolve("renewed.p12"), "CN=kafka");
        Path store = Files.writeString(folder.resolve("own.pem"), old.key() + old.chain());
        login = Map.of(
                "security.protocol", "SSL",
                "listener.security.protocol.map", "CONTROLLER:SSL",
                "ssl.client.auth", "required",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", store.toString(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location",
                        Files.writeString(folder.resolve("ca.pem"), old.chain() + renewed.chain())
                                .toString());
        start("3.3", login);
        awaitReady();

        Files.writeString(store, renewed.key() + renewed.chain());
        String key = "listener.name.controller.ssl.keystore.type";
        for (int id : VOTERS) {
            untilDone("configure", id, "--add-config", key + "=PEM");
            CertificateReloadTest.await(nodes.address(id), renewed);
            untilDone("configure", id, "--delete-config", key);
        }
    }

    @Test
    void aControllerWithANewDiskIsNotReadyWhileADynamicQuorumListsTheLostDisk() throws Exception {
        List<Map<String, String>> all = VOTERS.stream().map(nodes::settings).toList();
        for (Map<String, String> settings : all) {
            settings.put(
                    "controller.quorum.bootstrap.servers",
                    settings.remove("controller.quorum.voters").replaceAll("[0-9]@", ""));
        }
        nodes.start(
                all,
                "--initial-controllers",
                VOTERS.stream()
                        .map(id -> id + "@" + nodes.address(id) + ":" + firstDisk(id))
                        .collect(Collectors.joining(",")));
        Map<String, String> replaced = all.get(2);
        untilDone("in-sync", 2, "--config", nodes.file(replaced).toString());

        nodes.stop(2);
        replaced.put("log.dirs", folder.resolve("new-disk").toString());
        nodes.start(List.of(replaced), "--no-initial-controllers");
        untilDone("in-sync", 0, "--config", nodes.file(all.get(0)).toString());

        assertThat(run("in-sync", 2, "--config", nodes.file(replaced).toString()))
                .isEqualTo("not yet in the quorum: its voters include the previous disk of 2\nexit code 1");

        try (Admin admin = Admin.create(Map.of("bootstrap.controllers", nodes.address(0)))) {
            Properties disk = new Properties();
            disk.load(new StringReader(Files.readString(folder.resolve("new-disk/meta.properties"))));
            Uuid newDisk = Uuid.fromString(disk.getProperty("directory.id"));
            Set<RaftVoterEndpoint> endpoints = Set.of(new RaftVoterEndpoint(
                    "CONTROLLER", "localhost", Integer.parseInt(nodes.address(2).replace("localhost:", ""))));
            assertThatThrownBy(() ->
                            admin.addRaftVoter(2, newDisk, endpoints).all().get())
                    .hasCauseInstanceOf(DuplicateVoterException.class);
            admin.removeRaftVoter(2, firstDisk(2)).all().get();
            admin.addRaftVoter(2, newDisk, endpoints).all().get();
        }
        untilDone("in-sync", 2, "--config", nodes.file(replaced).toString());
    }

    private static Uuid firstDisk(int id) {
        return new Uuid(1, id);
    }

    private void start(String metadataVersion, Map<String, String> more) throws IOException {
        List<Map<String, String>> all = VOTERS.stream().map(nodes::settings).toList();
        all.forEach(settings -> settings.putAll(more));
        nodes.start(all, "--release-version", metadataVersion);
    }

    private void awaitReady() throws IOException, InterruptedException {
        for (int id : VOTERS) {
            untilDone("in-sync", id, "--config", nodes.file(nodes.settings(id)).toString());
            untilDone("whole", id);
        }
    }

    /** Repeats a command, as the kubelet and certificates.sh do. */
    private void untilDone(String command, int id, String... options) throws IOException, InterruptedException {
        long end = Patience.EXPECTED.deadline();
        for (String answer = run(command, id, options);
                !answer.equals("exit code 0");
                answer = run(command, id, options)) {
            assertThat(System.nanoTime()).as(answer).isLessThan(end);
            Thread.sleep(200);
        }
    }

    private String run(String command, int id, String... options) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(command, "--bootstrap-controller", nodes.address(id)));
        arguments.addAll(List.of(
                "--id",
                Integer.toString(id),
                "--command-config",
                nodes.file(login).toString()));
        arguments.addAll(List.of("--peers", VOTERS.stream().map(nodes::address).collect(Collectors.joining("\n"))));
        arguments.addAll(List.of(options));
        return NodeToolTest.run(arguments.toArray(String[]::new));
    }
}
