package io.github.kafkak8s.check.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnLogRulesTest {
    private static final KafkaCluster KAFKA_4 = KafkaCluster.named("a").version(KafkaVersion.of("4.3.1"));
    private static final KafkaCluster KAFKA_3 = KAFKA_4.version(KafkaVersion.V3_9_1);
    private static final String YAML = "Configuration:\n  Loggers: {Root: {level: TRACE}}\n";
    private static final String PROPERTIES = "log4j.rootLogger=TRACE, file\n";
    private static final String READ_ONLY =
            ". The root file system is read-only, and a full temporary folder evicts the pod. Use a"
                    + " console appender, or add volume(…) and mountWritable(…), and write the full path.";

    @Test
    void serversGetTheFileAndJobsKeepTheirOwn() {
        KafkaCluster cluster = KAFKA_4.coordination(KRaft.dedicated(1)).topics(Topic.named("orders"));
        Map<String, String> before = Generator.manifests(cluster);
        Map<String, String> after = Generator.manifests(cluster.logConfiguration(YAML));

        assertThat(after.keySet().stream()
                        .filter(file ->
                                file.matches("[0-9].*") && !after.get(file).equals(before.get(file))))
                .containsExactly(
                        "20-configmap-a-broker-config.yaml",
                        "20-configmap-a-controller-config.yaml",
                        "60-statefulset-a-broker.yaml",
                        "60-statefulset-a-controller.yaml");
        assertThat(Generator.manifests(cluster.logConfiguration("\n" + YAML.replace("\n", "\r\n") + " \n")))
                .isEqualTo(after);
    }

    @Test
    void optionsOfTheGeneratedFileConflict() {
        String start = "logConfiguration: replaces the generated file, so ";
        assertThat(problems(KAFKA_4.logConfiguration(YAML)
                        .logLevel(LogLevel.WARN)
                        .logger("kafka", LogLevel.WARN)
                        .logFormat(LogFormat.JSON)))
                .containsExactly(
                        start + "logLevel(…) has no effect. Remove logLevel(…), and set the level in your file.",
                        start
                                + "logger(…) has no effect. Remove logger(…), and set the levels of loggers in your file.",
                        start + "logFormat(…) has no effect. Remove logFormat(…), and set the layout in your file.");
    }

    @Test
    void theFileFitsTheVersionOfKafka() {
        String needed = "Kafka 4.3 logs with Log4j 2, so write the file in Log4j's YAML format.";
        for (String text : List.of(PROPERTIES, "", "<Configuration/>")) {
            assertThat(problems(KAFKA_4.logConfiguration(text)))
                    .containsExactly("logConfiguration: has no top-level key Configuration. " + needed);
        }
        assertThat(problems(KAFKA_4.logConfiguration("Configuration:\n  a: [")))
                .singleElement()
                .asString()
                .startsWith("logConfiguration: cannot be read as YAML: ")
                .contains("line 3")
                .endsWith(needed);
        assertThat(problems(KAFKA_3.logConfiguration(YAML)))
                .containsExactly(
                        "logConfiguration: has no log4j.rootLogger. Kafka 3.9 logs with reload4j, so write the file as Log4j 1 properties.");
    }

    @Test
    void filesNeedAWritableVolumeInEachKafkaPod() {
        String appender = YAML + "  Appenders:\n    # fileName: /old\n    File: {name: file, fileName: \"%s\"}\n";
        KafkaCluster mounted = KAFKA_4.brokers(Brokers.of(3)
                        .volume(PodVolume.emptyDir("logs", Size.gibibytes(1)))
                        .mountWritable("logs", "/logs"))
                .logConfiguration(appender.formatted("/logs/server.log"));

        assertThat(problems(mounted)).isEmpty();
        assertThat(problems(KAFKA_4.logConfiguration(appender.formatted("/dev/stdout"))))
                .isEmpty();
        assertThat(problems(mounted.coordination(KRaft.dedicated(1))))
                .containsExactly(
                        "logConfiguration: writes the file /logs/server.log, which is not on a writable volume of coordination"
                                + READ_ONLY);
        assertThat(problems(mounted.logConfiguration(appender.formatted("${sys:kafka.logs.dir}/server.log"))))
                .containsExactly(
                        "logConfiguration: writes the file ${sys:kafka.logs.dir}/server.log, which is not on a writable volume of brokers"
                                + READ_ONLY);
        assertThat(problems(KAFKA_3.logConfiguration(PROPERTIES + "log4j.appender.file.File = /tmp/server.log")))
                .containsExactly(
                        "logConfiguration: writes the file /tmp/server.log, which is not on a writable volume of brokers"
                                + READ_ONLY);
    }

    @Test
    void theTextHasNoSecretAndFitsIntoAConfigMap() {
        assertThat(problems(KAFKA_4.logConfiguration(YAML + "  password: ${env:PASSWORD}")))
                .isEmpty();
        assertThat(problems(KAFKA_4.logConfiguration(YAML + "  password: hunter2")))
                .containsExactly(
                        "logConfiguration: seems to contain a secret, which would end up in Git. Store it in a Kubernetes Secret, add"
                                + " envFromSecret(…), and refer to the variable.");
        assertThat(problems(KAFKA_4.logConfiguration(YAML + "#\rkind: Secret")))
                .containsExactly(
                        "logConfiguration: contains a control character. Remove it, or write it as an escape sequence.");
        assertThat(problems(KAFKA_4.logConfiguration(YAML + "#\n".repeat(50_000))))
                .containsExactly(
                        "logConfiguration: is larger than 100000 bytes, and must share a ConfigMap with other files. Shorten it.");
    }

    @Test
    void zooKeeperWritesJsonOnlyWithANewLogback() {
        KafkaCluster json = KAFKA_3.zooKeeperLogFormat(LogFormat.JSON);
        ZooKeeper.Ensemble servers = ZooKeeper.ensemble(3);

        assertThat(Generator.manifests(json.coordination(servers)).get("20-configmap-a-zookeeper-config.yaml"))
                .contains("-Dlogback.configurationFile=/etc/kafka-k8s/logback.xml", "JsonEncoder");
        assertThat(problems(json.coordination(KRaft.combined())))
                .containsExactly(
                        "zooKeeperLogFormat: has no effect, because the cluster has no ZooKeeper ensemble. Remove it.");
        assertThat(problems(json.coordination(servers.image(Image.zooKeeper("zookeeper:3.9.3")))))
                .containsExactly(
                        "zooKeeperLogFormat: \"zookeeper:3.9.3\" has no JSON encoder. Use ZooKeeper 3.9.4 or newer.");
        assertThat(problems(json.coordination(servers.systemProperty("logback.configurationFile", "/x"))))
                .containsExactly(
                        "zooKeeperLogFormat: conflicts with the system property logback.configurationFile. Remove one of the two.");
    }

    private static List<String> problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Problem::toString).toList();
    }
}
