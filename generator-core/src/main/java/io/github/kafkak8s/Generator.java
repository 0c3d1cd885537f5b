package io.github.kafkak8s;

import io.github.kafkak8s.changes.ClaimTemplates;
import io.github.kafkak8s.changes.RunningVersions;
import io.github.kafkak8s.chart.Chart;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.chart.template.Unexplained;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.InvalidClusterException;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.decorate.DecoratedResources;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.layout.NewClusterFiles;
import io.github.kafkak8s.manifests.Manifests;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.rewrite.RegistryMirror;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;

/** Renders the manifests and the chart of a description as texts. To maintain an output folder, use {@code KafkaProject} instead. */
public final class Generator {
    private Generator() {}

    /**
     * Renders plain Kubernetes manifests, and returns the content of each file by its name. The same description always
     * produces the same bytes, regardless of machine, locale or time zone.
     *
     * @throws InvalidClusterException if the description is invalid; the exception lists all problems
     */
    public static SortedMap<String, String> manifests(KafkaCluster cluster) {
        return manifests(cluster, same -> Decorations.none());
    }

    /**
     * Renders the manifests, and applies decorations to them.
     *
     * @param decorations usually {@code definition::decorations}
     * @throws InvalidClusterException if the description or the decorated objects are invalid; the exception lists all
     *     problems
     */
    public static SortedMap<String, String> manifests(
            KafkaCluster cluster, Function<KafkaCluster, Decorations> decorations) {
        return keepingVersions(cluster, kept -> manifests(kept, decorations, Collections.emptySortedMap()));
    }

    private static SortedMap<String, String> keepingVersions(
            KafkaCluster cluster, Function<KafkaCluster, SortedMap<String, String>> render) {
        SortedMap<String, String> files = render.apply(cluster);
        return new NewClusterFiles(files, running -> {
            KafkaCluster kept = RunningVersions.of(running).keptBy(cluster);
            return kept.equals(cluster) ? files : render.apply(kept);
        });
    }

    /**
     * Renders the decorated manifests, and adds a table of the differences between environments to README.md.
     *
     * @param environments the descriptions of this cluster, by environment; the table needs at least two
     * @throws InvalidClusterException if the description or the decorated objects are invalid; the exception lists all
     *     problems
     */
    public static SortedMap<String, String> manifests(
            KafkaCluster cluster,
            Function<KafkaCluster, Decorations> decorations,
            SortedMap<String, KafkaCluster> environments) {
        refuseProblems(cluster, decorations);
        DecoratedResources resources = new DecoratedResources(decorations);
        KafkaCluster pulled = RegistryMirror.applied(cluster);
        return Manifests.of(
                pulled, resources.of(pulled), resources.summary(pulled), environments, RegistryMirror.sources(cluster));
    }

    /**
     * Renders the manifests for a cluster that may already be running. The cluster keeps its Kafka and ZooKeeper
     * versions, unless the description sets them. Claim templates keep their labels and annotations, because Kubernetes
     * cannot update them.
     *
     * @param running the current manifests, from {@link io.github.kafkak8s.output.OutputFolder#committed}; empty for a
     *     new cluster
     * @throws InvalidClusterException if the description is invalid; the exception lists all problems
     */
    public static SortedMap<String, String> manifests(KafkaCluster cluster, Map<String, String> running) {
        return manifests(cluster, running, same -> Decorations.none());
    }

    /**
     * Renders the manifests for a cluster that may already be running, like {@link #manifests(KafkaCluster, Map)}, and
     * applies decorations to them.
     *
     * @param decorations usually {@code definition::decorations}
     * @throws InvalidClusterException if the description or the decorated objects are invalid; the exception lists all
     *     problems
     */
    public static SortedMap<String, String> manifests(
            KafkaCluster cluster, Map<String, String> running, Function<KafkaCluster, Decorations> decorations) {
        KafkaCluster same = RunningVersions.of(running).keptBy(cluster);
        return ClaimTemplates.kept(running, manifests(same, decorations, Collections.emptySortedMap()));
    }

    /**
     * Renders a Helm chart whose default values produce the same objects as the manifests. Returns the content of each
     * file by its path in the chart's folder, with {@code /} as the separator. The same description always produces the
     * same bytes, regardless of machine, locale or time zone.
     *
     * @throws InvalidClusterException if the description is invalid; the exception lists all problems
     */
    public static SortedMap<String, String> chart(KafkaCluster cluster, ChartInfo info) {
        return chart(cluster, info, same -> Decorations.none());
    }

    /**
     * Renders the Helm chart, and applies decorations to its objects.
     *
     * @param decorations usually {@code definition::decorations}; called for several hundred variants of the
     *     description
     * @throws InvalidClusterException if the description or the decorated objects are invalid; the exception lists all
     *     problems
     */
    public static SortedMap<String, String> chart(
            KafkaCluster cluster, ChartInfo info, Function<KafkaCluster, Decorations> decorations) {
        return keepingVersions(cluster, kept -> discover(kept, info, decorations));
    }

    private static SortedMap<String, String> discover(
            KafkaCluster cluster, ChartInfo info, Function<KafkaCluster, Decorations> decorations) {
        refuseProblems(cluster, decorations);
        DecoratedResources resources = new DecoratedResources(decorations);
        try {
            return Chart.of(RegistryMirror.applied(cluster), info, resources::of);
        } catch (InvalidClusterException withOtherValues) {
            throw new InvalidClusterException(
                    cluster,
                    withOtherValues.problems().stream()
                            .map(problem ->
                                    new Problem(problem.path(), "with other values of the chart: " + problem.message()))
                            .toList());
        } catch (Unexplained e) {
            boolean isDecorated = !resources.summary(cluster).isEmpty();
            throw new InvalidClusterException(
                    cluster,
                    e.problems().stream()
                            .map(place -> withoutTemplate(place, isDecorated))
                            .toList());
        }
    }

    private static Problem withoutTemplate(String place, boolean isDecorated) {
        return isDecorated
                ? new Problem(
                        "decorations",
                        "the chart cannot express this decoration: " + place
                                + ". Make the decoration independent of the chart's values, or generate only the manifests."
                                + " If a chart value controls this field, set the field in the description instead.")
                : new Problem(
                        "chart",
                        "kafka-k8s found no template: " + place
                                + ". Please report this fault with your description. Until then, generate only the manifests.");
    }

    /**
     * Returns all problems of a description, in a stable order. If the description is valid, returns the problems of
     * its decorations.
     */
    public static List<Problem> problems(KafkaCluster cluster, Function<KafkaCluster, Decorations> decorations) {
        List<Problem> problems = ChartSwitchRules.allProblems(cluster);
        return problems.isEmpty() ? new DecoratedResources(decorations).problems(cluster) : problems;
    }

    /** Returns warnings about choices that are valid but probably unintended, in a stable order. */
    public static List<Problem> advice(KafkaCluster cluster) {
        return Check.advice(cluster);
    }

    /**
     * Returns advice for new clusters only, about decisions that are easiest to make before the cluster stores records.
     */
    public static List<Problem> adviceForNew(KafkaCluster cluster) {
        return Check.adviceForNew(cluster);
    }

    private static void refuseProblems(KafkaCluster cluster, Function<KafkaCluster, Decorations> decorations) {
        List<Problem> problems = problems(cluster, decorations);
        if (!problems.isEmpty()) {
            throw new InvalidClusterException(cluster, problems);
        }
    }
}
