package io.github.kafkak8s.mutation;

import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Changes that nobody has chosen: of each component of a description, in each sample and base. */
public final class Mutants {
    private static final Claim CLAIM = Storage.claim(Size.gibibytes(3));

    private Mutants() {}

    /** A valid description and the same with one change. */
    public record Pair(KafkaCluster before, KafkaCluster after) {}

    static Map<String, KafkaCluster> bases() {
        Map<String, KafkaCluster> bases = new TreeMap<>(Samples.all());
        bases.putAll(MutationTest.bases());
        return bases;
    }

    /** Each change once, or in all bases of a thorough run, by what it changes. */
    public static Map<String, Pair> pairs() {
        Map<String, Pair> pairs = new TreeMap<>();
        Map<String, Integer> places = new HashMap<>();
        bases().forEach((name, base) -> of(base).forEach((component, mutants) -> {
            for (int i = 0; i < mutants.size(); i++) {
                KafkaCluster mutant = (KafkaCluster) mutants.get(i);
                if (ChartSwitchRules.allProblems(mutant).isEmpty()
                        && Thorough.triesAt(places.merge(component + i, 1, Integer::sum))) {
                    String change = component + " " + i + " of " + name;
                    pairs.put(change, new Pair(base, mutant));
                    pairs.put(change + ", back", new Pair(mutant, base));
                }
            }
        }));
        return pairs;
    }

    /** One component each; those that are one of several types, as another of them. */
    static Map<String, List<Object>> of(KafkaCluster cluster) {
        Map<String, List<Object>> mutants = new LinkedHashMap<>(MutationTest.MUTATIONS.of(cluster));
        List<Object> coordinations = new ArrayList<>();
        for (Coordination other : List.of(
                KRaft.combined(), KRaft.dedicated(3), ZooKeeper.ensemble(3), ZooKeeper.external("other:2181"))) {
            coordinations.add(cluster.coordination(other));
        }
        mutants.put("KafkaCluster.coordination", coordinations);
        List<Object> storages = new ArrayList<>();
        for (Storage other : List.of(
                CLAIM,
                Storage.emptyDir().acceptDataLoss(),
                Storage.jbod(CLAIM, CLAIM),
                Storage.existingClaim("other"),
                Storage.hostPath(Size.gibibytes(3), "/other"))) {
            storages.add(cluster.brokers(cluster.brokers().storage(other)));
        }
        mutants.put("Brokers.storage", storages);
        return mutants;
    }
}
