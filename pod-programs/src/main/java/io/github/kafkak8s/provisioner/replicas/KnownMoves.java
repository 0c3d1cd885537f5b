package io.github.kafkak8s.provisioner.replicas;

import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many replicas each moved partition has at the end of its move. During a move, a partition lists its old and its new replicas. A broker
 * may still show that list when the controller has finished, and a plan that starts from it would raise the replication factor for good.
 */
final class KnownMoves {
    private final Map<String, Integer> factors = new HashMap<>();

    /** Remembers the target of a move that has begun. */
    void add(Partition target) {
        factors.put(target.toString(), target.replicas().size());
    }

    /**
     * The partitions that a broker still describes as they were in the middle of a move.
     *
     * @param wanted the described factors by topic. Another Job may have raised a partition to its described factor.
     */
    List<Partition> outdated(List<Partition> described, Map<String, Factor> wanted) {
        return described.stream()
                .filter(partition -> !wanted.containsKey(partition.topic())
                        || wanted.get(partition.topic()).replicas()
                                != partition.replicas().size())
                .filter(partition ->
                        partition.replicas().size() > factors.getOrDefault(partition.toString(), Integer.MAX_VALUE))
                .toList();
    }
}
