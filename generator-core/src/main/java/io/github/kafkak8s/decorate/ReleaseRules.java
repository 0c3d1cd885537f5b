package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Decorations give the same each time, and the same to a release of another name in another namespace. */
final class ReleaseRules {
    private static final String FIX = " Take names and the namespace from the parameter of decorations(cluster).";

    private ReleaseRules() {}

    /** The first decoration that gives another result the second time. */
    static List<Problem> repeatable(DecorationRun first, DecorationRun second) {
        int steps = first.decorations().steps().size();
        int again = second.decorations().steps().size();
        if (steps != again) {
            return List.of(new Problem(
                    "decorations",
                    "the number of decorations is " + steps + " on the first call and " + again
                            + " on the second. Make them depend only on the description."));
        }
        for (int step = 0; step < steps; step++) {
            Set<String> differences = trees(first, step).differences(trees(second, step));
            if (!differences.isEmpty()) {
                return List.of(new Problem(
                        DecorationRun.path(step, differences.iterator().next()),
                        "gives a different result on the second call, so the generated files would change with every build. Do not"
                                + " use the time, random values or state from earlier calls."));
            }
        }
        return List.of();
    }

    /** The objects after a decoration. */
    private static Part trees(DecorationRun run, int step) {
        Map<String, Object> trees = new TreeMap<>();
        run.states().get(step + 1).forEach((title, object) -> trees.put(title, Yaml.tree(object)));
        return new Part(trees);
    }

    /**
     * What holds for the description alone, and not for a release of its chart.
     *
     * @param own of the description, without problems
     * @param release of the same under another name, in another namespace
     */
    static List<Problem> follows(DecorationRun own, DecorationRun release, String namespace) {
        List<Problem> problems = new ArrayList<>();
        for (Problem problem : release.problems()) {
            String end = problem.message().endsWith(".") ? "" : ".";
            problems.add(new Problem(
                    problem.path(), "in a Helm release with a different name, " + problem.message() + end + FIX));
        }
        for (Problem problem : DecoratedRules.idle(release)) {
            problems.add(new Problem(
                    problem.path(), "has no effect on a Helm release with a different name and namespace." + FIX));
        }
        own.decorated().forEach((title, object) -> {
            HasMetadata same = release.decorated().get(title);
            if (same != null
                    && namespace.equals(object.getMetadata().getNamespace())
                    && namespace.equals(same.getMetadata().getNamespace())) {
                problems.add(new Problem(
                        DecorationRun.path(own.lastChanges().getOrDefault(title, 0), title),
                        "stays in the namespace " + namespace + " when the chart is installed in a different namespace."
                                + FIX));
            }
        });
        return problems;
    }
}
