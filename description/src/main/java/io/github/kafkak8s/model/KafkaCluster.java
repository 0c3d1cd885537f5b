package io.github.kafkak8s.model;

import io.github.kafkak8s.model.broker.Settings;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.model.provisioning.ClusterUse;
import io.github.kafkak8s.model.provisioning.Provisioning;
import io.github.kafkak8s.model.storage.StorageClass;
import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A {@code KafkaCluster} describes a Kafka cluster on Kubernetes. Start with {@link #named}. The description is immutable. Each method returns a
 * modified copy, so chain the calls or assign the result.
 *
 * @param name the cluster's name
 * @param namespace the namespace of the generated objects
 * @param namedVersion the Kafka version; if empty, a running cluster keeps its version, and a new cluster gets the newest
 * @param kubernetes the oldest Kubernetes version to support
 * @param coordination where the metadata is stored
 * @param brokers the brokers
 * @param brokerPools additional brokers in separate StatefulSets
 * @param metrics how metrics are exported for Prometheus
 * @param monitoring the objects for Prometheus and Grafana
 * @param companions the programs that run with the cluster
 * @param networking how the pods are reached
 * @param listeners the listeners for clients; if empty, the default of {@link #listeners(Listener...)} applies
 * @param security how connections are protected
 * @param provisioning the topics, and the applications that use them
 * @param pods the options that apply to all pods
 * @param storageClasses the StorageClasses to generate
 * @param clusterId Kafka's cluster id
 * @param metadata additional labels and annotations for all objects
 * @param chartSwitches the features that users of the chart can turn on
 */
public record KafkaCluster(
        String name,
        Namespace namespace,
        Optional<KafkaVersion> namedVersion,
        KubernetesVersion kubernetes,
        Coordination coordination,
        Brokers brokers,
        List<BrokerPool> brokerPools,
        Metrics metrics,
        Monitoring monitoring,
        List<Companion<?>> companions,
        Networking networking,
        List<Listener> listeners,
        Security security,
        Provisioning provisioning,
        CommonPods.Settings pods,
        List<StorageClass> storageClasses,
        Optional<String> clusterId,
        PodSettings.Metadata metadata,
        List<ChartSwitch> chartSwitches)
        implements CommonPods, ClusterUse {
    public KafkaCluster {
        Objects.requireNonNull(name, "name is null");
        brokerPools = List.copyOf(brokerPools);
        companions = List.copyOf(companions);
        listeners = List.copyOf(listeners);
        storageClasses = List.copyOf(storageClasses);
        chartSwitches = List.copyOf(chartSwitches);
    }

    /**
     * Creates a description with the defaults: three brokers that are also KRaft controllers, in the existing namespace {@code kafka}, without
     * metrics. A new cluster gets the newest Kafka version that kafka-k8s supports. A running cluster keeps its
     * {@linkplain #version(KafkaVersion) version}.
     *
     * @param name the prefix of every object's name. Must start with a letter, and contain only lower-case letters, digits and {@code -} (RFC
     *     1035)
     */
    public static KafkaCluster named(String name) {
        return new KafkaCluster(
                name,
                Namespace.existing("kafka"),
                Optional.empty(),
                KubernetesVersion.V1_34,
                KRaft.combined(),
                Brokers.of(3),
                List.of(),
                Metrics.none(),
                Monitoring.none(),
                List.of(),
                Networking.standard(),
                List.of(),
                Security.none(),
                Provisioning.none(),
                CommonPods.Settings.standard(),
                List.of(),
                Optional.empty(),
                PodSettings.Metadata.none(),
                List.of());
    }

    /**
     * Changes the cluster's name, which is the prefix of every object's name.
     *
     * <p>Caution: a new name creates a new cluster, with its own pods, PersistentVolumeClaims and cluster id. The old cluster and its records
     * stay as they are.
     */
    public KafkaCluster name(String name) {
        return Copy.with(this, KafkaCluster::name, name);
    }

    /** Puts all objects into an existing namespace. Default: {@code kafka}. */
    public KafkaCluster namespace(String namespace) {
        return namespace(Namespace.existing(namespace));
    }

    /** Puts all objects into a namespace that either exists or is {@linkplain Namespace#created generated} with the manifests. */
    public KafkaCluster namespace(Namespace namespace) {
        return Copy.with(this, KafkaCluster::namespace, namespace);
    }

    /**
     * Sets the Kafka version. Without this option, a new cluster gets the newest version. For an existing cluster, {@code generate} reuses
     * the version from the earlier manifests, so updating kafka-k8s does not upgrade Kafka.
     *
     * <p>Caution: after you upgrade a KRaft cluster, it keeps its old feature levels. To raise them, run the {@code kafka-features.sh upgrade}
     * command that {@code generate} prints. After that command, you cannot downgrade.
     */
    public KafkaCluster version(KafkaVersion version) {
        return Copy.withPresent(this, KafkaCluster::namedVersion, version);
    }

    /** Returns the Kafka version, or the newest version if the description sets none. */
    public KafkaVersion version() {
        return namedVersion.orElse(KafkaVersion.OF_NEW_CLUSTERS);
    }

    /** Sets the oldest Kubernetes version that the manifests and the chart must support. Default: 1.34. */
    public KafkaCluster kubernetes(KubernetesVersion kubernetes) {
        return Copy.with(this, KafkaCluster::kubernetes, kubernetes);
    }

    /**
     * Sets where the cluster stores its metadata: in {@link KRaft} controllers or in {@link ZooKeeper}. Default: {@link KRaft#combined()}, in
     * which the first brokers are also the controllers.
     */
    public KafkaCluster coordination(Coordination coordination) {
        return Copy.with(this, KafkaCluster::coordination, coordination);
    }

    /**
     * Changes the dedicated controllers, and keeps their other options, for example {@code controllers(c -> c.memory(Size.gibibytes(2)))}. The
     * description must already have {@link KRaft#dedicated} controllers.
     */
    public KafkaCluster controllers(UnaryOperator<KRaft.Dedicated> change) {
        if (coordination instanceof KRaft.Migration migration) {
            return coordination(migration.with(change.apply(migration.to())));
        }
        if (coordination instanceof KRaft.Dedicated controllers) {
            return coordination(change.apply(controllers));
        }
        throw new IllegalArgumentException("controllers(…): the description has no dedicated controllers."
                + " Add coordination(KRaft.dedicated(3)) first, or change the brokers instead.");
    }

    /** Replaces the brokers, with all their options. Default: {@code Brokers.of(3)}. */
    public KafkaCluster brokers(Brokers brokers) {
        return Copy.with(this, KafkaCluster::brokers, brokers);
    }

    /** Changes the brokers, and keeps their other options, for example {@code brokers(b -> b.memory(Size.gibibytes(12)))}. */
    public KafkaCluster brokers(UnaryOperator<Brokers> change) {
        return brokers(change.apply(brokers));
    }

    /**
     * Adds a pool of brokers in a separate StatefulSet, with its own disks, nodes, resources or zones. Example: {@code brokerPool("bulk",
     * Brokers.of(3).firstNodeId(100))}. Clients reach all brokers through the same bootstrap Service. The pool inherits the {@linkplain
     * Brokers#config Kafka settings} of the main brokers, except for {@code log.dirs} and the settings that the pool overrides.
     *
     * <p>Caution: Kafka spreads new partitions over all brokers, regardless of their size. When a change affects all pools, they take turns
     * restarting brokers. Before a broker stops, it waits for other replicas to catch up. The longest wait is three minutes times the
     * number of pools. If your replicas need longer, apply the StatefulSets one at a time.
     *
     * @param name becomes part of the names of the pool's objects. Use lower-case letters, digits and {@code -}
     * @param brokers the pool's brokers. Their {@linkplain Brokers#firstNodeId ids} must be unique in the cluster
     */
    public KafkaCluster brokerPool(String name, Brokers brokers) {
        return brokerPools(Copy.plus(brokerPools, new BrokerPool(name, brokers)));
    }

    /** Changes the brokers of one pool, for example {@code brokerPool("hot", b -> b.count(4))}. The description must already have the pool. */
    public KafkaCluster brokerPool(String name, UnaryOperator<Brokers> change) {
        return brokerPools(Copy.changing(
                brokerPools,
                "broker pool",
                BrokerPool::name,
                name,
                pool -> new BrokerPool(name, change.apply(pool.brokers()))));
    }

    /** Replaces all broker pools. To add a single pool, use {@link #brokerPool}. */
    public KafkaCluster brokerPools(List<BrokerPool> pools) {
        return Copy.with(this, KafkaCluster::brokerPools, pools);
    }

    /**
     * Generates a StorageClass, which claims can refer to by name.
     *
     * <p>Caution: a StorageClass is shared by the whole Kubernetes cluster, and almost all of its fields are immutable. If you install the chart
     * a second time, set {@code storageClass.create=false} for that release.
     */
    public KafkaCluster storageClass(StorageClass storageClass) {
        return storageClasses(Copy.plus(storageClasses, storageClass));
    }

    /** Replaces all generated StorageClasses. To add a single one, use {@link #storageClass}. */
    public KafkaCluster storageClasses(List<StorageClass> classes) {
        return Copy.with(this, KafkaCluster::storageClasses, classes);
    }

    /**
     * Adds a label to all pods and to all generated objects except claims, for example to name the owning team. The label is never used in a
     * selector.
     *
     * <p>Caution: a change restarts all pods, one after another.
     */
    public KafkaCluster label(String key, String value) {
        return metadata(metadata.label(key, value));
    }

    /** Adds an annotation to all generated objects. To annotate pods, use {@link PodGroup#annotation}. */
    public KafkaCluster annotation(String key, String value) {
        return metadata(metadata.annotation(key, value));
    }

    /** Replaces all labels and annotations that you added with {@link #label} and {@link #annotation}. */
    public KafkaCluster metadata(PodSettings.Metadata metadata) {
        return Copy.with(this, KafkaCluster::metadata, metadata);
    }

    /** Sets how brokers and controllers export metrics for Prometheus. Default: no metrics. */
    public KafkaCluster metrics(Metrics metrics) {
        return Copy.with(this, KafkaCluster::metrics, metrics);
    }

    /** Changes the networking options, for example {@code networking(n -> n.networkPolicies(false))}. */
    public KafkaCluster networking(UnaryOperator<Networking> change) {
        return Copy.with(this, KafkaCluster::networking, change.apply(networking));
    }

    @Override
    public KafkaCluster pods(Settings pods) {
        return Copy.with(this, KafkaCluster::pods, pods);
    }

    /**
     * Replaces the listeners that clients connect to. By default, there is one listener, {@code client}, on port 9092, for pods in the cluster's
     * own namespace. That listener uses {@link Listener#scram} if the cluster has {@linkplain Security#certificates certificates}, and
     * {@link Listener#plaintext} otherwise.
     *
     * <p>Caution: if you remove a listener, its clients lose their connection.
     */
    public KafkaCluster listeners(Listener... listeners) {
        return Copy.with(this, KafkaCluster::listeners, Arrays.asList(listeners));
    }

    /**
     * Adds listeners, and keeps those that the description already has. This includes the default listener {@code client}. Its protocol depends
     * on the certificates, so call {@link #security} first.
     */
    public KafkaCluster addListeners(Listener... listeners) {
        return Copy.with(this, KafkaCluster::listeners, Copy.plusAll(listenersOrDefault(), listeners));
    }

    /**
     * Changes one listener, for example {@code listener("public", l -> l.access(Access.loadBalancers("staging.example.com")))}. To change the
     * default listener {@code client}, call {@link #security} first, because its protocol depends on the certificates.
     */
    public KafkaCluster listener(String name, UnaryOperator<Listener> change) {
        return Copy.with(
                this,
                KafkaCluster::listeners,
                Copy.changing(listenersOrDefault(), "listener", Listener::name, name, change));
    }

    /** Returns the listeners of the description, or the default listener {@code client} if it has none. */
    public List<Listener> listenersOrDefault() {
        if (!listeners.isEmpty()) {
            return listeners;
        }
        boolean hasLogins =
                security.certificates().isPresent() && security.step().isEmpty();
        Listener standard = hasLogins ? Listener.scram("client", 9092) : Listener.plaintext("client", 9092);
        return List.of(networking
                .defaultPeers()
                .map(peers -> standard.peers(peers.toArray(NetworkPeer[]::new)))
                .orElse(standard));
    }

    /** Changes the security options, for example {@code security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))}. */
    public KafkaCluster security(UnaryOperator<Security> change) {
        return Copy.with(this, KafkaCluster::security, change.apply(security));
    }

    @Override
    public KafkaCluster provisioning(UnaryOperator<Provisioning> change) {
        return Copy.with(this, KafkaCluster::provisioning, change.apply(provisioning));
    }

    @Override
    public KafkaCluster monitoring(UnaryOperator<Monitoring> change) {
        return Copy.with(this, KafkaCluster::monitoring, change.apply(monitoring));
    }

    @Override
    public KafkaCluster companions(List<Companion<?>> companions) {
        return Copy.with(this, KafkaCluster::companions, companions);
    }

    /**
     * Sets Kafka's cluster id in KRaft mode. The default is derived from the namespace and the name, so it is the same each time you run
     * {@code generate}. To use existing data, copy the id from {@code meta.properties}, because Kafka does not start with a different id.
     *
     * @param clusterId at most 64 letters, digits, {@code -} and {@code _}. The command {@code kafka-storage.sh random-uuid} prints a valid id
     */
    public KafkaCluster clusterId(String clusterId) {
        return Copy.withPresent(this, KafkaCluster::clusterId, clusterId);
    }

    /** Sets the features that users of the Helm chart can turn on with values. Default: none. The manifests do not change. */
    public KafkaCluster chartSwitches(ChartSwitch... switches) {
        return Copy.with(this, KafkaCluster::chartSwitches, Arrays.asList(switches));
    }

    /**
     * Shrinks the cluster to fit a laptop, kind, minikube or a test. Call this method last, because it does not affect options that you set
     * after it.
     *
     * <ul>
     *   <li>Each container requests at most 100m of CPU and 768 MiB of memory, and has no CPU limit. A heap that no longer fits is reduced.
     *   <li>Claims request at most 1 GiB from the default StorageClass, are {@code ReadWriteOnce}, and are retained. No StorageClass is
     *       generated.
     *   <li>If the description uses {@code existingClaim}, {@code hostPath} or {@code local}, the pods get ordinary claims instead. An
     *       emptyDir is stored on disk, and {@code survivesLossOf} is ignored.
     *   <li>Pods can run on any node. Required anti-affinity and spread rules become preferences. Pods use the default priority, scheduler
     *       and runtime.
     *   <li>Racks, Prometheus Operator objects, egress rules, load balancers and Gateways are left out. Node ports are kept, so a second
     *       cluster needs different ports.
     *   <li>If you set {@code log.retention.bytes}, it is capped at 512 MiB. If you set the log cleaner's buffer, it is capped at 128 MiB.
     * </ul>
     *
     * <p>Everything else stays as described, including names and the Secrets that must exist. To run a small copy next to the production
     * cluster, append {@code .name("orders-small").namespace("test").small()}.
     *
     * <p>Caution: retention times do not change, so a production value can soon fill 1 GiB. You cannot apply {@code small()} to a running
     * cluster, because its claims cannot shrink.
     */
    public KafkaCluster small() {
        return SmallProfile.of(this);
    }
}
