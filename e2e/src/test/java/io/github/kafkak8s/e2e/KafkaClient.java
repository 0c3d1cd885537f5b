package io.github.kafkak8s.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A pod with Kafka's tools, which outlives the brokers. The NetworkPolicies take it for one of the cluster's own. */
final class KafkaClient {
    /** Its folder for files. */
    static final String WORK = "/files";

    /** Where Secrets are, each in a folder with its name. */
    static final String SECRETS = "/secrets";

    /** How long a tool waits for a consumer group. The first consumer of a cluster waits for the offsets topic. */
    static final int GROUP_MILLIS = 120_000;

    /** An option of a console consumer that expects records. */
    static final String READ_TIMEOUT = " --timeout-ms " + GROUP_MILLIS;

    private static final String CONTAINER = "client";
    private static final long USER = 1000;

    private final KafkaPods cluster;
    private final String image;
    private final String namespace;
    private Optional<String> server = Optional.empty();
    private Optional<String> login = Optional.empty();

    private KafkaClient(KafkaPods cluster, String image, String namespace) {
        this.cluster = cluster;
        this.image = image;
        this.namespace = namespace;
    }

    /** Starts the pod, with the brokers' own image, and mounts Secrets. */
    static KafkaClient start(KafkaPods cluster, String... secrets) {
        return startWith(cluster.kafka().getImage(), cluster, secrets);
    }

    /** The same with another image of the project, for brokers that have none. */
    static KafkaClient startWith(String image, KafkaPods cluster, String... secrets) {
        return new KafkaClient(cluster, image, cluster.namespace()).start(secrets);
    }

    /** The same in another namespace than that of the brokers. */
    static KafkaClient startIn(String namespace, KafkaPods cluster) {
        return new KafkaClient(cluster, cluster.kafka().getImage(), namespace).start();
    }

    private KafkaClient start(String... secrets) {
        Pod pod = describe();
        for (String secret : secrets) {
            pod = new PodBuilder(pod)
                    .editSpec()
                    .editFirstContainer()
                    .addNewVolumeMount()
                    .withName(secret)
                    .withMountPath(SECRETS + "/" + secret)
                    .endVolumeMount()
                    .endContainer()
                    .addNewVolume()
                    .withName(secret)
                    .withNewSecret()
                    .withSecretName(secret)
                    .endSecret()
                    .endVolume()
                    .endSpec()
                    .build();
        }
        Kubernetes.get().client().resource(pod).create();
        pod().waitUntilReady(2, TimeUnit.MINUTES);
        return this;
    }

    /** Output of one of Kafka's tools, e.g. {@code kafka-topics.sh}, told where the cluster is. */
    String tool(String tool, String arguments) {
        return run(command(tool, arguments));
    }

    /** What {@link #tool} runs. */
    String command(String tool, String arguments) {
        return commandWithoutLogin(
                tool, login.map(file -> "--command-config " + file + " ").orElse("") + arguments);
    }

    /** The same for a tool that gets its settings in another way. */
    String commandWithoutLogin(String tool, String arguments) {
        return "/opt/kafka/bin/" + tool + " --bootstrap-server " + server.orElseGet(cluster::bootstrap) + " "
                + arguments;
    }

    /** A client in the same pod, whose tools connect to another address, with the settings in a file of the pod. */
    KafkaClient as(String address, String properties) {
        KafkaClient other = new KafkaClient(cluster, image, namespace);
        other.server = Optional.of(address);
        other.login = Optional.of(properties);
        return other;
    }

    /** The file with the settings of its login. */
    Optional<String> login() {
        return login;
    }

    /** Writes numbered records with the console tools, and reads as many. The consumer continues at the offsets of its group. */
    Tally writeAndRead(String topic, int first, int count) {
        run("seq " + first + " " + (first + count - 1) + " | "
                + command("kafka-console-producer.sh", "--topic " + topic));
        String read = tool(
                "kafka-console-consumer.sh",
                "--topic " + topic + " --from-beginning --max-messages " + count + READ_TIMEOUT);
        return Tally.of(
                IntStream.range(first, first + count)
                        .mapToObj(Integer::toString)
                        .toList(),
                read.lines().toList());
    }

    /** Output of a script. */
    String run(String script) {
        return Command.run(pod(), CONTAINER, script, Duration.ofMinutes(5));
    }

    /** Sends an HTTP request as it is, and returns the response. Not every image has an HTTP client, but Kafka's scripts need Bash. */
    String http(String host, int port, String request) {
        return run("/bin/bash -c 'exec 3<>/dev/tcp/" + host + "/" + port + " && printf %s \"$1\" >&3 && cat <&3' - '"
                + request + "'");
    }

    KafkaPods cluster() {
        return cluster;
    }

    /** The id that the running cluster says it has. */
    String clusterId() {
        String output = tool("kafka-cluster.sh cluster-id", "").strip();
        return output.substring(output.lastIndexOf(' ') + 1);
    }

    private PodResource pod() {
        return Kubernetes.get().client().pods().inNamespace(namespace).withName(name());
    }

    private String name() {
        return cluster.cluster() + "-client";
    }

    private Pod describe() {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name())
                .withNamespace(namespace)
                .addToLabels("app.kubernetes.io/name", "kafka")
                .addToLabels("app.kubernetes.io/instance", cluster.cluster())
                .addToLabels("app.kubernetes.io/component", "client")
                .endMetadata()
                .withNewSpec()
                .withTerminationGracePeriodSeconds(1L)
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewContainer()
                .withName(CONTAINER)
                .withImage(image)
                // A shell, since it reaps the processes that outlive their kubectl exec.
                .withCommand("/bin/sh", "-c", "while :; do sleep 3600; done")
                .addNewEnv()
                .withName("KAFKA_HEAP_OPTS")
                .withValue("-Xmx128m")
                .endEnv()
                .addNewEnv()
                .withName("KAFKA_JVM_PERFORMANCE_OPTS")
                .withValue("-XX:+UseSerialGC -XX:TieredStopAtLevel=1")
                .endEnv()
                .addNewEnv()
                .withName("LOG_DIR")
                .withValue(WORK)
                .endEnv()
                .withNewResourcesLike(Requests.cpu())
                .addToRequests("memory", new Quantity("256Mi"))
                .addToLimits("memory", new Quantity("1Gi"))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop(List.of("ALL"))
                .endCapabilities()
                .endSecurityContext()
                .addNewVolumeMount()
                .withName("files")
                .withMountPath(WORK)
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("files")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .build();
    }
}
