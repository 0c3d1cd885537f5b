package io.github.kafkak8s.layout;

import io.github.kafkak8s.layout.PodSet.Kind;
import io.github.kafkak8s.model.BrokerPool;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What runs for a description: its pods, also for one with problems, since the rules read it. */
public final class Layout {
    /** The most brokers that a cluster may have, in all pools together. */
    public static final int MOST_BROKERS = 1000;

    private final KafkaCluster cluster;
    private final Optional<PodSet> zooKeeper;
    private final Optional<PodSet> controllers;
    private final List<PodSet> brokers;
    private final List<PodSet> podSets;

    private Layout(KafkaCluster cluster) {
        this.cluster = cluster;
        Optional<KRaft.Migration> migration = migration();
        Coordination before = migration.<Coordination>map(KRaft.Migration::from).orElse(cluster.coordination());
        Coordination after = migration.<Coordination>map(KRaft.Migration::to).orElse(cluster.coordination());
        this.zooKeeper = before instanceof ZooKeeper.Ensemble ensemble
                ? Optional.of(new PodSet(this, Kind.ZOOKEEPER, Optional.empty(), "coordination", ensemble))
                : Optional.empty();
        this.controllers = after instanceof KRaft.Dedicated dedicated
                ? Optional.of(new PodSet(this, Kind.CONTROLLER, Optional.empty(), "coordination", dedicated))
                : Optional.empty();
        List<PodSet> all = new ArrayList<>();
        all.add(new PodSet(this, Kind.BROKER, Optional.empty(), "brokers", cluster.brokers()));
        for (BrokerPool pool : cluster.brokerPools()) {
            String path = "brokerPools[" + pool.name() + "]";
            all.add(new PodSet(this, Kind.BROKER, Optional.of(pool.name()), path, pool.brokers()));
        }
        this.brokers = List.copyOf(all);
        controllers.ifPresent(first -> all.add(0, first));
        zooKeeper.ifPresent(first -> all.add(0, first));
        this.podSets = List.copyOf(all);
    }

    public static Layout of(KafkaCluster cluster) {
        return new Layout(cluster);
    }

    public KafkaCluster cluster() {
        return cluster;
    }

    /** The pods of ZooKeeper or of the controllers, if any are generated, then all brokers: the order in which to read them. */
    public List<PodSet> podSets() {
        return podSets;
    }

    /** The servers of a generated ensemble. */
    public Optional<PodSet> zooKeeper() {
        return zooKeeper;
    }

    public Optional<PodSet> controllers() {
        return controllers;
    }

    /** The pods that keep the metadata for the brokers, if any are generated for that alone. In a migration: ZooKeeper. */
    public Optional<PodSet> coordination() {
        return zooKeeper.or(() -> controllers);
    }

    /** The brokers, without those of pools. */
    public PodSet brokers() {
        return brokers.get(0);
    }

    /** The brokers, then those of each pool. */
    public List<PodSet> allBrokers() {
        return brokers;
    }

    /** How many brokers there are, with those of pools. */
    public int brokerCount() {
        return brokers.stream().mapToInt(set -> set.group().count()).sum();
    }

    /** How many brokers there are without those that leave. */
    public int stayingCount() {
        return brokerCount()
                - brokers.stream().mapToInt(set -> set.leaving().size()).sum();
    }

    /** What all Kafka pods together listen to. */
    public List<Endpoint> endpoints() {
        return Stream.concat(brokers.stream(), controllers.stream())
                .flatMap(podSet -> podSet.endpoints().stream())
                .distinct()
                .toList();
    }

    /** Where clients connect: as described, else one listener that asks for a login if the cluster has certificates. */
    public List<Listener> clientListeners() {
        List<Listener> listeners = cluster.listenersOrDefault();
        // Clients of a bootstrap service that is published come from anywhere.
        return cluster.networking().isBootstrapOutside()
                ? listeners.stream()
                        .map(listener -> listener.allowed().isEmpty() ? listener.anyPeer() : listener)
                        .toList()
                : listeners;
    }

    /** How brokers connect to each other: several while a cluster gets TLS, the one in use first. */
    public List<Endpoint> replication() {
        Port open = inherited().map(Port::between).orElse(Port.REPLICATION);
        return Endpoint.internal(cluster.security(), open, Port.REPLICATION_TLS, logsIn(Inherited::brokerLogin))
                .stream()
                .map(endpoint -> inherited().isPresent() && endpoint.port().equals(open)
                        ? sharedWithClients(endpoint.named(inherited().get().listener()))
                        : endpoint)
                .toList();
    }

    /** How pods connect to KRaft controllers, the one in use first. */
    public List<Endpoint> control() {
        Port open = inherited()
                .map(before -> new Port(Port.CONTROLLER.name(), before.controllerPort()))
                .orElse(Port.CONTROLLER);
        return Endpoint.internal(cluster.security(), open, Port.CONTROLLER_TLS, logsIn(Inherited::controllerLogin));
    }

    private boolean logsIn(Function<Inherited, Inherited.Login> how) {
        return inheritedSecret().isPresent() && how.apply(inherited().orElseThrow()) != Inherited.Login.NONE;
    }

    /** The Secret with which pods log in to those of another installation: passwords, or whole JAAS entries. */
    public Optional<String> inheritedSecret() {
        return inherited().flatMap(before -> before.passwords().or(before::jaas));
    }

    /** Only an installation that is taken over may have one listener for both. */
    private Endpoint sharedWithClients(Endpoint between) {
        return clientListeners().stream()
                .map(Endpoint::of)
                .filter(clients -> clients.name().equals(between.name())
                        && clients.port().number() == between.port().number())
                .findFirst()
                .orElse(between);
    }

    /** How pods talk to those of another installation, while they take its place. */
    public Optional<Inherited> inherited() {
        return cluster.security().inherited();
    }

    /** Whether pods log in to each other, so that Kafka's tools must do so, too. */
    public boolean hasLogins() {
        return replication().get(0).protocol() != SecurityProtocol.PLAINTEXT;
    }

    /** Where a chart's test connects as a client. Absent where it has no login for that, and connects as the cluster itself. */
    public Optional<Listener> testedListener() {
        List<Listener> listeners = clientListeners();
        Listener inside = listeners.stream()
                .filter(listener -> !listener.isOutside())
                .findFirst()
                .orElse(listeners.get(0));
        boolean isClosed = isInheritedWithoutPasswords() && inside.protocol() != SecurityProtocol.PLAINTEXT;
        return hasLogins() || isClosed ? Optional.empty() : Optional.of(inside);
    }

    /** Whether the cluster is taken over, and pods log in to each other with JAAS entries or not at all. */
    public boolean isInheritedWithoutPasswords() {
        return inherited().filter(before -> before.passwords().isEmpty()).isPresent();
    }

    /** Whether pods have certificates, used already or not. */
    public boolean hasCertificates() {
        return cluster.security().certificates().isPresent();
    }

    /** Whether a Job issues and renews the cluster's certificates. */
    public boolean generatesCertificates() {
        return cluster.security().certificates().orElse(null) instanceof Certificates.Generated;
    }

    /** Whether anything has certificates: in a cluster that is taken over, listeners may have them before the cluster does. */
    public boolean hasAnyCertificates() {
        return brokers().mountsCertificates();
    }

    /** The applications that need a Secret: those of the description, and the test clients. */
    public List<Login> logins() {
        return Login.of(this);
    }

    /** Whether a Job makes topics, users and ACLs, or raises Kafka's features. */
    public boolean hasTopicsJob() {
        return !cluster.provisioning().topics().isEmpty()
                || !logins().isEmpty()
                || cluster.provisioning().finalizedVersion().isPresent();
    }

    /** Whether any Job runs the provisioner: for topics, features, replicas or certificates. */
    public boolean hasJobs() {
        return hasTopicsJob() || cluster.provisioning().rebalancing().isPresent() || generatesCertificates();
    }

    /** Whether the cluster's own connections are encrypted and authenticated. */
    public boolean isEncrypted() {
        return replication().get(0).protocol() == SecurityProtocol.SSL;
    }

    /** Whether clients may do only what ACLs allow. */
    public boolean hasAcls() {
        return hasCertificates() && cluster.security().acls();
    }

    /** Whether ACLs exist, but the description exempts the clients of plaintext listeners from them. */
    public boolean exemptsAnonymous() {
        return hasAcls()
                && clientListeners().stream()
                        .anyMatch(listener -> listener.protocol() == SecurityProtocol.PLAINTEXT
                                && listener.openAccepted()
                                && !listener.isOutside());
    }

    /** Whether ACLs deny every request of a client that does not log in. */
    public boolean deniesAnonymous() {
        return hasAcls() && cluster.security().step().isEmpty() && !exemptsAnonymous();
    }

    /** Whether generated ZooKeeper servers have TLS. */
    public boolean isZooKeeperEncrypted() {
        return zooKeeper
                .map(PodSet::group)
                .filter(group -> group instanceof ZooKeeper.Ensemble ensemble && ensemble.encrypted())
                .isPresent();
    }

    /** Where brokers connect to a generated ensemble. */
    public Port zooKeeperPort() {
        return isZooKeeperEncrypted() ? Port.ZOOKEEPER_CLIENT_TLS : Port.ZOOKEEPER_CLIENT;
    }

    /** How far the metadata is on its way from ZooKeeper to KRaft; absent where it stays. */
    public Optional<KRaft.Migration> migration() {
        return cluster.coordination() instanceof KRaft.Migration migration ? Optional.of(migration) : Optional.empty();
    }

    /** A description with other controllers or another ZooKeeper ensemble, also if that group is a part of a migration. */
    public static KafkaCluster withCoordinators(KafkaCluster cluster, PodGroup<?> group) {
        return cluster.coordination(
                cluster.coordination() instanceof KRaft.Migration migration
                        ? migration.with(group)
                        : (Coordination) group);
    }

    /** Whether brokers have their metadata from ZooKeeper, generated or not. */
    public boolean isWithZooKeeper() {
        return migration()
                .map(migration -> migration.phase().compareTo(KRaft.Phase.KRAFT_BROKERS) < 0)
                .orElse(cluster.coordination() instanceof ZooKeeper);
    }

    /** Whether brokers have their metadata from Kafka itself. */
    public boolean isWithKRaft() {
        return !isWithZooKeeper();
    }

    /** Whether the first brokers, never those of pools, are the controllers, too. */
    public boolean isCombined() {
        return cluster.coordination() instanceof KRaft.Combined;
    }

    /** The number of controllers in combined mode, if it does not follow from the number of brokers. */
    public Optional<Integer> describedVoters() {
        return cluster.coordination() instanceof KRaft.Combined combined ? combined.voters() : Optional.empty();
    }

    /** Where ZooKeeper is, generated or not: a connect string. */
    public Optional<String> zooKeeperServers() {
        return externalZooKeeper()
                .or(() -> zooKeeper.map(servers -> servers.hosts().stream()
                        .map(host -> host + ":" + zooKeeperPort().number())
                        .collect(Collectors.joining(","))));
    }

    /** Where ZooKeeper is, if it is not generated: the connect string of the description. */
    public Optional<String> externalZooKeeper() {
        Coordination before =
                migration().<Coordination>map(KRaft.Migration::from).orElse(cluster.coordination());
        return before instanceof ZooKeeper.External external ? Optional.of(external.connect()) : Optional.empty();
    }

    @Override
    public String toString() {
        return cluster.name();
    }
}
