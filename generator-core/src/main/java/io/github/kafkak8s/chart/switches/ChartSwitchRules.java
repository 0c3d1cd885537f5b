package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.LinkedHashSet;
import java.util.List;

/** Checks that the description can offer each of its switches. */
public final class ChartSwitchRules {
    private ChartSwitchRules() {}

    /** The problems that {@link Check} finds in a description, followed by the problems of its switches. */
    public static List<Problem> allProblems(KafkaCluster cluster) {
        return Check.problems(cluster, ChartSwitchRules::check);
    }

    private static void check(Layout layout, Problems problems) {
        // In an invalid description, a trial would blame each problem on each switch.
        boolean isValid = problems.found().isEmpty();
        for (ChartSwitch name : new LinkedHashSet<>(layout.cluster().chartSwitches())) {
            Switch one = Switches.of(name, layout.cluster());
            Problems here = problems.at("chartSwitches[" + name + "]");
            List<String> obstacles = one.obstacles().stream()
                    .filter(obstacle -> obstacle.isIn().test(layout))
                    .map(Obstacle::words)
                    .toList();
            if (!obstacles.isEmpty()) {
                here.add("cannot be offered, because the description has " + String.join(", and ", obstacles)
                        + ". Remove the switch, or change the description.");
            } else if (isValid) {
                // The chart itself checks the length of the names that a switch adds.
                Check.problems(one.example(layout.cluster()
                                .chartSwitches(new ChartSwitch[0])
                                .name("a")))
                        .forEach(problem ->
                                here.add("cannot be offered, because it would cause this problem: " + problem));
            }
        }
    }
}
