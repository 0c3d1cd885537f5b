package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Rules over the objects that decorations left behind. What the description itself renders to is not their fault. */
final class DecoratedRules {
    private DecoratedRules() {}

    /** What the decorations broke, by object. */
    static List<Problem> pods(DecorationRun run) {
        List<Problem> problems = new ArrayList<>();
        run.lastChanges().forEach((title, step) -> {
            HasMetadata object = run.decorated().get(title);
            if (object != null) {
                List<String> broken = broken(run, object);
                HasMetadata before = run.generated().get(title);
                if (before != null && !broken.isEmpty()) {
                    broken.removeAll(broken(run, before));
                }
                broken.forEach(message -> problems.add(new Problem(DecorationRun.path(step, title), message)));
            }
        });
        return problems;
    }

    private static List<String> broken(DecorationRun run, HasMetadata object) {
        Part tree = new Part(Yaml.tree(object));
        Problems metadata = new Problems();
        for (String path : List.of("metadata", "spec.template.metadata")) {
            Part own = tree.at(path.split("\\."));
            LabelRules.labels(metadata.at(path + ".labels"), own.at("labels").texts());
            LabelRules.annotations(
                    metadata.at(path + ".annotations"), own.at("annotations").texts());
        }
        List<String> broken = new ArrayList<>();
        metadata.found().forEach(problem -> broken.add(problem.toString()));
        PodTree.of(tree).ifPresent(pod -> {
            broken.addAll(ValidPods.broken(pod));
            if (!run.decorations().unrestrictedAccepted()) {
                broken.addAll(new RestrictedPods(pod, run.kubernetes()).broken());
            }
        });
        return broken;
    }

    /** Decorations that change nothing, which may be for a misspelled name. */
    static List<Problem> idle(DecorationRun run) {
        List<Problem> problems = new ArrayList<>();
        for (int step = 0; step < run.decorations().steps().size(); step++) {
            String path = "decorations[" + step + "]";
            boolean reported =
                    run.problems().stream().anyMatch(problem -> problem.path().startsWith(path));
            if (!reported && !run.hasEffect(step)) {
                problems.add(new Problem(path, idle(run, step)));
            }
        }
        return problems;
    }

    private static String idle(DecorationRun run, int step) {
        if (run.decorations().steps().get(step) instanceof ObjectDecoration<?> change) {
            Collection<HasMetadata> before = run.states().get(step).values();
            if (before.stream().noneMatch(change::concerns)) {
                String others = before.stream()
                        .filter(change.type()::isInstance)
                        .map(DecorationRun::title)
                        .collect(Collectors.joining(", "));
                return "finds no " + change.type().getSimpleName()
                        + change.name().map(name -> " named \"" + name + "\"").orElse("")
                        + (others.isEmpty() ? ". Remove the decoration." : ". Choose from " + others + ".");
            }
        }
        return "has no effect on any object. The fields already have these values, or belong to volumeClaimTemplates,"
                + " which decorations cannot change. Remove the decoration.";
    }
}
