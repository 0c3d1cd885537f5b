package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.collected.RunningSettings;
import io.github.kafkak8s.takeover.comparison.EffectiveSettings;
import io.github.kafkak8s.takeover.comparison.Harm;
import io.github.kafkak8s.takeover.description.PlacementOptions;
import io.github.kafkak8s.takeover.description.ResourceOptions;
import io.github.kafkak8s.takeover.description.SettingOptions;
import io.github.kafkak8s.takeover.description.StorageOptions;
import io.github.kafkak8s.takeover.description.Versions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.Installations;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A {@code Kafka} of Strimzi, with its pools and topics. */
record StrimziResources(Resource resource, ResourceFields fields, ImportProblems findings) {
    JavaExpression<KafkaCluster> describe() {
        List<Field> pools = pools();
        List<Field> ofBrokers =
                pools.stream().filter(pool -> !isOfControllers(pool)).toList();
        // Before there were pools, the cluster had their fields.
        JavaExpression<Brokers> first =
                brokers(ofBrokers.isEmpty() ? kafka() : ofBrokers.get(0).at("spec"), "brokers", 0);
        JavaExpression<KafkaCluster> cluster =
                ResourceFields.named(resource).call(KafkaCluster::version, Versions.of(kafka().at("version")));
        int firstController = 100 * Math.max(1, ofBrokers.size());
        if (pools.size() > ofBrokers.size()) {
            cluster = cluster.with(KafkaCluster::coordination, controllers(pools, firstController));
        } else if (pools.size() > 1) {
            // Pools of brokers cannot share a quorum here.
            pools.forEach(pool ->
                    pool.at("spec", "roles").became(Outcome.OURS, "the new cluster has three controllers of its own"));
            cluster = cluster.with(KafkaCluster::coordination, JavaExpression.of(KRaft::dedicated, 3));
        } else {
            cluster = NewCluster.withQuorum(cluster, first.value().count());
        }
        cluster = cluster.because(
                        kafka().at("rack").isPresent()
                                ? "The old brokers have racks. To keep them, add rack(…); see docs/scheduling.md."
                                : "")
                .with(
                        KafkaCluster::brokers,
                        SettingOptions.write(fields.settings(cluster.value().version(), findings), first));
        for (int i = 1; i < ofBrokers.size(); i++) {
            Field pool = ofBrokers.get(i);
            String own = pool.keep("metadata", "name").text();
            JavaExpression<Brokers> brokers = brokers(pool.at("spec"), "brokerPools[" + own + "]", 100 * i);
            cluster = cluster.with(KafkaCluster::brokerPool, own, brokers);
        }
        // Each way has a price that only its user can weigh: a newer Kubernetes, or an image with a ClusterRole.
        kafka().at("rack")
                .became(
                        Outcome.LEFT,
                        "to spread replicas across zones, add rack(Rack.ofZone(…)) before you apply the description; see docs/scheduling.md");
        checkDynamicSettings(cluster.value().version());
        return new StrimziListeners(resource, new AclOptions(fields.old(), fields.choices()), findings)
                .addTo(cluster)
                .withAll(
                        KafkaCluster::topics,
                        ofCluster("KafkaTopic")
                                .filter(StrimziResources::isOfUsers)
                                .map(StrimziResources::topic)
                                .toList(),
                        Topic[]::new);
    }

    private Field kafka() {
        return resource.object().at("spec", "kafka");
    }

    /** Without its pools, nobody knows the size of a cluster. */
    private List<Field> pools() {
        List<Field> pools = ofCluster("KafkaNodePool").toList();
        List<String> missing = resource.object().items("status", "kafkaNodePools").stream()
                .map(Field::name)
                .filter(name -> pools.stream().noneMatch(pool -> pool.name().equals(name)))
                .toList();
        boolean usesPools = !pools.isEmpty()
                || !kafka().at("replicas").isPresent()
                || resource.object()
                        .text("metadata", "annotations", "strimzi.io/node-pools")
                        .equals("enabled");
        if (!missing.isEmpty() || (usesPools && pools.stream().allMatch(StrimziResources::isOfControllers))) {
            throw new ImportException(resource.object() + ": the input lacks the KafkaNodePool "
                    + (missing.isEmpty() ? "of its brokers" : String.join(", ", missing))
                    + ". Use the output of this command:\n\n"
                    + Installations.strimziExport(resource.objects().namespace()));
        }
        return pools;
    }

    private static boolean isOfControllers(Field pool) {
        return pool.keep("spec", "roles").items().stream()
                .map(Field::text)
                .toList()
                .equals(List.of("controller"));
    }

    /** One pool for each zone makes one quorum here. */
    private JavaExpression<KRaft.Dedicated> controllers(List<Field> pools, int firstNodeId) {
        int all = pools.stream()
                .filter(pool -> pool.items("spec", "roles").stream()
                        .anyMatch(role -> role.text().equals("controller")))
                .mapToInt(pool ->
                        ResourceFields.number(pool.at("spec", "replicas")).orElse(3))
                .sum();
        Field pool = pools.stream()
                .filter(StrimziResources::isOfControllers)
                .findFirst()
                .orElseThrow()
                .at("spec");
        if (all % 2 == 0) {
            pool.at("replicas").became(Outcome.OURS, "the new quorum has one more controller, to make the number odd");
        }
        JavaExpression<KRaft.Dedicated> controllers = JavaExpression.of(KRaft::dedicated, all % 2 == 0 ? all + 1 : all);
        return pods(controllers, pool, "coordination")
                .call(KRaft.Dedicated::firstNodeId, firstNodeId)
                .with(KRaft.Dedicated::storage, storage(pool.at("storage"), "coordination.storage"));
    }

    private JavaExpression<Brokers> brokers(Field pool, String path, int firstNodeId) {
        return pods(fields.brokers(pool.at("replicas"), path), pool, path)
                .call(Brokers::firstNodeId, firstNodeId)
                .with(Brokers::storage, storage(pool.at("storage"), path + ".storage"));
    }

    private <G extends PodGroup<G>> JavaExpression<G> pods(JavaExpression<G> group, Field pool, String path) {
        Field heap = ofPool(pool, "jvmOptions").at("-Xmx");
        JavaExpression<G> sized = new ResourceOptions(ofPool(pool, "resources"), path, fields.choices())
                .of(group, heap, "-Xmx" + heap.text());
        return new PlacementOptions(ofPool(pool, "template").at("pod"), path, fields.choices()).of(sized);
    }

    /** A pool that lacks one of these sections has that of the cluster. */
    private Field ofPool(Field pool, String key) {
        return pool.at(key).isPresent() ? pool.at(key) : kafka().at(key);
    }

    /** Older Topic Operators write a resource for each topic of Kafka and of Strimzi, too. */
    private static boolean isOfUsers(Field topic) {
        boolean isInternal = topic.text("spec", "topicName").matches("__.*|strimzi\\.cruisecontrol\\..*");
        if (isInternal) {
            topic.became(Outcome.OURS, "an internal topic of Kafka or Strimzi");
        }
        return !isInternal;
    }

    private static JavaExpression<Topic> topic(Field topic) {
        Field name = topic.at("spec", "topicName");
        return ResourceFields.topic(
                topic.at("spec"), name.isPresent() ? name : topic.at("metadata", "name"), topic.at("spec", "replicas"));
    }

    private Stream<Field> ofCluster(String kind) {
        return resource.objects().ofKind(kind).filter(resource::has);
    }

    private void checkDynamicSettings(KafkaVersion version) {
        List<RunningSettings> pods = RunningSettings.of(resource.running());
        if (RunningPods.of(resource.objects(), "").areCollected()
                && pods.stream().allMatch(pod -> pod.described().isEmpty())) {
            NewCluster.lacksDynamicSettings(resource.object(), findings);
        }
        EffectiveSettings stated = fields.old().effective(version);
        for (RunningSettings pod : pods) {
            RunningSettings dynamic = pod.forNewCluster();
            pod.described()
                    .ifPresent(answer -> answer.forNewCluster().forEach((key, value) -> {
                        if ((key.startsWith("log.") || Harm.of(key).isPresent())
                                && !value.equals(stated.get(key))
                                && !findings.has("setting:" + key)) {
                            findings.add(
                                    "setting:" + key,
                                    dynamic.field(key),
                                    "the brokers have this dynamic setting, but Strimzi's resource does not. Add it to the description yourself.");
                        }
                    }));
        }
    }

    private JavaExpression<? extends Storage> storage(Field storage, String path) {
        storage.keep("type");
        List<Field> volumes = storage.items("volumes");
        return volumes.isEmpty()
                ? volume(storage, path)
                : StorageOptions.all(volumes.stream()
                        .<JavaExpression<? extends Volume>>map(volume -> volume(volume, path))
                        .toList());
    }

    private JavaExpression<? extends Volume> volume(Field volume, String path) {
        volume.at("id").became(Outcome.OURS, "volumes are numbered in order");
        volume.at("deleteClaim").became(Outcome.OURS, "claims are always kept");
        volume.at("kraftMetadata").became(Outcome.OURS, "the metadata log is on the first volume");
        if (volume.keep("type").text().equals("ephemeral")) {
            return JavaExpression.of(Storage::emptyDir);
        }
        Field size = volume.at("size");
        Optional<Size> said = fields.choices().take(size, path, Size::of);
        fields.choices()
                .reason(size)
                .ifPresent(reason -> findings.add(
                        "storage:" + resource.name(), size, reason + ". The new volumes would have only 10Gi."));
        return JavaExpression.of(Storage::claim, said.orElse(Size.gibibytes(10)))
                .callIfPresent(Claim::storageClass, volume.keep("class").given());
    }
}
