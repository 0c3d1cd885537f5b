package io.github.kafkak8s.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A pod in the network of its node: it knows no name and no address of the pods' network. */
final class OutsidePod {
    private static final String NAME = "outside";

    private final String namespace;

    private OutsidePod(String namespace) {
        this.namespace = namespace;
    }

    /** Starts it in a namespace of its own, where a host name leads to some node. */
    static OutsidePod start(KafkaPods cluster, String host) {
        OutsidePod outside = new OutsidePod(cluster.namespace() + "-outside");
        Kubernetes.get().createPrivilegedNamespace(outside.namespace);
        Kubernetes.get().client().resource(outside.describe(cluster, host)).create();
        outside.pod().waitUntilReady(2, TimeUnit.MINUTES);
        return outside;
    }

    String run(String script) {
        return Command.run(pod(), NAME, script, Duration.ofMinutes(5));
    }

    void delete() {
        TestNamespace.cleanUp(namespace);
    }

    private PodResource pod() {
        return Kubernetes.get().client().pods().inNamespace(namespace).withName(NAME);
    }

    /** The address of a node: each answers at all node ports. */
    static String anyNode() {
        return Kubernetes.get().client().nodes().list().getItems().get(0).getStatus().getAddresses().stream()
                .filter(address -> address.getType().equals("InternalIP"))
                .findFirst()
                .orElseThrow()
                .getAddress();
    }

    private Pod describe(KafkaPods cluster, String host) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withHostNetwork(true)
                .withTerminationGracePeriodSeconds(1L)
                .addNewHostAlias()
                .withIp(anyNode())
                .withHostnames(host)
                .endHostAlias()
                .addNewContainer()
                .withName(NAME)
                .withImage(cluster.kafka().getImage())
                .withResources(Requests.cpu())
                .withCommand("/bin/sh", "-c", "while :; do sleep 3600; done")
                .addNewEnv()
                .withName("KAFKA_HEAP_OPTS")
                .withValue("-Xmx128m")
                .endEnv()
                .addNewEnv()
                .withName("LOG_DIR")
                .withValue(KafkaClient.WORK)
                .endEnv()
                .addNewVolumeMount()
                .withName("files")
                .withMountPath(KafkaClient.WORK)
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
