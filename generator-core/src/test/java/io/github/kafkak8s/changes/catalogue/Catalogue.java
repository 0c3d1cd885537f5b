package io.github.kafkak8s.changes.catalogue;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** Changes as people make them, the most common ones first. */
public final class Catalogue {
    /** Not the default, which is newer with each release: the tests need jars and old folders of this version. */
    private static final KafkaCluster COMBINED = KafkaCluster.named("shop").version(KafkaVersion.V4_3_2);

    /** A single broker that is a controller, too. */
    public static final KafkaCluster SMALL = COMBINED.brokers(Brokers.of(1));

    private static final KafkaCluster DEDICATED = COMBINED.coordination(KRaft.dedicated(3));
    private static final KafkaCluster ZOOKEEPER =
            COMBINED.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));
    private static final KafkaCluster NAMED =
            SMALL.clusterId("MkU3OEVBNTcwNTJENDM2Qg").brokers(Brokers.of(1).name("kafka"));
    private static final Claim TEN = Storage.claim(Size.gibibytes(10));
    private static final Claim TWENTY = Storage.claim(Size.gibibytes(20));

    /** Claim templates and the name of the headless service are immutable; the API server names no more than this. */
    private static final String TEMPLATE = "StatefulSet: spec";

    private static final String COPY = "Copy the topics to a new cluster.";
    private static final String POOL = "Move to a new pool.";
    private static final String REBALANCE =
            "Add [`rebalancing(…)`](../scaling.md) to move replicas to the new brokers.";
    private static final String DISKS = "To *move to a new pool*, add a `brokerPool(…)` and empty the old"
            + " brokers with [`leaving(…)`](../scaling.md). You can never remove the first old broker. In combined mode, you cannot remove brokers that are also controllers."
            + " Keep such brokers running, and empty them with `kafka-reassign-partitions.sh`. The refusal `claim-size` covers both size and StorageClass.";

    private Catalogue() {}

    /** All of them, by what they are about. */
    public static List<Section> sections() {
        return List.of(
                new Section("Settings and versions", everyDay()),
                new Section("Number of brokers", size()),
                new Section("Disks", DISKS, storage()),
                new Section("Controllers and ZooKeeper", coordination()),
                new Section("Encryption and clients", security()),
                new Section("Applications, external clients and service meshes", ClientCatalogue.changes(DEDICATED)),
                new Section("Names, addresses and ids", names()));
    }

    /** All of them. */
    public static List<Change> all() {
        return sections().stream()
                .flatMap(section -> section.changes().stream())
                .toList();
    }

    private static List<Change> everyDay() {
        return List.of(
                brokers("Shorten the retention", DEDICATED, b -> b.config(c -> c.logRetention(Duration.ofDays(3))))
                        .advice(
                                "Check your topics first. Kafka soon deletes older records, unless a topic sets its own retention."),
                brokers(
                        "Increase the memory",
                        DEDICATED,
                        b -> b.resources(Resources.of(Cpu.cores(2), Size.gibibytes(4)))),
                Change.of("Upgrade Kafka (patch)", SMALL.version(KafkaVersion.of("4.3.0")), SMALL),
                Change.of("Upgrade Kafka (minor or major)", SMALL.version(KafkaVersion.V3_9_1), SMALL)
                        .advice("Apply it. When you are sure that you will not downgrade,"
                                + " [finalize the upgrade](../operations.md#upgrade-kafka)."),
                Change.of(
                                "Finalize a Kafka upgrade",
                                SMALL,
                                SMALL.provisioning(p -> p.finalizedVersion(KafkaVersion.V3_9_1)))
                        .advice("Accept it when you are sure that you will not downgrade."),
                Change.of("Downgrade Kafka (minor or major)", SMALL, SMALL.version(KafkaVersion.V3_9_1))
                        .fate(Fate.STOPPED)
                        .advice(
                                "Accept it only if `kafka-features.sh … describe` still shows the older `metadata.version`."),
                Change.of("Use a registry mirror", DEDICATED, DEDICATED.registryMirror("registry.example.com/mirror")),
                Change.of(
                        "Enable metrics",
                        DEDICATED,
                        DEDICATED.metrics(Metrics.jmxSidecar(Image.of("registry.example.com/jmx-exporter:1.6.0")))),
                brokers(
                        "Force brokers onto separate Kubernetes nodes",
                        DEDICATED,
                        b -> b.placement(Placement.separate(Topology.HOST).spread(Topology.ZONE))),
                brokers(
                                "Set a rack",
                                DEDICATED,
                                b -> b.rack(Rack.ofZone(Image.of("registry.example.com/kubectl:1.34.0"))))
                        .advice("Existing replicas do not move. After the restart, add"
                                + " [`rebalancing(…)`](../scaling.md), or rerun its Job."),
                brokers(
                                "Lower the default replication factor",
                                DEDICATED,
                                b -> b.config(c -> c.defaultReplicationFactor(2)))
                        .advice(
                                "For existing topics, [set `replicationFactor`](../scaling.md#change-the-replication-factor)."));
    }

    private static List<Change> size() {
        return List.of(
                brokers("3 → 5 brokers", DEDICATED, b -> b.count(5)).advice(REBALANCE),
                Change.of("5 → 3 brokers", DEDICATED.brokers(Brokers.of(5)), DEDICATED)
                        .fate(Fate.LOST)
                        .advice("First empty two brokers with [`leaving(2)`](../scaling.md)."),
                Change.of("1 → 3 brokers in combined mode", SMALL, COMBINED)
                        .fate(Fate.LOST)
                        .advice("Set [`voters(1)`](../scaling.md#combined-mode)."),
                brokers("3 → 4 brokers in combined mode", COMBINED, b -> b.count(4))
                        .advice(REBALANCE),
                brokers("3 → 5 brokers in combined mode", COMBINED, b -> b.count(5))
                        .advice("Set [`voters(3)`](../scaling.md#combined-mode)."),
                Change.of(
                                "3 → 5 brokers in combined mode, with `voters(3)`",
                                COMBINED,
                                COMBINED.coordination(KRaft.combined().voters(3))
                                        .brokers(COMBINED.brokers().count(5)))
                        .advice(REBALANCE),
                Change.of("3 → 1 brokers in combined mode", COMBINED, SMALL)
                        .fate(Fate.LOST)
                        .advice("Keep three."),
                Change.of("Add a broker pool", DEDICATED, DEDICATED.brokerPool("bulk", bulk()))
                        .advice(REBALANCE),
                Change.of("Remove a broker pool", DEDICATED.brokerPool("bulk", bulk()), DEDICATED)
                        .fate(Fate.LOST)
                        .advice("First empty it with [`leaving(…)`](../scaling.md)."),
                Change.of(
                                "Rename a broker pool",
                                DEDICATED.brokerPool("bulk", bulk()),
                                DEDICATED.brokerPool("large", bulk()))
                        .fate(Fate.LOST)
                        .advice("Keep the name, or [move to a new pool](#disks) with different node ids."));
    }

    private static List<Change> storage() {
        return List.of(
                brokers("Enlarge claims", DEDICATED, b -> b.storage(TWENTY))
                        .refused(TEMPLATE)
                        .advice("Add [`grownFrom(…)`](../storage.md) with the old size."),
                brokers("Enlarge claims with `grownFrom`", DEDICATED, b -> b.storage(TWENTY.grownFrom(TEN.size())))
                        .refused("PersistentVolumeClaim: .spec.resources.requests.storage (conflict)")
                        .advice("Run `kubectl apply` with `--server-side --force-conflicts`."),
                brokers("Set a VolumeAttributesClass", DEDICATED, b -> b.storage(TEN.attributesClass("fast")))
                        .refused(TEMPLATE)
                        .advice("Run the [commands](../storage.md#change-iops-or-throughput) that `plan` prints."),
                Change.of("Shrink claims", DEDICATED.brokers(Brokers.of(3).storage(TWENTY)), DEDICATED)
                        .refused(TEMPLATE)
                        .advice(POOL),
                brokers("Change the StorageClass", DEDICATED, b -> b.storage(TEN.storageClass("fast")))
                        .refused(TEMPLATE)
                        .advice(POOL),
                brokers(
                                "Label or annotate claims",
                                DEDICATED,
                                b -> b.storage(TEN.label("team", "shop").annotation("example.com/backup", "daily")))
                        .advice("Only new StatefulSets get the change. Edit existing claims with `kubectl`."),
                brokers("Add a second disk", DEDICATED, b -> b.storage(Storage.jbod(TEN, TEN)))
                        .refused(TEMPLATE)
                        .advice("Move to a new pool, or accept it and follow the steps that `generate` prints."),
                Change.of("Remove a disk", DEDICATED.brokers(Brokers.of(3).storage(Storage.jbod(TEN, TEN))), DEDICATED)
                        .refused(TEMPLATE)
                        .fate(Fate.LOST)
                        .advice("First move all replicas to the remaining disk."),
                Change.of(
                                "`emptyDir` → claims",
                                DEDICATED.brokers(
                                        Brokers.of(3).storage(Storage.emptyDir().acceptDataLoss())),
                                DEDICATED)
                        .refused(TEMPLATE)
                        .fate(Fate.LOST)
                        .advice(POOL),
                brokers(
                                "Claims → `emptyDir`",
                                DEDICATED,
                                b -> b.storage(Storage.emptyDir().acceptDataLoss()))
                        .refused(TEMPLATE)
                        .fate(Fate.LOST)
                        .advice("Keep the claims."),
                brokers("Change the mount path", DEDICATED, b -> b.mountPath("/var/lib/kafka/records")),
                brokers(
                                "Change the log directory",
                                DEDICATED,
                                b -> b.config(c -> c.set("log.dirs", "/var/lib/kafka/data/records")))
                        .fate(Fate.STOPPED)
                        .advice("Keep the directory."),
                brokers("Add a metadata disk", DEDICATED, b -> b.metadataStorage(TEN))
                        .refused(TEMPLATE)
                        .fate(Fate.STOPPED)
                        .advice(POOL),
                Change.of(
                                "Remove the metadata disk",
                                DEDICATED.brokers(Brokers.of(3).metadataStorage(TEN)),
                                DEDICATED)
                        .refused(TEMPLATE)
                        .advice("Follow the steps that `generate` prints."),
                Change.of(
                                "Remove the metadata disk in combined mode",
                                COMBINED.brokers(Brokers.of(3).metadataStorage(TEN)),
                                COMBINED)
                        .refused(TEMPLATE)
                        .fate(Fate.LOST)
                        .advice("Keep the disk."),
                brokers(
                                "Let `claimRetention` delete claims",
                                DEDICATED,
                                b -> b.claimRetention(Policy.RETAIN, Policy.DELETE))
                        .advice("Keep the default, and delete unused claims by hand."));
    }

    private static List<Change> coordination() {
        return List.of(
                Change.of("Combined mode → 1 dedicated controller", SMALL, SMALL.coordination(KRaft.dedicated(1)))
                        .fate(Fate.LOST)
                        .advice(COPY),
                Change.of("Combined mode → 3 dedicated controllers", COMBINED, DEDICATED)
                        .fate(Fate.LOST)
                        .advice(COPY),
                Change.of("Dedicated controllers → combined mode", DEDICATED, COMBINED)
                        .advice(COPY),
                Change.of("3 → 5 dedicated controllers", DEDICATED, COMBINED.coordination(KRaft.dedicated(5)))
                        .advice(
                                "Apply [`dynamicQuorum()`](../scaling.md#change-the-number-of-controllers), and run the plan's `kafka-features.sh` command. Then accept the change."),
                Change.of("5 → 3 controllers before Kafka 4.4", dynamic(5), dynamic(3))
                        .advice(
                                "Upgrade to Kafka 4.4 first, or you [cannot finalize a later Kafka](../scaling.md#remove-controllers)."),
                Change.of("1 → 3 dedicated controllers", COMBINED.coordination(KRaft.dedicated(1)), DEDICATED)
                        .fate(Fate.LOST)
                        .advice(COPY),
                Change.of("3 → 5 ZooKeeper servers", ZOOKEEPER, ZOOKEEPER.coordination(ZooKeeper.ensemble(5)))
                        .advice("Keep three."),
                Change.of("ZooKeeper → KRaft", ZOOKEEPER, ZOOKEEPER.coordination(KRaft.dedicated(3)))
                        .fate(Fate.STOPPED)
                        .advice("Use [`KRaft.migration(…)`](../migration.md)."));
    }

    private static KafkaCluster dynamic(int controllers) {
        return COMBINED.coordination(KRaft.dedicated(controllers).dynamicQuorum());
    }

    private static List<Change> security() {
        UnaryOperator<Security> tls =
                s -> s.certificates(Certificates.secret("shop-tls").subject("CN=shop"));
        KafkaCluster secured = DEDICATED.security(tls);
        KafkaCluster offered = secured.security(s -> s.step(TlsStep.OFFERED));
        KafkaCluster used = secured.security(s -> s.step(TlsStep.USED));
        Listener client = Listener.plaintext("client", 9092);
        Listener scram = Listener.scram("client", 9092);
        return List.of(
                Change.of("Turn on TLS at once", DEDICATED, secured)
                        .advice("Take the [three steps](../tls.md#turn-on-tls-for-a-running-cluster) below."),
                Change.of("TLS step 1: `TlsStep.OFFERED`", DEDICATED, offered)
                        .advice("Wait until all pods have restarted."),
                Change.of("TLS step 2: `TlsStep.USED`", offered, used)
                        .advice("After the restart, create users and ACLs, and move clients to a TLS listener."),
                Change.of("TLS step 3: remove `step(…)`", used, secured)
                        .advice(
                                "Accept it when all clients use TLS, or keep the old listener with ACLs for `User:ANONYMOUS`."),
                Change.of(
                                "Change the certificate's Secret or issuer",
                                secured,
                                secured.security(s -> s.certificates(
                                        Certificates.secret("other").subject("CN=shop"))))
                        .advice("Accept it. If the CA changes, stop all pods before you apply it."),
                Change.of(
                                "Change the certificate's subject",
                                secured,
                                secured.security(s -> s.certificates(
                                        Certificates.secret("shop-tls").subject("CN=b"))))
                        .advice("First list both subjects in `superUsers(…)`."),
                Change.of(
                                "Remove a user from `plainUsers(…)`",
                                secured.listeners(scram.plainUsers(PlainUsers.inSecret("users", "a", "b"))),
                                secured.listeners(scram.plainUsers(PlainUsers.inSecret("users", "b"))))
                        .advice("Accept it when no client logs in as this user."),
                Change.of("Remove `scramSha256()`", secured.listeners(scram.scramSha256()), secured.listeners(scram))
                        .advice("Accept it when all clients use `SCRAM-SHA-512`."),
                Change.of("Turn off TLS", secured, DEDICATED).advice("Apply the three steps in reverse order."),
                Change.of(
                                "Allow a different namespace instead of the cluster's own",
                                DEDICATED,
                                DEDICATED.listeners(client.peers(NetworkPeer.namespace("shop"))))
                        .advice("To keep existing clients, add `NetworkPeer.ownNamespace()`."),
                Change.of("Allow all namespaces", DEDICATED, DEDICATED.listeners(client.anyPeer())),
                Change.of(
                                "Turn NetworkPolicies back on",
                                DEDICATED.networking(n -> n.networkPolicies(false)),
                                DEDICATED)
                        .advice("List the clients in [`peers(…)`](../listeners.md), or use `anyPeer()`."),
                Change.of(
                                "Remove a listener",
                                DEDICATED.listeners(client, Listener.plaintext("batch", 9096)),
                                DEDICATED)
                        .advice("First move its clients to another listener."),
                Change.of(
                                "Change a listener's port",
                                DEDICATED,
                                DEDICATED.listeners(Listener.plaintext("client", 9099)))
                        .advice("Add a second listener, move the clients to it, then remove the first."));
    }

    private static List<Change> names() {
        return List.of(
                Change.of("Rename the cluster", DEDICATED, DEDICATED.name("store"))
                        .fate(Fate.LOST)
                        .advice("Keep the name."),
                Change.of("Rename the cluster while its StatefulSet keeps its name", NAMED, NAMED.name("store"))
                        .refused(TEMPLATE)
                        .advice("Keep the name. A new name would change the pods' DNS names."),
                Change.of("Change the namespace", DEDICATED, DEDICATED.namespace("shop"))
                        .fate(Fate.LOST)
                        .advice(COPY),
                Change.of(
                                "Switch to `Namespace.created(…)`",
                                DEDICATED,
                                DEDICATED.namespace(Namespace.created("kafka")))
                        .advice("Apply it. From now on, `kubectl delete -k` also deletes all claims."),
                brokers("Rename the broker StatefulSet", DEDICATED, b -> b.name("kafka"))
                        .fate(Fate.LOST)
                        .advice("Keep the name."),
                Change.of(
                                "Rename the controller StatefulSet",
                                DEDICATED,
                                COMBINED.coordination(KRaft.dedicated(3).name("controller")))
                        .fate(Fate.LOST)
                        .advice("Keep the name."),
                brokers("Rename the headless Service", DEDICATED, b -> b.serviceName("kafka"))
                        .refused(TEMPLATE)
                        .advice("Follow the steps that `generate` prints."),
                brokers("Rename the headless Service in combined mode", COMBINED, b -> b.serviceName("kafka"))
                        .refused(TEMPLATE)
                        .advice("Keep the name, or accept it and stop all pods before you apply it."),
                Change.of(
                                "Rename the bootstrap Service",
                                DEDICATED,
                                DEDICATED.networking(n -> n.bootstrapService("kafka")))
                        .advice("Move clients to the headless Service, then accept the change."),
                Change.of(
                                "Change the cluster domain",
                                DEDICATED,
                                DEDICATED.networking(n -> n.clusterDomain("example.com")))
                        .advice("Keep the domain, or accept it and stop all pods before you apply it."),
                Change.of("Change the cluster id", DEDICATED, DEDICATED.clusterId("MkU3OEVBNTcwNTJENDM2Qg"))
                        .fate(Fate.STOPPED)
                        .advice("Keep the id."),
                brokers("Change broker ids", DEDICATED, b -> b.firstNodeId(100))
                        .fate(Fate.STOPPED)
                        .advice("Keep the ids."),
                Change.of(
                                "Change controller ids",
                                DEDICATED,
                                COMBINED.coordination(KRaft.dedicated(3).firstNodeId(2000)))
                        .fate(Fate.STOPPED)
                        .advice("Keep the ids."));
    }

    private static Brokers bulk() {
        return Brokers.of(3).firstNodeId(100);
    }

    private static Change brokers(String name, KafkaCluster before, UnaryOperator<Brokers> change) {
        return Change.of(name, before, before.brokers(change.apply(before.brokers())));
    }
}
