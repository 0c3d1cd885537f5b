package io.github.kafkak8s.decorate;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.InvalidClusterException;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.resources.ResourceSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The objects of a cluster after its decorations. */
public final class DecoratedResources {
    private final Function<KafkaCluster, Decorations> decorations;

    /** @param decorations those of a description, which may be the same with other values of the chart */
    public DecoratedResources(Function<KafkaCluster, Decorations> decorations) {
        this.decorations = decorations;
    }

    /**
     * The objects of a valid description.
     *
     * @throws InvalidClusterException if a decoration fails or changes what must stay
     */
    public ResourceSet of(KafkaCluster cluster) {
        Decorations own = decorations(cluster);
        if (own.steps().isEmpty()) {
            return ClusterResources.of(cluster);
        }
        DecorationRun run = new DecorationRun(cluster, own);
        if (!run.problems().isEmpty()) {
            throw new InvalidClusterException(cluster, run.problems());
        }
        return run.resources();
    }

    /** Sentences for reviewers that list the changed and added objects; empty without decorations. */
    public List<String> summary(KafkaCluster cluster) {
        Decorations own = decorations(cluster);
        if (own.steps().isEmpty()) {
            return List.of();
        }
        DecorationRun run = new DecorationRun(cluster, own);
        Map<Boolean, String> titles = run.lastChanges().keySet().stream()
                .filter(run.decorated()::containsKey)
                .collect(Collectors.partitioningBy(
                        run.generated()::containsKey,
                        Collectors.mapping(title -> "`" + title + "`", Collectors.joining(", "))));
        List<String> summary = new ArrayList<>();
        if (!titles.get(true).isEmpty()) {
            summary.add("Decorations changed: " + titles.get(true) + ".");
        }
        if (!titles.get(false).isEmpty()) {
            summary.add("Decorations added: " + titles.get(false) + ".");
        }
        run.lowerSecurity()
                .ifPresent(level -> summary.add("The Namespace enforces Pod Security `" + level
                        + "`, because decorated pods need more than `restricted` allows."));
        return summary;
    }

    /** Every problem of the decorations of a valid description, always in the same order. */
    public List<Problem> problems(KafkaCluster cluster) {
        try {
            Decorations own = decorations(cluster);
            return own.steps().isEmpty() ? List.of() : problems(cluster, new DecorationRun(cluster, own));
        } catch (InvalidClusterException e) {
            return e.problems();
        }
    }

    private List<Problem> problems(KafkaCluster cluster, DecorationRun run) {
        List<Problem> problems = new ArrayList<>(run.problems());
        problems.addAll(DecoratedRules.idle(run));
        problems.addAll(DecoratedRules.pods(run));
        problems.addAll(ReleaseRules.repeatable(run, new DecorationRun(cluster, decorations(cluster))));
        KafkaCluster release = release(cluster);
        if (problems.isEmpty() && Check.problems(release).isEmpty()) {
            DecorationRun other = new DecorationRun(release, decorations(release));
            problems.addAll(ReleaseRules.follows(run, other, cluster.namespace().name()));
        }
        return problems;
    }

    /** The same cluster under another name, in another namespace. */
    private static KafkaCluster release(KafkaCluster cluster) {
        String name = cluster.name().equals("r") ? "q" : "r";
        String namespace = cluster.namespace().name().equals("other") ? "another" : "other";
        Namespace own = cluster.namespace();
        return cluster.name(name).namespace(new Namespace(namespace, own.created(), own.labels(), own.annotations()));
    }

    private Decorations decorations(KafkaCluster cluster) {
        Decorations own;
        try {
            own = decorations.apply(cluster);
        } catch (Throwable e) {
            // User code: an Error of its own, or a checked exception that another language does not declare.
            throw new InvalidClusterException(cluster, List.of(new Problem("decorations", Failures.describe(e))));
        }
        if (own == null) {
            throw new InvalidClusterException(
                    cluster,
                    List.of(new Problem(
                            "decorations", "returned null. If you need no decorations, return Decorations.none().")));
        }
        return own;
    }
}
