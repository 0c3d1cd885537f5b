package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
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
     * Runs CMAK from an image that you build, because the CMAK project publishes none. {@code docs/images.md} shows how to build the image.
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
        return new TreeMap<>(
                Map.of(SCRIPT, """
                # Runs CMAK, and adds this cluster to CMAK as soon as CMAK answers.
                register() {
                  body="name=%1$s&zkHosts=$ZK_HOSTS&kafkaVersion=%4$s&securityProtocol=PLAINTEXT"
                  exec 3<>/dev/tcp/127.0.0.1/%2$s || return 1
                  printf 'POST /clusters HTTP/1.0\\r\\nHost: localhost\\r\\nAuthorization: Basic %%s\\r\\nContent-Type: application/x-www-form-urlencoded\\r\\nContent-Length: %%d\\r\\n\\r\\n%%s' \\
                    "$(printf '%%s' "$KAFKA_MANAGER_USERNAME:$KAFKA_MANAGER_PASSWORD" | base64 -w 0)" "${#body}" "$body" >&3
                  answer="$(tr -d '\\r' <&3)"
                  case "$answer" in *Done!* | *'Cluster already exists'*) return ;; esac
                  reason="$(echo "$answer" | sed -n 's/.*Yikes!<[^>]*> *//p; s/.*-feedback">\\([^<]*\\).*/\\1/p')"
                  echo "CMAK did not add the cluster %1$s: ${answer%%%%$'\\n'*}. $reason"
                  # Status 4xx is the answer to the request itself, and would not change.
                  [[ "$answer" == HTTP/1.?' 4'* ]]
                }
                until register 2>/dev/null; do sleep 5; done &
                # It signs the cookies of one start.
                export APPLICATION_SECRET="$(head -c 32 /dev/urandom | base64 -w 0)"
                exec /opt/cmak/bin/cmak -Dhttp.port=%2$s -Dpidfile.path=/dev/null \\
                  -Dlogger.file=/etc/kafka-k8s/%3$s -Dlogback.configurationFile=/etc/kafka-k8s/%3$s \\
                  -J-XX:MaxRAMPercentage=50 -J--add-exports=java.base/sun.net.www.protocol.file=ALL-UNNAMED
                """.formatted(cluster.clusterName(), PORT, LOGBACK, KAFKA_VERSION), LOGBACK, """
                <configuration>
                  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%date %-5level %logger{20} %msg%n</pattern></encoder>
                  </appender>
                  <root level="WARN"><appender-ref ref="OUT"/></root>
                </configuration>
                """));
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
