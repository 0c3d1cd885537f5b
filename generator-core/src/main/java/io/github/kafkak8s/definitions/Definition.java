package io.github.kafkak8s.definitions;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.RunningVersions;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.decorate.DecoratedResources;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.pages.Totals;
import io.github.kafkak8s.rewrite.RegistryMirror;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A cluster and the class that describes it.
 *
 * @param type the class
 * @param cluster what it returned
 * @param target where the cluster is for
 * @param decorations of the cluster, or of the same with other values of its chart
 * @param running the manifests that the cluster runs from, or its chart if it has no manifests: text by path. Empty for a new cluster
 * @param newerVersions how it gets newer versions than those that it keeps, since they run
 */
public record Definition(
        Class<?> type,
        KafkaCluster cluster,
        Target target,
        Function<KafkaCluster, Decorations> decorations,
        SortedMap<String, String> running,
        List<String> newerVersions) {
    /** The decorations of a class that cannot have any. */
    static final Function<KafkaCluster, Decorations> UNDECORATED = cluster -> Decorations.none();

    private static final int LONGEST = 100;

    /**
     * The same for a cluster that runs from these files: with its versions, where the description names none.
     *
     * @param edited the names of the files that no longer match the inventory
     */
    public Definition keeping(SortedMap<String, String> files, Set<String> edited) {
        RunningVersions versions = RunningVersions.of(files, edited);
        return new Definition(type, versions.keptBy(cluster), target, decorations, files, versions.newer(cluster));
    }

    /** The cluster's folder within the output, e.g. {@code orders}, or {@code production/orders}. */
    public String folder() {
        return target.environment().isEmpty() ? cluster.name() : target.environment() + "/" + cluster.name();
    }

    /** How messages name it, e.g. {@code orders (OrdersKafka)}: on one line, also if nobody could use the name. */
    public String title() {
        String name = folder().replaceAll("\\p{Cntrl}", "?");
        return (name.length() > LONGEST ? name.substring(0, LONGEST) + "…" : name) + " (" + type.getSimpleName() + ")";
    }

    /** Whether a class of this name still describes a cluster. */
    public boolean sees(String className) {
        try {
            return DefinitionCall.isDefinition(Class.forName(className, false, type.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError gone) {
            return false;
        }
    }

    /** Whether code of the user can change the objects. */
    public boolean isDecorated() {
        return !decorations.equals(UNDECORATED);
    }

    /** What the cluster needs, in one sentence. */
    public String overview() {
        KafkaCluster pulled = RegistryMirror.applied(cluster);
        return Totals.sentence(pulled, new DecoratedResources(decorations).of(pulled));
    }

    /** Every problem of the cluster and its decorations. */
    public List<Problem> problems() {
        return Generator.problems(cluster, decorations);
    }

    /** What can be rendered, and is probably not what somebody wants. */
    public List<Problem> advice() {
        return Generator.advice(cluster);
    }

    /** What is easy to decide before the cluster has records. */
    public List<Problem> adviceForNew() {
        return Generator.adviceForNew(cluster);
    }

    /**
     * The manifests and the list of options, text by file name.
     *
     * @param found all definitions, among them those of the same cluster for other environments
     */
    public SortedMap<String, String> manifests(List<Definition> found) {
        SortedMap<String, KafkaCluster> environments = new TreeMap<>();
        found.stream()
                .filter(other -> other.cluster.name().equals(cluster.name()))
                .filter(other -> !other.target.environment().isEmpty())
                .forEach(other -> environments.put(other.target.environment(), other.cluster));
        return Options.addedTo(Generator.manifests(cluster, decorations, environments), cluster);
    }

    /** The chart, text by path. */
    public SortedMap<String, String> chart(ChartInfo info) {
        return new TreeMap<>(Generator.chart(cluster, info, decorations));
    }
}
