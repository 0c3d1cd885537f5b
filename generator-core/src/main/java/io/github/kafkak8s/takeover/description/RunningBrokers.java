package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.takeover.comparison.Comparison;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.ClientListeners;
import io.github.kafkak8s.takeover.running.ClusterDomain;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.JaasEntries;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import io.github.kafkak8s.takeover.running.Place;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** The description of a running installation: what its data and its clients need is the same, or it is an error. */
public final class RunningBrokers {
    private static final int HIGHEST_CHOSEN_ID = 1000;

    private final Workloads running;
    private final List<KafkaSet> sets;
    private final JaasEntries entries;
    private final Optional<String> kubectlImage;
    private final Choices choices = new Choices();
    private final List<String> clientListeners;

    /**
     * For an installation without {@link Obstacles}.
     *
     * @param entries receives those that the description needs
     */
    public RunningBrokers(Workloads running, JaasEntries entries, Optional<String> kubectlImage) {
        this.running = running;
        this.sets = running.sets();
        this.clientListeners = ClientListeners.of(running);
        this.entries = entries;
        this.kubectlImage = kubectlImage;
    }

    /**
     * The description.
     *
     * @param accepted names of findings that somebody has accepted
     * @throws ImportException if there are others, or something that nobody can accept
     */
    public Described describe(Set<String> accepted) {
        return choices.describe(accepted, this::cluster, Comparison.ofTakeover(sets), "\n" + Obstacles.WAY_OUT);
    }

    private JavaExpression<KafkaCluster> cluster(ImportProblems findings) {
        // Controllers that are brokers, too, are the brokers of the description; others make a pool.
        List<KafkaSet> brokers = running.brokers();
        Optional<KafkaSet> controllers =
                sets.stream().filter(set -> !set.isBroker()).findFirst();
        KafkaSet first = brokers.get(0);
        KafkaVersion version = Versions.of(first, findings);
        sets.forEach(set -> Versions.checkUpgrade(set, version, findings));
        sets.forEach(set -> HiddenRecords.check(set, findings));
        RackOptions racks = new RackOptions(brokers, kubectlImage, findings);
        JavaExpression<KafkaCluster> cluster = JavaExpression.of(KafkaCluster::named, running.name())
                .call(KafkaCluster::namespace, first.namespace())
                .call(KafkaCluster::version, version);
        cluster = racks.withKubernetes(cluster);
        JavaExpression<Brokers> ofFirst = racks.of(first, brokers(first, "brokers"));
        SettingOptions options = new SettingOptions(version, choices, findings);
        SortedMap<String, String> settings = options.ofBrokers(first);
        first.object().keep("metadata", "namespace");
        if (first.isWithZooKeeper()) {
            cluster = cluster.with(KafkaCluster::coordination, ZooKeeperOptions.of(first, findings));
        } else {
            cluster = cluster.call(KafkaCluster::clusterId, clusterId(findings));
            if (controllers.isPresent()) {
                boolean dynamic = first.hasDynamicQuorum() && version.letsControllersJoin();
                cluster = cluster.with(KafkaCluster::coordination, controllers(controllers.get(), dynamic, findings));
            }
        }
        cluster = cluster.with(KafkaCluster::brokers, SettingOptions.write(settings, ofFirst));
        for (KafkaSet more : brokers.subList(1, brokers.size())) {
            String prefix = running.name() + "-";
            String pool = more.name().startsWith(prefix) ? more.name().substring(prefix.length()) : more.name();
            String path = "brokerPools[" + pool + "]";
            JavaExpression<Brokers> ofPool = racks.of(more, brokers(more, path));
            cluster = cluster.with(
                    KafkaCluster::brokerPool, pool, SettingOptions.write(options.of(more, path, settings), ofPool));
        }
        InheritedOptions connections = new InheritedOptions(running, clientListeners, entries);
        ListenerOptions listeners = new ListenerOptions(
                running.name(),
                first,
                new OutsideServices(brokers),
                connections,
                new PeerOptions(running.name(), choices),
                findings);
        List<JavaExpression<Listener>> clients = listeners.ofClients();
        JavaExpression<Inherited> inherited = connections.of();
        Optional<String> bootstrap = listeners.bootstrap(clients);
        return cluster.change(
                        KafkaCluster::networking,
                        "n",
                        Networking.standard(),
                        networking -> networking
                                .callIfPresent(Networking::clusterDomain, ClusterDomain.of(first))
                                .callIfPresent(Networking::bootstrapService, bootstrap))
                .call(KafkaCluster::imagePullSecrets, new PodOptions(first, "brokers", choices).pullSecrets())
                .because(
                        "Temporary: lets old and new pods connect to each other. To move to TLS, see docs/takeover.md.")
                .change(
                        KafkaCluster::security,
                        "s",
                        Security.none(),
                        security -> security.with(Security::inherited, inherited))
                .withAll(KafkaCluster::listeners, clients, Listener[]::new);
    }

    private String clusterId(ImportProblems findings) {
        List<String> ids = sets.stream()
                .flatMap(set -> set.running().stream())
                .flatMap(pod -> pod.clusterId().stream())
                .distinct()
                .toList();
        if (ids.size() > 1) {
            findings.error("The pods hold data from different Kafka clusters: " + String.join(", ", ids)
                    + ". Import each cluster separately.");
        }
        return ids.get(0);
    }

    private JavaExpression<Brokers> brokers(KafkaSet set, String path) {
        JavaExpression<Brokers> brokers =
                new PodOptions(set, path, choices).of(JavaExpression.of(Brokers::of, set.replicas()));
        List<Integer> ids = ids(set);
        // With ZooKeeper, Kafka generates ids from 1001 on. Counting from there is not allowed, but naming them is.
        boolean areGenerated = set.isWithZooKeeper() && ids.stream().anyMatch(id -> id > HIGHEST_CHOSEN_ID);
        brokers = isInRow(ids) && !areGenerated
                ? brokers.call(Brokers::firstNodeId, ids.get(0))
                : brokers.call(Brokers::nodeIds, ids.toArray(Integer[]::new));
        List<Place> places = Place.of(set);
        return brokers.callIfPresent(Brokers::mountPath, mountPath(places, path))
                .call(Brokers::logFolder, places.get(0).folder())
                .with(Brokers::storage, StorageOptions.of(set, places));
    }

    private JavaExpression<KRaft.Dedicated> controllers(KafkaSet set, boolean dynamic, ImportProblems findings) {
        JavaExpression<KRaft.Dedicated> controllers =
                new PodOptions(set, "coordination", choices).of(JavaExpression.of(KRaft::dedicated, set.replicas()));
        List<Integer> ids = ids(set);
        if (!isInRow(ids)) {
            findings.error("The controllers have the node IDs " + ids
                    + ", but kafka-k8s supports only consecutive IDs for dedicated controllers. " + Obstacles.WAY_OUT);
        }
        controllers = controllers.call(KRaft.Dedicated::firstNodeId, ids.get(0));
        controllers = dynamic ? controllers.call(KRaft.Dedicated::dynamicQuorum) : controllers;
        List<Place> places = Place.of(set);
        return controllers
                .callIfPresent(KRaft.Dedicated::mountPath, mountPath(places, "coordination"))
                .call(KRaft.Dedicated::logFolder, places.get(0).folder())
                .with(KRaft.Dedicated::storage, StorageOptions.of(set, places));
    }

    /** Not needed by Kafka, which finds its records below any path; people may know it. */
    private Optional<String> mountPath(List<Place> places, String path) {
        return places.size() == 1
                ? choices.take(places.get(0).mount().at("mountPath"), path + ".mountPath")
                : Optional.empty();
    }

    private List<Integer> ids(KafkaSet set) {
        return set.running().stream().flatMap(pod -> pod.nodeId().stream()).toList();
    }

    private static boolean isInRow(List<Integer> ids) {
        return IntStream.range(0, ids.size()).allMatch(ordinal -> ids.get(ordinal) == ids.get(0) + ordinal);
    }
}
