package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * CMAK, formerly Kafka Manager, is a web UI for managing Kafka. It requires a login, and your cluster is registered in it automatically. By
 * default, you can reach CMAK only with {@code kubectl port-forward service/CLUSTER-cmak 9000}.
 *
 * <p>Caution: every user who logs in can change and delete topics. CMAK supports only clusters with ZooKeeper, and its last release is from
 * 2022. For KRaft, and for any new cluster, use {@link KafbatUi}.
 *
 * @param settings image, resources and peers
 * @param loginSecret the Secret with the user name and password for the web UI
 * @see <a href="https://github.com/yahoo/CMAK">CMAK</a>
 */
public record Cmak(CompanionSettings settings, String loginSecret) implements Companion<Cmak> {
    private static final int PORT = 9000;
    private static final String SCRIPT = "cmak.sh";
    private static final String LOGBACK = "cmak-logback.xml";

    /** The newest version that CMAK's last release, 3.0.0.6, accepts. CMAK needs it only to choose requests. */
    private static final String KAFKA_VERSION = "3.1.0";

    /**
     * Runs CMAK from an image that you build, because the CMAK project publishes none. {@code docs/reference/own-images.md} shows how to build the image.
     *
     * @param image an image that contains {@code bash}, and CMAK in {@code /opt/cmak}
     * @param loginSecret the name of an existing Secret with the keys {@code username} and {@code password}, such as a Secret of type
     *     {@code kubernetes.io/basic-auth}
     */
    public static Cmak of(Image image, String loginSecret) {
        return new Cmak(CompanionSettings.of(image, Resources.of(Cpu.millis(100), Size.mebibytes(512))), loginSecret);
    }

    @Override
    public Cmak settings(CompanionSettings settings) {
        return Copy.with(this, Cmak::settings, settings);
    }

    @Override
    public String name() {
        return "cmak";
    }

    @Override
    public boolean usesZooKeeper() {
        return true;
    }

    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        return container
                .command("/bin/bash", ClusterAccess.FILES + SCRIPT)
                .port("http", PORT)
                .env("KAFKA_MANAGER_AUTH_ENABLED", "true")
                .env("KAFKA_MANAGER_USERNAME", EnvironmentSource.secretKey(loginSecret, "username"))
                .env("KAFKA_MANAGER_PASSWORD", EnvironmentSource.secretKey(loginSecret, "password"))
                .env("ZK_HOSTS", cluster.zooKeeper().orElse(""));
    }

    @Override
    public SortedMap<String, String> files(ClusterAccess cluster) {
        String script = TextFile.of(Cmak.class, SCRIPT)
                .with("CLUSTER", cluster.clusterName())
                .with("KAFKA_VERSION", KAFKA_VERSION)
                .with("PORT", PORT)
                .with("LOGBACK", ClusterAccess.FILES + LOGBACK)
                .text();
        return new TreeMap<>(
                Map.of(SCRIPT, script, LOGBACK, TextFile.of(Cmak.class, LOGBACK).text()));
    }

    @Override
    public Optional<String> readyPath() {
        return Optional.of("/api/health");
    }

    @Override
    public List<String> problems(ClusterAccess cluster) {
        List<String> problems = new ArrayList<>();
        if (cluster.zooKeeper().isEmpty()) {
            problems.add("requires ZooKeeper, but this cluster uses KRaft. Use KafbatUi.");
        } else if (cluster.isZooKeeperEncrypted()) {
            problems.add("cannot connect to ZooKeeper with TLS. Use KafbatUi.");
        }
        if (cluster.hasAcls() || cluster.protocol() != SecurityProtocol.PLAINTEXT) {
            problems.add("cannot log in to Kafka, but this cluster requires a login. Use KafbatUi.");
        }
        return problems;
    }
}
