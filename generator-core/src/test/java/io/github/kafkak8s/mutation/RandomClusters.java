package io.github.kafkak8s.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

/** Changes of a description that together may reach every other: whatever one of the bases says in a place, another may say there. */
public final class RandomClusters {
    private static final Map<String, KafkaCluster> BASES = MutationTest.bases();
    private static final Map<String, List<Object>> VALUES = values();

    /** What to do comes last: a sentence, or a command. */
    private static final Pattern FIX = Pattern.compile(".*([.]|: kubectl .*)");

    private static int refused;

    private RandomClusters() {}

    /**
     * A component that gets another value.
     *
     * @param place which one, by any number
     * @param value which of the values that the bases and their mutants have there, by any number
     */
    record Change(int place, int value) {
        /** The same description if it cannot have the value. */
        KafkaCluster of(KafkaCluster cluster) {
            List<Place> places = Place.in(cluster);
            Place changed = places.get(place % places.size());
            List<Object> values = VALUES.getOrDefault(changed.name(), List.of(changed.value()));
            try {
                return (KafkaCluster) changed.with().apply(values.get(value % values.size()));
            } catch (IllegalArgumentException impossible) {
                return cluster;
            }
        }
    }

    /** Valid descriptions. Others on the way, with one mistake or many, are refused with a clean list of problems. */
    public static Arbitrary<KafkaCluster> valid() {
        // Small numbers, which come more often than others by default, are the same few places.
        Arbitrary<Integer> any = Arbitraries.integers()
                .between(0, 1_000_000)
                .withDistribution(RandomDistribution.uniform())
                .withoutEdgeCases();
        Arbitrary<List<Change>> changes = Combinators.combine(any, any)
                .as(Change::new)
                .list()
                .ofMinSize(10)
                .ofMaxSize(60)
                .withSizeDistribution(RandomDistribution.uniform());
        return Combinators.combine(Arbitraries.of(BASES.values()), changes).as((base, all) -> {
            KafkaCluster cluster = base;
            KafkaCluster unchecked = base;
            for (Change change : all) {
                KafkaCluster other = change.of(cluster);
                cluster = isValid(other) ? other : cluster;
                unchecked = change.of(unchecked);
            }
            return isValid(unchecked) ? unchecked : cluster;
        });
    }

    /** How many descriptions were refused so far. */
    public static int refused() {
        return refused;
    }

    private static boolean isValid(KafkaCluster cluster) {
        List<Problem> problems = ChartSwitchRules.allProblems(cluster);
        assertThat(problems).doesNotHaveDuplicates().allSatisfy(problem -> {
            assertThat(problem.path()).matches(HostileTextTest::isPath);
            assertThat(problem.message()).matches(FIX);
        });
        refused += problems.isEmpty() ? 0 : 1;
        return problems.isEmpty();
    }

    /** What all bases and their mutants have in each component. */
    private static Map<String, List<Object>> values() {
        Map<String, List<Object>> values = new TreeMap<>();
        for (KafkaCluster base : BASES.values()) {
            for (Place place : Place.in(base)) {
                List<Object> known = values.computeIfAbsent(place.name(), name -> new ArrayList<>());
                List<Object> others =
                        new ArrayList<>(MutationTest.MUTATIONS.alternatives(place.name(), place.type(), place.value()));
                others.add(place.value());
                others.stream().filter(value -> !known.contains(value)).forEach(known::add);
            }
        }
        return values;
    }
}
