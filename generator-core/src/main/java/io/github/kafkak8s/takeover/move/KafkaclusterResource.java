package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.description.PlacementOptions;
import io.github.kafkak8s.takeover.description.SettingOptions;
import io.github.kafkak8s.takeover.description.ZooKeeperOptions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A {@code Kafkacluster}, whose brokers need ZooKeeper. */
record KafkaclusterResource(Resource resource, ResourceFields fields, ImportProblems findings) {
    JavaExpression<KafkaCluster> describe() {
        Field spec = resource.object().at("spec");
        spec.at("image")
                .became(
                        Outcome.OURS,
                        "the new pods use the official image of Apache Kafka 3.9, the last version that supports ZooKeeper");
        boolean metrics = spec.keep("jmxSidecar").text().equals("true");
        Field servers = spec.at("zookeeperConnect")
                .became(Outcome.OURS, "the new cluster uses the same ZooKeeper, below a chroot of its own");
        JavaExpression<KafkaCluster> named = ResourceFields.named(resource);
        // Without a chroot, its brokers would join the old cluster, whose ids they have.
        String connect = servers.given().orElse("zookeeper:2181").replaceFirst("/.*", "") + "/"
                + named.value().name();
        JavaExpression<MirrorMaker> mirror = NewCluster.forOldBrokers(JavaExpression.of(
                MirrorMaker::from, resource.name() + "." + resource.objects().namespace() + ".svc:9092"));
        JavaExpression<KafkaCluster> cluster = named.call(KafkaCluster::version, KafkaVersion.V3_9_1)
                .with(KafkaCluster::coordination, ZooKeeperOptions.external(connect))
                .with(KafkaCluster::brokers, brokers(spec));
        cluster = metrics ? cluster.with(KafkaCluster::metrics, JavaExpression.of(Metrics::javaAgent)) : cluster;
        return NewCluster.withMirror(cluster, Optional.of(mirror), findings)
                .withAll(
                        KafkaCluster::topics,
                        spec.items("topics").stream()
                                .map(topic ->
                                        ResourceFields.topic(topic, topic.at("name"), topic.at("replicationFactor")))
                                .toList(),
                        Topic[]::new);
    }

    private JavaExpression<Brokers> brokers(Field spec) {
        JavaExpression<Brokers> counted = fields.brokers(spec.at("brokerCount"), "brokers");
        Resources ours = counted.value().pods().resources();
        JavaExpression<Brokers> brokers = counted.with(
                Brokers::resources,
                JavaExpression.of(
                        Resources::of,
                        fields.choices()
                                .take(spec.at("resources", "cpu"), "brokers.resources.cpu", Cpu::of)
                                .orElse(ours.cpu()),
                        fields.choices()
                                .take(spec.at("resources", "memory"), "brokers.resources.memory", Size::of)
                                .orElse(ours.memory())));
        Optional<Duration> stays = fields.choices()
                .take(
                        spec.at("minimumGracePeriod"),
                        "brokers.placement",
                        text -> Duration.ofSeconds(Integer.parseInt(text)));
        if (stays.isPresent()) {
            JavaExpression<Placement> placement = PlacementOptions.standardPlacement();
            for (String taint : List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")) {
                placement = placement.with(
                        Placement::tolerate,
                        PlacementOptions.evictAfter(JavaExpression.of(Toleration::exists, taint), stays.get()));
            }
            brokers = brokers.with(Brokers::placement, placement);
        }
        return SettingOptions.write(
                fields.settings(KafkaVersion.V3_9_1, findings), brokers.with(Brokers::storage, storage(spec)));
    }

    private JavaExpression<? extends Storage> storage(Field spec) {
        Optional<Size> disk = fields.choices().take(spec.at("resources", "diskSpace"), "brokers.storage", Size::of);
        Optional<String> storageClass = spec.keep("storageClass").given();
        return storageClass.equals(Optional.of("emptyDir"))
                ? JavaExpression.of(Storage::emptyDir).callIfPresent(EmptyDir::sizeLimit, disk)
                : JavaExpression.of(Storage::claim, disk.orElse(Size.gibibytes(10)))
                        .callIfPresent(Claim::storageClass, storageClass);
    }
}
