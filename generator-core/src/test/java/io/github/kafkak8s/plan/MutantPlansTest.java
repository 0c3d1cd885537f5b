package io.github.kafkak8s.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.mutation.Mutants;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.options.Units;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Whichever number or text of a description changes, the plan shows both values. */
class MutantPlansTest {
    @Test
    void eachChangedValueIsShown() {
        List<String> hidden = new ArrayList<>();
        int shown = 0;
        List<Map.Entry<String, Mutants.Pair>> forward = Mutants.pairs().entrySet().stream()
                .filter(mutant -> !mutant.getKey().endsWith(", back"))
                .toList();
        Map<KafkaCluster, SortedMap<String, String>> bases = new HashMap<>();

        for (Map.Entry<String, Mutants.Pair> mutant : Thorough.some(forward)) {
            KafkaCluster before = mutant.getValue().before();
            KafkaCluster after = mutant.getValue().after();
            List<List<String>> values = new ArrayList<>();
            differences("", before, after, values);
            if (values.isEmpty()) {
                continue;
            }
            Map<String, String> old = bases.computeIfAbsent(before, Planned::files);
            // The refusals name values, too, so they are left out.
            Plan plan = Plan.of("a", Delivery.ofManifests("deploy"), old, Planned.files(after), Changes.none());
            String lines = PlanText.of(plan)
                    .lines()
                    .filter(line -> line.matches("  [~+-] .*"))
                    .collect(Collectors.joining("\n"));
            for (List<String> pair : values) {
                shown++;
                if (!pair.stream()
                        .allMatch(value ->
                                value.lines().findFirst().map(lines::contains).orElse(true))) {
                    hidden.add(mutant.getKey() + ": " + pair + " in\n" + lines);
                }
            }
        }

        System.out.println("plans of mutants: " + shown + " changed numbers and texts");
        assertThat(hidden).isEmpty();
        assertThat(shown).isGreaterThan(Thorough.rounds(10, 300));
    }

    /** Collects the old and the new value of each number and text that both descriptions have. It does not use {@link Options}. */
    private static void differences(String key, Object was, Object is, List<List<String>> values) {
        if (was.equals(is) || was instanceof Boolean) {
            return;
        }
        if (was instanceof Optional<?> old && is instanceof Optional<?> now) {
            old.ifPresent(one -> now.ifPresent(other -> differences(key, one, other, values)));
        } else if (was instanceof Map<?, ?> old && is instanceof Map<?, ?> now) {
            old.keySet().stream()
                    .filter(now::containsKey)
                    .forEach(name -> differences(name.toString(), old.get(name), now.get(name), values));
        } else if (was instanceof Collection<?> old && is instanceof Collection<?> now) {
            for (int i = 0; old.size() == now.size() && i < old.size(); i++) {
                differences(key, List.copyOf(old).get(i), List.copyOf(now).get(i), values);
            }
        } else if (was instanceof Duration old && is instanceof Duration now) {
            values.add(List.of(Units.of(".ms", "" + old.toMillis()), Units.of(".ms", "" + now.toMillis())));
        } else if (was instanceof Size
                || was instanceof Cpu
                || was instanceof KafkaVersion
                || !(was instanceof Record)) {
            values.add(List.of(Units.of(key, was.toString()), Units.of(key, is.toString())));
        } else if (was instanceof Record old && is instanceof Record now && was.getClass() == is.getClass()) {
            Map<String, Object> parts = Copy.components(now);
            Copy.components(old).forEach((name, part) -> differences("", part, parts.get(name), values));
        }
    }
}
