package io.github.kafkak8s.provisioner.replicas;

import static io.github.kafkak8s.admin.Answers.get;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.admin.ClusterMetadata;
import io.github.kafkak8s.provisioner.Report;
import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Cordons brokers that are leaving, and unregisters brokers that have been removed. */
final class BrokerStates {
    /** The setting that lists the log directories that get no new partitions, from Kafka 4.3 on. */
    private static final String CORDONED = "cordoned.log.dirs";

    private static final String ALL = "*";
    private static final long PAUSE_MILLIS = 1_000;

    private final ClusterMetadata metadata;
    private final Admin admin;
    private final Report report;
    private final long patience;

    BrokerStates(ClusterMetadata metadata, Report report, int patienceSeconds) {
        this.metadata = metadata;
        this.admin = metadata.admin();
        this.report = report;
        // A broker has this long to stop.
        this.patience = TimeUnit.SECONDS.toNanos(5L * patienceSeconds);
    }

    /**
     * Keeps new partitions away from leaving brokers, and allows new partitions again on the brokers that stay.
     *
     * @param resized the partitions that get another replication factor next. Kafka refuses a list of replicas with a cordoned broker, even
     *     if that replica exists already, so the leaving brokers in these lists are not cordoned for now.
     * @return whether a broker's setting has changed
     * @see <a
     *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-1066%3A+Mechanism+to+cordon+brokers+and+log+directories">KIP-1066:
     *     Cordoned log directories</a>
     */
    boolean cordon(Rebalancing described, List<Partition> resized) {
        Set<Integer> closed = new TreeSet<>(described.leaving());
        resized.forEach(partition -> partition.replicas().forEach(closed::remove));
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        // Only a running broker can report or change its own settings.
        List<ConfigResource> brokers = running().stream()
                .filter(described.brokers()::contains)
                .map(ConfigChanges::broker)
                .toList();
        get(admin.describeConfigs(brokers).all()).forEach((broker, config) -> {
            ConfigEntry cordoned = config.get(CORDONED);
            if (cordoned == null) {
                return;
            }
            boolean isCordoned = ALL.equals(cordoned.value());
            if (closed.contains(Integer.valueOf(broker.name()))) {
                if (!isCordoned) {
                    changes.put(broker, ConfigChanges.set(List.of(CORDONED), ALL));
                }
            } else if (isCordoned && cordoned.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG) {
                changes.put(broker, ConfigChanges.delete(List.of(CORDONED)));
            }
        });
        boolean changed = false;
        for (var answer : admin.incrementalAlterConfigs(changes).values().entrySet()) {
            int broker = Integer.parseInt(answer.getKey().name());
            try {
                get(answer.getValue());
                changed = true;
                report.change("broker " + broker + ": "
                        + (closed.contains(broker) ? "gets no new partitions" : "gets new partitions again"));
            } catch (ApiException e) {
                // The cluster's feature levels are older than its brokers, and do not allow cordoning yet.
                report.say("broker " + broker + ": may get new partitions, because Kafka says: " + Answers.sentence(e));
            }
        }
        return changed;
    }

    /** Unregisters the brokers that are no longer described, once they have stopped and if they hold no replica. */
    void release(Rebalancing described, Supplier<List<Partition>> partitions) throws InterruptedException {
        Set<Integer> running = awaitStopped(described.brokers());
        Set<Integer> holders = new TreeSet<>();
        List<String> held = new ArrayList<>();
        Set<Integer> others = new TreeSet<>();
        for (Partition partition : partitions.get()) {
            for (int broker : partition.replicas()) {
                if (!running.contains(broker) && !described.brokers().contains(broker)) {
                    holders.add(broker);
                    held.add(partition.toString());
                } else if (!described.brokers().contains(broker)) {
                    others.add(broker);
                }
            }
        }
        if (!others.isEmpty()) {
            report.say(
                    "brokers " + others + " are not in the description, but still hold replicas. Do not stop them yet");
        }
        if (!holders.isEmpty()) {
            report.problem("brokers " + holders + " were removed, but still hold "
                    + Report.count(held.size(), "replica") + ", for example of partition "
                    + held.get(0)
                    + ". Keep their claims, restore the old number of brokers, and empty them with leaving(…)");
        }
        for (Node node : registered()) {
            int id = node.id();
            if (isFenced(node)
                    && !described.brokers().contains(id)
                    && !holders.contains(id)
                    && report.succeeded(
                            "broker " + id, admin.unregisterBroker(id).all())) {
                report.change("broker " + id + ": unregistered");
            }
        }
    }

    /** All registered brokers. Empty while Kafka 3.9 answers a newer Job, as during an upgrade, because 3.9 cannot list stopped brokers. */
    private Collection<Node> registered() {
        try {
            return get(admin.describeCluster(withFenced()).nodes());
        } catch (UnsupportedVersionException older) {
            report.say("removed brokers stay registered, because a broker still runs Kafka 3.9");
            return List.of();
        }
    }

    /**
     * Waits for undescribed brokers to stop, and returns the brokers that still run. The wait is limited, because such brokers may belong
     * to somebody else and never stop.
     */
    private Set<Integer> awaitStopped(Set<Integer> described) throws InterruptedException {
        long end = System.nanoTime() + patience;
        while (true) {
            Set<Integer> running = running();
            if (described.containsAll(running) || System.nanoTime() > end) {
                return running;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    Set<Integer> running() {
        Set<Integer> running = new TreeSet<>();
        metadata.brokers().forEach(node -> running.add(node.id()));
        return running;
    }

    /** Options that include fenced brokers. The libraries of Kafka 3.9 lack this option, so with 3.9 people unregister brokers by hand. */
    private static DescribeClusterOptions withFenced() {
        DescribeClusterOptions options = new DescribeClusterOptions();
        call(options, "includeFencedBrokers", boolean.class, true);
        return options;
    }

    private static boolean isFenced(Node node) {
        return Boolean.TRUE.equals(call(node, "isFenced", null, null));
    }

    private static Object call(Object object, String method, Class<?> type, Object argument) {
        try {
            return type == null
                    ? object.getClass().getMethod(method).invoke(object)
                    : object.getClass().getMethod(method, type).invoke(object, argument);
        } catch (NoSuchMethodException older) {
            return null;
        } catch (ReflectiveOperationException e) {
            throw new KafkaException(e);
        }
    }
}
