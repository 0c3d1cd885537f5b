package io.github.kafkak8s.node;

import io.github.kafkak8s.admin.ClusterMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.TopicPartition;

/** Asks the brokers which replicas and voters are in sync. An answer is the problem in one line, or empty if there is none. */
record Replication(Admin admin) implements AutoCloseable {

    /** Names the partitions that a broker must still copy. */
    Optional<String> behind(int broker) throws ExecutionException, InterruptedException {
        return underReplicated(
                "not yet in sync: ",
                one -> one.replicas().contains(broker) && !one.inSync().contains(broker));
    }

    /** Names the partitions that lack a replica, and would lose another one if the broker stopped. */
    Optional<String> needed(int broker) throws ExecutionException, InterruptedException {
        return underReplicated("still needed for ", one -> one.inSync().contains(broker));
    }

    Optional<String> underReplicated() throws ExecutionException, InterruptedException {
        return underReplicated("under-replicated: ", one -> true);
    }

    /** As for kafka-topics.sh, a replica that a reassignment adds is not missing. */
    private Optional<String> underReplicated(String words, Predicate<Partition> counts)
            throws ExecutionException, InterruptedException {
        List<Partition> found = partitions(
                counts.and(one -> one.inSync().size() < one.replicas().size()));
        if (!found.isEmpty()) {
            Map<TopicPartition, PartitionReassignment> moves = moves();
            found.removeIf(one -> moves.containsKey(one.name())
                    && one.inSync().size()
                                    + moves.get(one.name()).addingReplicas().size()
                            >= one.replicas().size());
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(words + Partition.some(found));
    }

    /** A broker forwards this request, and only the leader of the quorum answers it. */
    Quorum quorum(Duration timeout) throws ExecutionException, InterruptedException {
        QuorumInfo quorum = admin.describeMetadataQuorum(
                        new DescribeMetadataQuorumOptions().timeoutMs((int) timeout.toMillis()))
                .quorumInfo()
                .get();
        Map<Integer, Long> logEnds = new TreeMap<>();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            logEnds.put(voter.replicaId(), voter.logEndOffset());
        }
        return new Quorum(quorum.highWatermark(), logEnds);
    }

    Map<TopicPartition, PartitionReassignment> moves() throws ExecutionException, InterruptedException {
        return admin.listPartitionReassignments().reassignments().get();
    }

    /** The metadata, without patience: all callers ask again with a new client. */
    ClusterMetadata metadata() {
        return new ClusterMetadata(admin, Duration.ZERO);
    }

    /** Keeps only the wanted partitions in memory. */
    List<Partition> partitions(Predicate<Partition> wanted) {
        List<Partition> found = new ArrayList<>();
        metadata()
                .forEachTopic(topic -> topic.partitions().stream()
                        .map(info -> Partition.of(topic.name(), info))
                        .filter(wanted)
                        .forEach(found::add));
        return found;
    }

    /** The first line of the innermost message. */
    static String reason(Throwable failed) {
        return failed.getCause() != null
                ? reason(failed.getCause())
                : String.valueOf(failed.getMessage() == null ? failed : failed.getMessage())
                        .lines()
                        .findFirst()
                        .orElse("");
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
