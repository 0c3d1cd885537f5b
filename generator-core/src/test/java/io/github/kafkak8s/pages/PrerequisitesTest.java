package io.github.kafkak8s.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.StorageBases;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.yaml.Yaml;
import org.junit.jupiter.api.Test;

/** The review page lists everything that must exist before the manifests are applied. */
class PrerequisitesTest {
    @Test
    void whatIsReferredToAndNotGeneratedIsNamed() {
        Brokers brokers = Brokers.of(3)
                .storage(Storage.claim(Size.gibibytes(1)).storageClass("ssd"))
                .priorityClass("high")
                .scheduler("packing")
                .runtimeClass("gvisor")
                .envFromSecret("tokens")
                .env("REGION", EnvironmentSource.configMapKey("region", "name"))
                .volume(PodVolume.secret("keys", "shipping-keys"))
                .container(ExtraContainer.of(
                                "shipper",
                                Image.of("registry.example.com/shipper:2.1"),
                                Resources.of(Cpu.millis(50), Size.mebibytes(64)))
                        .mountReadOnly("keys", "/etc/keys"));

        assertThat(page(KafkaCluster.named("orders")
                        .namespace("kafka")
                        .imagePullSecrets("registry")
                        .coordination(KRaft.dedicated(3))
                        .brokers(brokers)))
                .contains("""
                        ## Before you apply

                        These must exist:

                        - in the namespace `kafka`, which must exist first: ConfigMap `region`, Secret `registry`, Secret `shipping-keys`, Secret `tokens`
                        - in the Kubernetes cluster: PriorityClass `high`, RuntimeClass `gvisor`, StorageClass `ssd`, scheduler `packing`

                        ## Apply the manifests
                        """);
    }

    /** A type that is not known here: any kind may have pods. */
    @Test
    void podsOfAddedObjectsCountToo() {
        GenericKubernetesResource cronJob =
                JsonMapper.builder().build().convertValue(Yaml.readAll("""
                apiVersion: batch/v1
                kind: CronJob
                metadata:
                  name: report
                spec:
                  schedule: "0 5 * * *"
                  jobTemplate:
                    spec:
                      parallelism: 2
                      template:
                        spec:
                          restartPolicy: Never
                          containers:
                          - name: report
                            image: example.com/report:1
                            envFrom:
                            - secretRef:
                                name: mail
                            resources:
                              requests:
                                cpu: 100m
                                memory: 1Gi
                """).get(0), GenericKubernetesResource.class);
        KafkaCluster cluster =
                KafkaCluster.named("orders").coordination(KRaft.combined()).brokers(Brokers.of(3));

        assertThat(Generator.manifests(
                                cluster,
                                same -> Decorations.none().acceptUnrestricted().add(cronJob))
                        .get("README.md"))
                .contains("| CronJob `report` | 2 | 100m | 1Gi | – |\n| total for `orders` | 5 |")
                .contains("Secret `mail`");
    }

    @Test
    void generatedClassesAndEmptyOnesAreNotNamed() {
        assertThat(page(StorageBases.all().get("storage-classes"))).doesNotContain("These must exist");
        assertThat(page(StorageBases.all().get("storage-disks"))).contains("cluster: StorageClass `ssd`\n");
        assertThat(page(StorageBases.all().get("storage-existing")))
                .contains("- in the namespace `kafka`, which must exist first: PersistentVolumeClaim `migrated`\n");
    }

    @Test
    void zooKeeperOfOthersIsNamed() {
        KafkaCluster cluster =
                KafkaCluster.named("orders").version(KafkaVersion.V3_9_1).brokers(Brokers.of(3));
        KafkaCluster near = cluster.coordination(ZooKeeper.external("zookeeper:2181"));

        assertThat(page(cluster.coordination(ZooKeeper.external("zk.example.com:2181/kafka"))))
                .contains("- a running ZooKeeper at `zk.example.com:2181/kafka`\n");
        assertThat(page(near.namespace("kafka")))
                .contains("`zookeeper:2181`; a host name without dots refers to a Service in the namespace `kafka`\n");
        assertThat(page(near.namespace(Namespace.created("kafka"))))
                .contains("namespace `kafka`, where pods must satisfy Pod Security `restricted`\n");
    }

    @Test
    void theNamespaceDefaultIsThere() {
        KafkaCluster cluster = KafkaCluster.named("orders").brokers(Brokers.of(3));

        assertThat(page(cluster.namespace("default"))).doesNotContain("kubectl create namespace");
        assertThat(page(cluster.namespace("kafka"))).contains("kubectl create namespace kafka");
    }

    private static String page(KafkaCluster cluster) {
        return Generator.manifests(cluster).get("README.md");
    }

    @Test
    void objectsOfACreatedNamespaceComeAfterTheManifests() {
        assertThat(page(KafkaCluster.named("orders")
                        .namespace(Namespace.created("kafka"))
                        .imagePullSecrets("registry")))
                .contains(
                        "which these manifests create: Secret `registry`\n\nIf the namespace does not exist yet, apply the manifests first,",
                        "The pods wait until the objects exist.");
    }
}
