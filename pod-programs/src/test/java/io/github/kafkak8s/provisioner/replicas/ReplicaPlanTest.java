package io.github.kafkak8s.provisioner.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.provisioner.ProvisioningException;
import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Replicas end up where they should be, whatever the initial state of the cluster. */
class ReplicaPlanTest {
    private static final int ALL = Integer.MAX_VALUE;

    private static Map<Integer, String> brokers(int count, int racks) {
        Map<Integer, String> brokers = new TreeMap<>();
        IntStream.range(0, count).forEach(id -> brokers.put(id, racks == 0 ? "" : "rack-" + id % racks));
        return brokers;
    }

    /** All partitions after a plan, by name. */
    private static List<Partition> after(List<Partition> before, List<Partition> plan) {
        Map<String, Partition> all = new TreeMap<>();
        before.forEach(partition -> all.put(partition.toString(), partition));
        plan.forEach(partition -> all.put(partition.toString(), partition));
        return List.copyOf(all.values());
    }

    private static Map<Integer, Long> replicas(List<Partition> partitions) {
        return partitions.stream()
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.groupingBy(broker -> broker, TreeMap::new, Collectors.counting()));
    }

    private static Map<Integer, Long> leaders(List<Partition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        partition -> partition.replicas().get(0), TreeMap::new, Collectors.counting()));
    }

    private static int racks(Partition partition, Map<Integer, String> brokers) {
        return partition.replicas().stream()
                .map(brokers::get)
                .collect(Collectors.toSet())
                .size();
    }

    @Test
    void onlyReplicasOfTheLeavingBrokerMoveOffAnEvenCluster() {
        List<Partition> before = IntStream.range(0, 12)
                .mapToObj(number ->
                        new Partition("orders", number, List.of(number % 4, (number + 1) % 4, (number + 2) % 4)))
                .toList();

        List<Partition> plan = ReplicaPlan.of(brokers(3, 0), Set.of(3), before, ALL);

        assertThat(after(before, plan))
                .allMatch(partition -> Set.copyOf(partition.replicas()).equals(Set.of(0, 1, 2)));
        assertThat(leaders(after(before, plan))).containsOnly(Map.entry(0, 4L), Map.entry(1, 4L), Map.entry(2, 4L));
    }

    @Test
    void aNewBrokerGetsItsShareOfEachTopic() {
        List<Partition> before = new ArrayList<>();
        for (String topic : List.of("clicks", "orders")) {
            IntStream.range(0, 8).forEach(number -> before.add(new Partition(topic, number, List.of(0, 1, 2))));
        }

        List<Partition> after = after(before, ReplicaPlan.of(brokers(4, 0), Set.of(), before, ALL));

        for (String topic : List.of("clicks", "orders")) {
            List<Partition> own = after.stream()
                    .filter(partition -> partition.topic().equals(topic))
                    .toList();
            assertThat(replicas(own).values()).as(topic).containsOnly(6L);
            assertThat(leaders(own).values()).as(topic).containsOnly(2L);
        }
    }

    @Test
    void tooFewBrokersAreAProblemBeforeAnythingMoves() {
        List<Partition> partitions = List.of(new Partition("orders", 0, List.of(0, 1, 2)));

        assertThatThrownBy(() -> ReplicaPlan.of(brokers(2, 0), Set.of(2), partitions, ALL))
                .isInstanceOf(ProvisioningException.class)
                .hasMessage(
                        "partition orders-0 has 3 replicas, and 2 brokers stay: keep more brokers, or describe the topic with a lower replicationFactor. For Kafka's internal topics, use kafka-reassign-partitions.sh");
    }

    /** Plans of a few partitions at a time terminate, and leave the cluster even. The clusters are random, with a fixed seed. */
    @Test
    void anyClusterBecomesEvenInSmallSteps() {
        Random random = new Random(19);
        for (int round = 0; round < 200; round++) {
            int count = 2 + random.nextInt(9);
            int copies = 1 + random.nextInt(Math.min(3, count - 1));
            int racks = random.nextInt(4);
            Map<Integer, String> staying = brokers(count, racks);
            Set<Integer> leaving = new HashSet<>();
            for (int broker = count - 1; broker >= copies && random.nextBoolean(); broker--) {
                staying.remove(broker);
                leaving.add(broker);
            }
            List<Partition> partitions = new ArrayList<>();
            for (int topic = 0; topic < 1 + random.nextInt(6); topic++) {
                for (int number = 0; number < 1 + random.nextInt(12); number++) {
                    List<Integer> all =
                            new ArrayList<>(IntStream.range(0, count).boxed().toList());
                    java.util.Collections.shuffle(all, random);
                    partitions.add(new Partition("topic-" + topic, number, List.copyOf(all.subList(0, copies))));
                }
            }

            List<Partition> now = partitions;
            int steps = 0;
            for (List<Partition> plan = ReplicaPlan.of(staying, leaving, now, 3);
                    !plan.isEmpty();
                    plan = ReplicaPlan.of(staying, leaving, now, 3)) {
                assertThat(plan).hasSizeLessThanOrEqualTo(3);
                now = after(now, plan);
                assertThat(steps++).as("round " + round).isLessThan(1000);
            }

            Map<Integer, Long> load = new HashMap<>(replicas(now));
            assertThat(staying.keySet()).as("round " + round).containsAll(load.keySet());
            staying.keySet().forEach(broker -> load.putIfAbsent(broker, 0L));
            assertThat(now)
                    .allMatch(partition -> Set.copyOf(partition.replicas()).size() == copies);
            int most = Math.min(copies, Set.copyOf(staying.values()).size());
            assertThat(now).as("round " + round).allMatch(partition -> racks == 0 || racks(partition, staying) == most);
            if (racks == 0) {
                long highest = load.values().stream().max(Long::compare).orElseThrow();
                long least = load.values().stream().min(Long::compare).orElseThrow();
                assertThat(highest - least).as("round %s: %s", round, load).isLessThanOrEqualTo(2);
            }
        }
    }
}
