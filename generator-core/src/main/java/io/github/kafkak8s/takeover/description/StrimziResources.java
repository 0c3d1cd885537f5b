package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@code Kafka} of Strimzi, with its pools and topics. */
record StrimziResources(KubernetesObjects objects, ResourceFields fields, Findings findings) {
    private static final String DECISION =
            "import does not convert listeners with TLS, authentication or access from outside Kubernetes."
                    + " Describe this listener yourself; see docs/listeners.md.";

    private static final Set<String> OF_OLDER = Set.of(RenderedKeys.PROTOCOL_VERSION, "log.message.format.version");

    Expression<KafkaCluster> describe(Field resource) {
        Field kafka = resource.at("spec", "kafka");
        String name = resource.name();
        Expression<KafkaCluster> cluster =
                ResourceFields.named(resource, "-new").call(KafkaCluster::version, Versions.of(kafka.at("version")));
        Map<Boolean, List<Field>> pools =
                ofCluster("KafkaNodePool", name).collect(Collectors.partitioningBy(StrimziResources::isOfControllers));
        List<Field> ofBrokers = pools.get(false);
        for (Field pool : pools.get(true)) {
            cluster = cluster.with(
                    KafkaCluster::coordination, controllers(pool.at("spec"), 100 * Math.max(1, ofBrokers.size())));
        }
        // Before there were pools, the cluster had their fields.
        Field first = ofBrokers.isEmpty() ? kafka : ofBrokers.get(0).at("spec");
        cluster = cluster.with(
                KafkaCluster::brokers,
                SettingOptions.write(settings(kafka.at("config")), brokers(first, "brokers", 0)));
        for (int i = 1; i < ofBrokers.size(); i++) {
            Field pool = ofBrokers.get(i);
            String own = pool.keep("metadata", "name").text();
            Expression<Brokers> brokers = brokers(pool.at("spec"), "brokerPools[" + own + "]", 100 * i);
            cluster = cluster.with(KafkaCluster::brokerPool, own, brokers);
        }
        return cluster.withAll(KafkaCluster::listeners, listeners(kafka.at("listeners")), Listener[]::new)
                .withAll(
                        KafkaCluster::topics,
                        ofCluster("KafkaTopic", name)
                                .map(StrimziResources::topic)
                                .toList(),
                        Topic[]::new);
    }

    private static boolean isOfControllers(Field pool) {
        return pool.keep("spec", "roles").items().stream()
                .map(Field::text)
                .toList()
                .equals(List.of("controller"));
    }

    private Expression<KRaft.Dedicated> controllers(Field pool, int firstNodeId) {
        int size = ResourceFields.number(pool.at("replicas")).orElse(3);
        return fields.resources(Expression.of(KRaft::dedicated, size), pool.at("resources"), "coordination")
                .call(KRaft.Dedicated::firstNodeId, firstNodeId)
                .with(KRaft.Dedicated::storage, storage(pool.at("storage"), "coordination.storage"));
    }

    private Expression<Brokers> brokers(Field pool, String path, int firstNodeId) {
        return fields.resources(fields.brokers(pool.at("replicas"), path), pool.at("resources"), path)
                .call(Brokers::firstNodeId, firstNodeId)
                .with(Brokers::storage, storage(pool.at("storage"), path + ".storage"));
    }

    private static Expression<Topic> topic(Field topic) {
        Field name = topic.at("spec", "topicName");
        return ResourceFields.topic(
                topic.at("spec"), name.isPresent() ? name : topic.at("metadata", "name"), topic.at("spec", "replicas"));
    }

    private Stream<Field> ofCluster(String kind, String cluster) {
        return objects.ofKind(kind)
                .filter(object ->
                        object.text("metadata", "labels", "strimzi.io/cluster").equals(cluster));
    }

    private List<Expression<Listener>> listeners(Field listeners) {
        List<Expression<Listener>> clients = new ArrayList<>();
        // Until Strimzi 0.21, their types were the keys.
        listeners.entries().forEach((type, listener) -> {
            if (!type.equals("plain") || listener.at("authentication").isPresent()) {
                findings.add("listener:" + type, listener, DECISION);
            }
        });
        for (Field listener : listeners.items()) {
            String name = listener.name();
            boolean isPlain = listener.text("type").equals("internal")
                    && !listener.text("tls").equals("true")
                    && !listener.at("authentication").isPresent();
            Optional<Integer> port = ResourceFields.number(listener.at("port"));
            if (isPlain && port.isPresent()) {
                Field peers = listener.at("networkPolicyPeers");
                Expression<Listener> open = Expression.of(Listener::plaintext, name, port.get());
                clients.add(peers.isPresent() ? open : open.call(Listener::anyPeer));
                listener.keep();
                peers.became(
                        Outcome.OURS,
                        "pods in the same namespace can connect. To allow other clients, use peers(…); see docs/listeners.md");
            } else {
                findings.add("listener:" + name, listener, DECISION);
            }
        }
        return clients;
    }

    /** Those of all brokers: pools have them, too. */
    private SortedMap<String, String> settings(Field config) {
        SortedMap<String, String> settings = new TreeMap<>();
        config.entries().forEach((key, value) -> {
            if (OF_OLDER.contains(key)) {
                value.became(Outcome.OURS, "a new cluster has no older brokers to stay compatible with");
            } else {
                fields.setting(settings, value, key);
            }
        });
        return settings;
    }

    private Expression<? extends Storage> storage(Field storage, String path) {
        storage.keep("type");
        List<Field> volumes = storage.items("volumes");
        return volumes.isEmpty()
                ? volume(storage, path)
                : StorageOptions.all(volumes.stream()
                        .<Expression<? extends Volume>>map(volume -> volume(volume, path))
                        .toList());
    }

    private Expression<? extends Volume> volume(Field volume, String path) {
        volume.at("id").became(Outcome.OURS, "volumes are numbered in order");
        volume.at("deleteClaim").became(Outcome.OURS, "claims are always kept");
        volume.at("kraftMetadata").became(Outcome.OURS, "the metadata log is on the first volume");
        if (volume.keep("type").text().equals("ephemeral")) {
            return Expression.of(Storage::emptyDir);
        }
        return Expression.of(
                        Storage::claim,
                        fields.choices().take(volume.at("size"), path, Size::of).orElse(Size.gibibytes(10)))
                .callIfPresent(Claim::storageClass, volume.keep("class").given());
    }
}
