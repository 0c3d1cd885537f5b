package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.takeover.input.ImportException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The ways in which people write a StatefulSet for Kafka themselves. */
class HandWrittenTest {
    private static final String ON_CLAIM = "volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]";
    private static final String ZOOKEEPER = "{name: KAFKA_ZOOKEEPER_CONNECT, value: zk}";

    /**
     * The StatefulSet of two pods, and its claims.
     *
     * @param container what the container of Kafka has beside its name
     * @param pod what the pods have beside their containers
     */
    private static String set(String container, String pod) {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: orders}
                spec:
                  replicas: 2
                  serviceName: orders
                  template:
                    metadata: {labels: {app: orders}}
                    spec: {%s containers: [{name: kafka, image: confluentinc/cp-kafka:7.6.0, %s}]}
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {resources: {requests: {storage: 5Gi}}}
                """.formatted(pod.isEmpty() ? "" : pod + ",", container);
    }

    private static String env(String... variables) {
        return ON_CLAIM + ", env: [" + ZOOKEEPER + ", " + String.join(", ", variables) + "]";
    }

    private static String command(String script) {
        return env() + ", command: [sh, -c, \"" + script + "\"]";
    }

    private static String service(String spec) {
        return "---\napiVersion: v1\nkind: Service\nmetadata: {name: orders}\nspec: {selector: {app: orders}, " + spec
                + "}\n";
    }

    private static String configMap(String name, String file, String text) {
        return "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: {" + file + ": \"" + text
                + "\"}\n";
    }

    private static Import.Result read(String objects, String... accepted) {
        return Import.of(Source.request(objects, Optional.of(Source.files("orders", "broker.id", 0, 1)), accepted));
    }

    static Stream<Arguments> lines() {
        return Stream.of(
                // Where Confluent's image has them, if nobody says anything else.
                arguments(set(env(), ""), ".logFolder(\"\")"),
                arguments(
                        set(
                                env(
                                        "{name: ROOT, value: /var/lib/kafka}",
                                        "{name: KAFKA_LOG_DIRS, value: $(ROOT)/data/a/b}"),
                                ""),
                        ".logFolder(\"a/b\")"),
                arguments(
                        set(
                                env(
                                        "{name: PORT, value: \"9095\"}",
                                        "{name: KAFKA_LISTENERS, value: 'PLAINTEXT://:$(PORT)'}"),
                                ""),
                        "Inherited.between(\"PLAINTEXT\", 9095)"),
                arguments(
                        set(command("export KAFKA_LISTENERS=PLAINTEXT://:9095; exec run"), ""),
                        "Listener.plaintext(\"plaintext\", 9095)"),
                arguments(
                        set(command("# export KAFKA_NUM_PARTITIONS=7\\nexport KAFKA_NUM_PARTITIONS=8\\nexec run"), ""),
                        ".set(\"num.partitions\", \"8\")"),
                arguments(
                        set(env() + ", command: [start.sh, server.properties, --override, num.partitions=9]", ""),
                        ".set(\"num.partitions\", \"9\")"),
                arguments(
                        set(command("echo 'num.partitions=10' >>server.properties\\nexec run"), ""),
                        ".set(\"num.partitions\", \"10\")"),
                arguments(
                        set(env() + ", command: [/scripts/run.sh]", "volumes: [{name: s, configMap: {name: scripts}}]")
                                + configMap("scripts", "run.sh", "export KAFKA_NUM_PARTITIONS=11"),
                        ".set(\"num.partitions\", \"11\")"),
                arguments(
                        set(
                                        env() + ", command: [start.sh, /etc/broker.conf]",
                                        "volumes: [{name: c, configMap: {name: broker}}, {name: o, configMap: {name: other}}]")
                                + configMap("broker", "broker.conf", "listeners=PLAINTEXT://:9092\\nnum.partitions=12")
                                + configMap("other", "other.conf", "listeners=PLAINTEXT://:9092\\nnum.partitions=13"),
                        ".set(\"num.partitions\", \"12\")"),
                arguments(
                        set(env() + ", envFrom: [{prefix: KAFKA_, configMapRef: {name: more}}]", "")
                                + configMap("more", "NUM_PARTITIONS", "14"),
                        ".set(\"num.partitions\", \"14\")"),
                arguments(
                        set(
                                        env("{name: KAFKA_LOG_DIRS, value: $(ROOT)/b}")
                                                + ", envFrom: [{configMapRef: {name: more}}]",
                                        "")
                                + configMap("more", "ROOT", "/var/lib/kafka/data"),
                        ".logFolder(\"b\")"),
                // Nobody else reaches a listener for port forwarding, so clients use that of the brokers.
                arguments(
                        set(
                                env(
                                        "{name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://$HOSTNAME:9092,HOST://localhost:29092'}",
                                        "{name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: 'PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT'}"),
                                ""),
                        "Listener.plaintext(\"plaintext\", 9092).anyPeer()"),
                arguments(
                        set(env("{name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://POD.orders:9092'}"), ""),
                        "Listener.plaintext(\"plaintext\", 9092).anyPeer()"),
                // The pods need another Service for their names.
                arguments(
                        set(env(), "") + service("clusterIP: 10.0.0.7, ports: [{port: 9092}]"),
                        ".networking(n -> n.bootstrapService(\"orders\"))"),
                // Without controllers, this port is free.
                arguments(
                        set(
                                env(
                                        "{name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,A_LONG_NAME_FOR_CLIENTS://:9093'}",
                                        "{name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: 'PLAINTEXT:PLAINTEXT,A_LONG_NAME_FOR_CLIENTS:PLAINTEXT'}"),
                                ""),
                        ".kafkaName(\"A_LONG_NAME_FOR_CLIENTS\")"),
                arguments(
                        set(env(), "")
                                .replace("confluentinc/cp-kafka:7.6.0", "bitnami/kafka:3.7")
                                .replace("/var/lib/kafka/data", "/bitnami/kafka"),
                        ".security(PodSecurity.of(1001, 1001))"),
                // A copy of the same image: its tag says whose it is.
                arguments(
                        set(env("{name: KAFKA_CFG_NUM_PARTITIONS, value: \"3\"}"), "")
                                .replace("confluentinc/cp-kafka:7.6.0", "registry.example.com/kafka:3.7.0-debian-12-r4")
                                .replace("/var/lib/kafka/data", "/bitnami/kafka"),
                        ".security(PodSecurity.of(1001, 1001))"),
                arguments(
                        set(env("{name: KAFKA_HEAP_OPTS, value: -Xmx6g}"), ""),
                        ".resources(Resources.of(Cpu.of(\"1\"), Size.gibibytes(12)))"),
                arguments(
                        set(
                                env(),
                                "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:"
                                        + " [{matchExpressions: [{key: pool, operator: In, values: [kafka]}]}]}}}"),
                        ".onNodes(NodeLabels.in(\"pool\", \"kafka\"))"),
                arguments(
                        set(
                                        "volumeMounts: [{name: disk, mountPath: /var/lib/kafka/data}], env: ["
                                                + ZOOKEEPER + "]",
                                        "volumes: [{name: disk, persistentVolumeClaim: {claimName: old}}]")
                                .replace("replicas: 2", "replicas: 1"),
                        "Storage.existingClaim(\"old\")"));
    }

    @ParameterizedTest
    @MethodSource("lines")
    void eachIsDescribedAsItRuns(String objects, String line, @TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Import.Result result = read(objects);

        assertThat(result.source()).contains(line);
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments(
                        set(env("{name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/$HOSTNAME}"), ""),
                        "/var/lib/kafka/data/$HOSTNAME has a different name in each pod"),
                arguments(
                        set(
                                "volumeMounts: [{name: disk, mountPath: /var/lib/kafka/data}], env: [" + ZOOKEEPER
                                        + "]",
                                "volumes: [{name: disk, hostPath: {path: /disks/kafka}}]"),
                        "are on a volume of type hostPath, which kafka-k8s cannot take over"),
                arguments(
                        set(env(), "volumes: [{name: c, configMap: {name: settings}}]"),
                        "kafka-k8s.accept=files:settings"),
                arguments(
                        set(env(), "volumes: [{name: c, projected: {sources: [{configMap: {name: more}}]}}]"),
                        "kafka-k8s.accept=files:more"),
                arguments(
                        set(
                                        command(
                                                "export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME:9092,EXTERNAL://$IP:$((31090 + $ID))"),
                                        "")
                                + service("type: NodePort, clusterIP: 10.0.0.7, ports: [{port: 31090}]"),
                        "the listener EXTERNAL, which has a different port on each broker ($((31090 + $ID)))"),
                arguments(
                        set(env(), "") + service("clusterIP: 10.0.0.7, ports: [{port: 80, targetPort: 9092}]"),
                        "only the pods' own ports, [9092]. Add one of these ports to this Service"),
                arguments(
                        set(env(), "")
                                + service("clusterIP: 10.0.0.7, ports: [{port: 9092}]")
                                + service("clusterIP: 10.0.0.8, ports: [{port: 9092}]")
                                        .replace("name: orders", "name: orders-too"),
                        "Only one bootstrap Service is taken over, so switch these clients to orders."),
                arguments(set(env(), "hostNetwork: true"), "kafka-k8s.accept=listener:PLAINTEXT"),
                // Only the port differs between the brokers: their clients are outside all the same.
                arguments(
                        set(
                                command(
                                        "export KAFKA_LISTENERS=PLAINTEXT://:9092,CLIENT://:9094 KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,CLIENT:PLAINTEXT"
                                                + " KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME:9092,CLIENT://kafka.example.com:$((31090 + $ID))"),
                                ""),
                        "clients outside Kubernetes use the listener CLIENT at kafka.example.com:$((31090 + $ID)), but not every broker"),
                arguments(
                        set(
                                env(
                                        "{name: KAFKA_AUTHORIZER_CLASS_NAME, value: kafka.security.authorizer.AclAuthorizer}",
                                        "{name: KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND, value: true}",
                                        "{name: KAFKA_SUPER_USERS, value: \"User:a\\nUser:b\"}"),
                                ""),
                        "kafka-k8s.accept=setting:super.users"),
                arguments(
                        set(env("{name: KAFKA_LISTENERS, value: 'PLAINTEXT://:${PORT}'}"), ""),
                        "The inter-broker listener PLAINTEXT uses the port ${PORT}"));
    }

    /** Its command must run in the old pods. */
    @Test
    void thePageAsksOldToolsInTheirWay() {
        assertThat(read(set(env(), "").replace("7.6.0", "5.0.1"), "version:orders")
                        .page())
                .contains("for which in under-replicated;", "--zookeeper zk --describe --$which-partitions");
        assertThat(read(set(env("{name: KAFKA_LISTENERS, value: 'PLAINTEXT://$(POD_IP):9092'}"), ""))
                        .page())
                .contains("--bootstrap-server \"$(hostname -i)\":9092 --describe");
        assertThat(read(set(env(), "")).page()).contains("--bootstrap-server localhost:9092 --describe");
    }

    /** No reason is made up: options of the JVM were no part of the generator's scripts. */
    @Test
    void thePageSaysWhichVariablesAreLeftBehind() {
        assertThat(read(set(
                                env(
                                        "{name: KAFKA_OPTS, value: -Dx=y}",
                                        "{name: TZ, value: UTC}",
                                        "{name: POD_IP, value: x}"),
                                ""))
                        .page())
                .contains("env[KAFKA_OPTS]` | not carried over: JVM or logging options.")
                .contains("env[TZ]` | not carried over: if you still need this field")
                .contains("env[POD_IP]` | handled automatically");
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void whatCannotBeSaidIsRefusedWithItsReason(String objects, String message) {
        assertThatThrownBy(() -> read(objects))
                .isInstanceOf(ImportException.class)
                .hasMessageContaining(message);
    }
}
