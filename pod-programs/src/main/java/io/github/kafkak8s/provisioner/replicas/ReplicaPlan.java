package io.github.kafkak8s.provisioner.replicas;

import io.github.kafkak8s.provisioner.ProvisioningException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Plans where replicas move next: away from leaving brokers, then evenly across the other brokers, per topic and in total. The plan keeps
 * the replicas of a partition in different racks, and counts replicas, not bytes.
 *
 * <p>Each step makes the cluster more even, so it is safe to plan again after any number of steps.
 */
final class ReplicaPlan {
    /**
     * A partition.
     *
     * @param replicas the brokers with a replica, the preferred leader first
     * @param inSync the brokers that are in sync, the leader first; empty without a leader
     */
    record Partition(String topic, int number, List<Integer> replicas, List<Integer> inSync) {
        Partition(String topic, int number, List<Integer> replicas) {
            this(topic, number, replicas, List.of());
        }

        @Override
        public String toString() {
            return topic + "-" + number;
        }
    }

    private static final int NOBODY = -1;

    private final Map<Integer, String> racks;
    private final List<Partition> partitions = new ArrayList<>();
    private final Load replicas = new Load();
    private final Load leaders = new Load();
    /** The changed partitions. The key is the name, because a partition's replicas change during planning. */
    private final Map<String, Partition> changed = new LinkedHashMap<>();

    private final int most;

    private ReplicaPlan(Map<Integer, String> racks, List<Partition> found, int most) {
        this.racks = racks;
        this.most = most;
        for (Partition partition : found) {
            List<Integer> now = new ArrayList<>(partition.replicas());
            partitions.add(new Partition(partition.topic(), partition.number(), now, partition.inSync()));
            now.forEach(broker -> replicas.add(partition.topic(), broker, 1));
            leaders.add(partition.topic(), now.get(0), 1);
        }
    }

    /**
     * The partitions that change, with their new replicas.
     *
     * @param racks the racks of the brokers that may get replicas, by id; an empty string for a broker without a rack
     * @param leaving the brokers that must be emptied
     * @param most how many partitions may change
     * @throws ProvisioningException if too few brokers stay for a partition
     */
    static List<Partition> of(Map<Integer, String> racks, Set<Integer> leaving, List<Partition> found, int most) {
        for (Partition partition : found) {
            if (partition.replicas().size() > racks.size() && !Collections.disjoint(partition.replicas(), leaving)) {
                throw new ProvisioningException("partition " + partition + " has "
                        + partition.replicas().size() + " replicas, and " + racks.size()
                        + (racks.size() == 1 ? " broker stays" : " brokers stay")
                        + ": keep more brokers, or describe the topic with a lower replicationFactor."
                        + " For Kafka's internal topics, use kafka-reassign-partitions.sh");
            }
        }
        ReplicaPlan plan = new ReplicaPlan(racks, found, most);
        plan.empty(leaving);
        plan.repeat(plan::level);
        plan.repeat(plan::lead);
        return List.copyOf(plan.changed.values());
    }

    /**
     * The partitions that get more or fewer replicas. No replica moves at the same time, so the remaining replicas keep their records.
     *
     * @param factors the replication factors by topic; other topics keep their factor
     * @throws ProvisioningException if too few brokers stay for a factor
     */
    static List<Partition> resized(
            Map<Integer, String> racks, Map<String, Factor> factors, List<Partition> found, int most) {
        ReplicaPlan plan = new ReplicaPlan(racks, found, most);
        for (Partition partition : plan.partitions) {
            Factor factor = factors.get(partition.topic());
            if (factor != null && plan.hasRoom(partition)) {
                int target = factor.target(partition.replicas().size());
                while (partition.replicas().size() < target) {
                    plan.add(partition, target);
                }
                // Without a leader, nobody knows which replica has all records.
                while (partition.replicas().size() > target
                        && !partition.inSync().isEmpty()) {
                    plan.drop(partition);
                }
            }
        }
        return List.copyOf(plan.changed.values());
    }

    private void add(Partition partition, int target) {
        int broker = racks.keySet().stream()
                .filter(free -> !partition.replicas().contains(free))
                .min((one, other) -> compare(partition, NOBODY, one, other))
                .orElseThrow(() -> new ProvisioningException(
                        "topic " + partition.topic() + ": needs " + target + " replicas, but only " + racks.size()
                                + " of the brokers can hold them. Add brokers, or lower the replication factor"));
        partition.replicas().add(broker);
        replicas.add(partition.topic(), broker, 1);
        changed.put(partition.toString(), partition);
    }

    /**
     * Drops one replica, never the leader. Prefers a lagging replica, then a replica on a leaving broker, in a shared rack, or on the
     * fullest broker.
     */
    private void drop(Partition partition) {
        Integer broker = partition.replicas().stream()
                .filter(replica -> !replica.equals(partition.inSync().get(0)))
                .max(Comparator.comparing(
                                (Integer replica) -> !partition.inSync().contains(replica))
                        .thenComparing(replica -> !racks.containsKey(replica))
                        .thenComparing(replica -> alike(partition, replica, replica))
                        .thenComparing((one, other) -> replicas.compare(partition.topic(), one, other)))
                .orElseThrow();
        partition.replicas().remove(broker);
        replicas.add(partition.topic(), broker, -1);
        changed.put(partition.toString(), partition);
    }

    private void empty(Set<Integer> leaving) {
        for (Partition partition : partitions) {
            for (int place = 0; place < partition.replicas().size() && hasRoom(partition); place++) {
                int old = partition.replicas().get(place);
                if (leaving.contains(old)) {
                    int best = -1;
                    for (int broker : racks.keySet()) {
                        if (!partition.replicas().contains(broker)
                                && (best < 0 || compare(partition, old, broker, best) < 0)) {
                            best = broker;
                        }
                    }
                    replace(partition, place, best);
                }
            }
        }
    }

    /** Compares two brokers as places for a replica. The result is negative if the first broker is better. */
    private int compare(Partition partition, int old, int one, int other) {
        int byRack = Integer.compare(alike(partition, old, one), alike(partition, old, other));
        return byRack != 0 ? byRack : replicas.compare(partition.topic(), one, other);
    }

    /** Applies a step to all partitions until no partition improves. */
    private void repeat(Step step) {
        boolean better = true;
        while (better) {
            better = false;
            for (Partition partition : partitions) {
                better |= hasRoom(partition) && step.improve(partition);
            }
        }
    }

    private boolean level(Partition partition) {
        int size = partition.replicas().size();
        for (int i = 0; i < size; i++) {
            // Do not always start with the first replica, or new brokers would lead too many partitions.
            int place = (partition.number() + i) % size;
            int old = partition.replicas().get(place);
            for (int broker : racks.keySet()) {
                if (racks.containsKey(old) && !partition.replicas().contains(broker)) {
                    int apart = alike(partition, old, old) - alike(partition, old, broker);
                    if (apart > 0 || (apart == 0 && replicas.isBetter(partition.topic(), old, broker))) {
                        replace(partition, place, broker);
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Balances the preferred leaders by reordering a partition's replicas, which moves no data. */
    private boolean lead(Partition partition) {
        int first = partition.replicas().get(0);
        for (int place = 1; place < partition.replicas().size(); place++) {
            int other = partition.replicas().get(place);
            if (racks.containsKey(first)
                    && racks.containsKey(other)
                    && leaders.isBetter(partition.topic(), first, other)) {
                Collections.swap(partition.replicas(), 0, place);
                leaders.add(partition.topic(), first, -1);
                leaders.add(partition.topic(), other, 1);
                changed.put(partition.toString(), partition);
                return true;
            }
        }
        return false;
    }

    private boolean hasRoom(Partition partition) {
        return changed.size() < most || changed.containsKey(partition.toString());
    }

    /** How many of the other replicas are in the rack of a broker. */
    private int alike(Partition partition, int old, int broker) {
        String rack = racks.getOrDefault(broker, "");
        int alike = 0;
        for (int other : partition.replicas()) {
            if (other != old && !rack.isEmpty() && rack.equals(racks.get(other))) {
                alike++;
            }
        }
        return alike;
    }

    private void replace(Partition partition, int place, int broker) {
        int old = partition.replicas().set(place, broker);
        replicas.add(partition.topic(), old, -1);
        replicas.add(partition.topic(), broker, 1);
        if (place == 0) {
            leaders.add(partition.topic(), old, -1);
            leaders.add(partition.topic(), broker, 1);
        }
        changed.put(partition.toString(), partition);
    }

    private interface Step {
        boolean improve(Partition partition);
    }

    /** Counts replicas or leaders on each broker, per topic and in total. */
    private static final class Load {
        private static final String ALL = "";
        private final Map<String, Map<Integer, Integer>> byTopic = new HashMap<>();

        void add(String topic, int broker, int number) {
            for (String key : new String[] {topic, ALL}) {
                byTopic.computeIfAbsent(key, any -> new HashMap<>()).merge(broker, number, Integer::sum);
            }
        }

        private int more(String topic, int one, int other) {
            Map<Integer, Integer> counts = byTopic.getOrDefault(topic, Map.of());
            return counts.getOrDefault(one, 0) - counts.getOrDefault(other, 0);
        }

        int compare(String topic, int one, int other) {
            int ofTopic = more(topic, one, other);
            return ofTopic != 0 ? ofTopic : more(ALL, one, other);
        }

        /** Whether moving one replica or leader between two brokers evens out the load. The reverse move is then never better. */
        boolean isBetter(String topic, int from, int to) {
            int ofTopic = more(topic, from, to);
            return ofTopic > 1 || (ofTopic == 1 && more(ALL, from, to) > 1);
        }
    }
}
