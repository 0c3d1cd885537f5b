package io.github.kafkak8s.provisioner.replicas;

import static io.github.kafkak8s.admin.Answers.get;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.admin.ClusterMetadata;
import io.github.kafkak8s.provisioner.MetadataBarrier;
import io.github.kafkak8s.provisioner.ProvisioningException;
import io.github.kafkak8s.provisioner.Report;
import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Moves replicas until they are where they should be. All state is in Kafka, so a run that is killed at any time continues after a restart.
 */
public final class ReplicaMoves {
    /** The maximum number of partitions that move at the same time. */
    private static final int PARTITIONS = 100;

    private static final long PAUSE_MILLIS = 1_000;
    private static final long QUIET = TimeUnit.SECONDS.toNanos(30);

    private final Admin admin;
    private final MetadataBarrier barrier;
    private final Report report;
    private final Path file;
    private final Path topics;
    private final int patienceSeconds;
    private final long patience;
    private final ClusterMetadata metadata;
    private final Throttle throttle;
    private final Minimums minimums;
    private final BrokerStates states;
    private final KnownMoves known = new KnownMoves();
    /** How many plans in a row Kafka has refused because of a cordoned broker. */
    private int refusals;

    public ReplicaMoves(
            Admin admin, MetadataBarrier barrier, Report report, Path file, Path topics, int patienceSeconds) {
        this.admin = admin;
        this.barrier = barrier;
        this.report = report;
        this.file = file;
        this.topics = topics;
        this.patienceSeconds = patienceSeconds;
        // A broker can take a long time to recover its logs.
        this.patience = TimeUnit.SECONDS.toNanos(15L * patienceSeconds);
        this.metadata = new ClusterMetadata(admin, Duration.ofSeconds(patienceSeconds));
        this.throttle = new Throttle(admin);
        this.minimums = new Minimums(admin, report);
        this.states = new BrokerStates(metadata, report, patienceSeconds);
    }

    public void run() throws InterruptedException {
        Rebalancing described = Rebalancing.read(file);
        if (reassignments() > 0) {
            // The kubelet needs up to two minutes to update the files of an older Job, which would undo a new factor
            // until then.
            report.say("waiting: an earlier Job may still be moving replicas");
            TimeUnit.SECONDS.sleep(patienceSeconds);
        }
        boolean moved = true;
        while (moved) {
            await();
            described = Rebalancing.read(file);
            // The racks are read first, because that may wait for a long time, and the in-sync replicas change
            // meanwhile.
            Map<Integer, String> racks = racks(described.staying());
            List<Partition> partitions = settledPartitions();
            if (reassignments() > 0) {
                // Somebody else has started a move meanwhile. A moving partition lists more replicas than it will
                // keep.
                continue;
            }
            List<Partition> plan = ReplicaPlan.resized(racks, factors(), partitions, PARTITIONS);
            if (states.cordon(described, plan)) {
                // A broker tells the controller about its cordon with a heartbeat, and can get new partitions until
                // then.
                Thread.sleep(PAUSE_MILLIS);
                continue;
            }
            if (plan.isEmpty()) {
                // Release the minimums before other moves replace the throttles, which mark the topics that have
                // grown.
                minimums.release(factors());
                plan = ReplicaPlan.of(racks, described.leaving(), partitions, PARTITIONS);
            }
            moved = !plan.isEmpty();
            if (moved) {
                Map<String, Partition> before = new HashMap<>();
                partitions.forEach(partition -> before.put(partition.toString(), partition));
                throttle.set(states.running(), described.bytesPerSecond(), before, plan);
                minimums.hold(before, plan);
                move(before, plan);
            } else {
                reportLeaderless(partitions);
            }
        }
        throttle.remove(states.running(), metadata.topics());
        states.release(described, this::partitions);
    }

    private Map<String, Factor> factors() {
        return Factor.read(file, topics);
    }

    private void reportLeaderless(List<Partition> partitions) {
        Map<String, Factor> factors = factors();
        for (Partition partition : partitions) {
            Factor factor = factors.get(partition.topic());
            int size = partition.replicas().size();
            if (factor != null
                    && factor.target(size) < size
                    && partition.inSync().isEmpty()) {
                report.problem("topic " + partition.topic() + ": partitions without a leader keep all their replicas."
                        + " Start their brokers, then run this Job again");
            }
        }
    }

    /**
     * Waits for all moves, including moves that somebody else started. Reapplies the throttle rate, which the user may have raised
     * meanwhile.
     */
    private void await() throws InterruptedException {
        long said = System.nanoTime() - QUIET;
        int left = reassignments();
        while (left > 0) {
            if (System.nanoTime() - said >= QUIET) {
                report.say("waiting: " + Report.count(left, "partition") + " on the move");
                throttle.limit(states.running(), Rebalancing.read(file).bytesPerSecond());
                said = System.nanoTime();
            }
            Thread.sleep(PAUSE_MILLIS);
            left = reassignments();
        }
    }

    /** The number of partitions that move. */
    private int reassignments() {
        Map<TopicPartition, PartitionReassignment> moving =
                get(admin.listPartitionReassignments().reassignments());
        moving.forEach((partition, move) -> {
            List<Integer> target = new ArrayList<>(move.replicas());
            target.removeAll(move.removingReplicas());
            known.add(new Partition(partition.topic(), partition.partition(), target));
        });
        return moving.size();
    }

    /** All partitions, from a broker that has seen the end of each known move. */
    private List<Partition> settledPartitions() throws InterruptedException {
        long end = System.nanoTime() + patience;
        while (true) {
            await();
            barrier.await();
            List<Partition> partitions = partitions();
            List<Partition> outdated = known.outdated(partitions, factors());
            if (outdated.isEmpty()) {
                return partitions;
            }
            if (System.nanoTime() > end) {
                throw new ProvisioningException("partition " + outdated.get(0)
                        + " has more replicas than its last move should leave: "
                        + outdated.get(0).replicas() + ". Check its replication factor, then run this Job again");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private void move(Map<String, Partition> before, List<Partition> plan) throws InterruptedException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
        for (Partition partition : plan) {
            request.put(
                    new TopicPartition(partition.topic(), partition.number()),
                    Optional.of(new NewPartitionReassignment(partition.replicas())));
        }
        Map<TopicPartition, KafkaFuture<Void>> answers =
                admin.alterPartitionReassignments(request).values();
        String cordoned = null;
        for (Partition partition : plan) {
            try {
                get(answers.get(new TopicPartition(partition.topic(), partition.number())));
                known.add(partition);
                report.change("partition " + partition + ": replicas "
                        + before.get(partition.toString()).replicas() + " -> " + partition.replicas());
            } catch (UnknownTopicOrPartitionException | NoReassignmentInProgressException deleted) {
                // The topic has been deleted, so the next round no longer finds the partition.
            } catch (InvalidReplicaAssignmentException e) {
                if (!Answers.sentence(e).contains("cordoned")) {
                    throw e;
                }
                cordoned = "partition " + partition + ": " + Answers.sentence(e);
            }
        }
        if (cordoned == null) {
            refusals = 0;
        } else if (++refusals > patienceSeconds) {
            throw new ProvisioningException(
                    cordoned + ". Remove cordoned.log.dirs from the settings of this broker, then run this Job again");
        } else {
            // The controller learns of a lifted cordon only with the broker's next heartbeat.
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** The racks of the staying brokers, by id. Waits for a broker that is restarting. */
    private Map<Integer, String> racks(Set<Integer> staying) throws InterruptedException {
        long end = System.nanoTime() + patience;
        while (true) {
            Map<Integer, String> racks = new TreeMap<>();
            for (Node node : get(admin.describeCluster().nodes())) {
                if (staying.contains(node.id())) {
                    racks.put(node.id(), node.rack() == null ? "" : node.rack());
                }
            }
            if (racks.size() == staying.size()) {
                return racks;
            }
            if (System.nanoTime() > end) {
                Set<Integer> missing = new TreeSet<>(staying);
                missing.removeAll(racks.keySet());
                throw new ProvisioningException(
                        "brokers " + missing
                                + " are not running, and would get no replicas. Check why their pods are not ready, then run this Job again");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private List<Partition> partitions() {
        List<Partition> partitions = new ArrayList<>();
        metadata.forEachTopic(topic -> topic.partitions()
                .forEach(partition -> partitions.add(new Partition(
                        topic.name(),
                        partition.partition(),
                        partition.replicas().stream().map(Node::id).toList(),
                        inSync(partition)))));
        return partitions;
    }

    private static List<Integer> inSync(TopicPartitionInfo partition) {
        return partition.leader() == null || partition.leader().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(partition.leader()), partition.isr().stream())
                        .map(Node::id)
                        .distinct()
                        .toList();
    }
}
