package io.github.kafkak8s.takeover;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.description.CustomResources;
import io.github.kafkak8s.takeover.description.RunningBrokers;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KafkaSet;
import io.github.kafkak8s.takeover.input.KafkaSettings;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.input.NodeFiles;
import io.github.kafkak8s.takeover.java.DescriptionSource;
import io.github.kafkak8s.takeover.java.Expression;
import io.github.kafkak8s.takeover.page.Installation;
import io.github.kafkak8s.takeover.page.NewClusterPage;
import io.github.kafkak8s.takeover.page.NodeFilesCommand;
import io.github.kafkak8s.takeover.page.OutcomeTable;
import io.github.kafkak8s.takeover.page.Shell;
import io.github.kafkak8s.takeover.page.TakeoverPage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a running installation, and says it in Java. */
public final class Import {
    private static final String PAGE = "TAKEOVER.md";
    private static final Pattern WORD = Pattern.compile("(?:^|[^A-Za-z0-9]+)([A-Za-z0-9])");

    private Import() {}

    /**
     * What to read, and how to name what comes out.
     *
     * @param objects as {@code kubectl get statefulset,service,configmap,pvc -o yaml} prints them
     * @param nodeFiles {@code meta.properties} of all pods; absent at the first try, whose error has the command for it
     * @param instance which installation, if the input has several
     * @param accepted names of findings that may be left behind
     * @param packageName of the class
     * @param environment of the definition; empty for none
     * @param rendered where {@code generate} writes, as commands name it
     */
    public record Request(
            String objects,
            Optional<String> nodeFiles,
            Optional<String> instance,
            Set<String> accepted,
            String packageName,
            String environment,
            String rendered) {
        /** The folder of a cluster below another one. */
        private String folder(String parent, KafkaCluster cluster) {
            return parent + "/" + (environment.isEmpty() ? "" : environment + "/") + cluster.name();
        }
    }

    /**
     * What came out.
     *
     * @param cluster what the class describes
     * @param className of the class, without its package
     * @param source of the class
     * @param files of the takeover by path within the project: {@code TAKEOVER.md}, and what it refers to
     */
    public record Result(KafkaCluster cluster, String className, String source, SortedMap<String, String> files) {
        /** The page with the steps. */
        public String page() {
            return files.entrySet().stream()
                    .filter(file -> file.getKey().endsWith("/" + PAGE))
                    .findFirst()
                    .orElseThrow()
                    .getValue();
        }
    }

    /**
     * Describes one installation, or says all that stands in the way.
     *
     * @throws ImportException with everything that stands against it
     */
    public static Result of(Request request) {
        KubernetesObjects objects = KubernetesObjects.of(request.objects());
        List<KafkaSet> all = KafkaSet.of(objects);
        if (all.isEmpty()) {
            return ofResource(request, objects);
        }
        List<KafkaSet> sets = chosen(all, request.instance());
        sets.forEach(Import::check);
        List<String> pods = sets.stream().flatMap(set -> set.pods().stream()).toList();
        NodeFiles files = NodeFiles.of(request.nodeFiles().orElse(""));
        List<String> unknown = files.missing(pods);
        if (!unknown.isEmpty()) {
            throw new ImportException((request.nodeFiles().isPresent()
                            ? "The kafka-k8s.meta file does not contain the node IDs and the cluster ID of "
                            : "import needs the node IDs and the cluster ID from the disks of ")
                    + String.join(", ", unknown)
                    + ". Run the following command, then run import again with -Dkafka-k8s.meta=meta.txt:\n\n"
                    + NodeFilesCommand.of(sets));
        }
        Expression<KafkaCluster> description = new RunningBrokers(sets, files).describe(request.accepted());
        KafkaCluster cluster = description.value();
        List<String> differences = Differences.of(cluster, sets, files);
        if (!differences.isEmpty()) {
            throw new ImportException("The description would not match the running cluster, so import wrote nothing."
                    + " Please report this as a bug. These items differ:\n"
                    + String.join("\n", differences));
        }
        Installation installation = new Installation(
                objects,
                sets,
                cluster,
                request.folder(request.rendered(), cluster),
                request.folder("takeover", cluster));
        SortedMap<String, String> pages = new TreeMap<>();
        pages.put(PAGE, TakeoverPage.of(installation) + OutcomeTable.of(objects, installation.own()));
        if (!installation.isRelease()) {
            pages.put(Installation.BEFORE, installation.before(request.objects()));
        }
        return result(
                request,
                description,
                pages,
                "A Kafka cluster that was taken over, with its data, from another installation.");
    }

    /** Refuses pods that no description can take over, whatever their disks say. */
    private static void check(KafkaSet set) {
        if (set.replicas() == 0 || set.object().at("spec", "ordinals", "start").isPresent()) {
            throw new ImportException(set.object() + ": has no pods, or does not number them from 0 (spec.ordinals)."
                    + " If it is scaled to zero, scale it back up and export the objects again.");
        }
        for (String dir : set.logDirs()) {
            if (dir.contains("$")) {
                throw new ImportException(set.object() + ": the log directory " + dir
                        + " has a different name in each pod, which kafka-k8s does not support."
                        + " Use an init container to rename it to the same name in all pods."
                        + " Then set log.dirs to that name, and export the objects again.");
            }
        }
        // Between the two, there are controllers that no description has: new pods would end the migration, or lose it.
        if (set.setting("zookeeper.metadata.migration.enable").orElse("").equals("true")) {
            throw new ImportException(
                    set.object() + ": is migrating from ZooKeeper to KRaft (zookeeper.metadata.migration.enable)."
                            + " Finish the migration and remove this setting from all pods, then export the objects again.");
        }
        if (KafkaSettings.areMissing(set)) {
            throw new ImportException(set.object() + ": its settings are in a ConfigMap that is missing from the input."
                    + " Add the output of this command to the input:\n\nkubectl get configmap -n "
                    + Shell.word(set.namespace()) + " -o yaml");
        }
    }

    private static Result ofResource(Request request, KubernetesObjects objects) {
        CustomResources resources = new CustomResources(objects);
        if (resources.cluster().isEmpty()) {
            throw new ImportException("""
                    The input contains no StatefulSet that runs Kafka. Use the output of this command:

                    kubectl get statefulset,service,configmap,pvc -n NAMESPACE -o yaml

                    If Kafka runs as a Deployment, it cannot be taken over. Describe a new cluster and copy the records to it; see docs/takeover.md.""");
        }
        Expression<KafkaCluster> description = resources.describe(request.accepted());
        KafkaCluster cluster = description.value();
        return result(
                request,
                description,
                new TreeMap<>(Map.of(
                        PAGE,
                        NewClusterPage.of(
                                        cluster, resources.cluster().get(), request.folder(request.rendered(), cluster))
                                + OutcomeTable.of(objects, objects.all()))),
                "A new Kafka cluster, imported from an operator's custom resource.");
    }

    private static Result result(
            Request request, Expression<KafkaCluster> description, SortedMap<String, String> files, String about) {
        KafkaCluster cluster = description.value();
        String name = WORD.matcher(request.environment() + "-" + cluster.name())
                        .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT))
                + "Kafka";
        String source = DescriptionSource.of(description, request.packageName(), name, request.environment(), about);
        SortedMap<String, String> inProject = new TreeMap<>();
        String folder = request.folder("takeover", cluster) + "/";
        files.forEach((file, text) -> inProject.put(folder + file, text));
        // What ran before may have passwords among its variables, and all of it is for once.
        inProject.put(folder + ".gitignore", "*\n");
        return new Result(cluster, name, source, inProject);
    }

    private static List<KafkaSet> chosen(List<KafkaSet> all, Optional<String> instance) {
        Map<String, List<KafkaSet>> byInstance =
                all.stream().collect(Collectors.groupingBy(KafkaSet::instance, TreeMap::new, Collectors.toList()));
        if (instance.isPresent() ? !byInstance.containsKey(instance.get()) : byInstance.size() > 1) {
            throw new ImportException(instance.map(name -> "There is no installation \"" + name + "\". ")
                            .orElse("") + "The input contains these installations: "
                    + String.join(", ", byInstance.keySet()) + ". Choose one with -Dkafka-k8s.instance=NAME");
        }
        return byInstance.get(instance.orElse(byInstance.keySet().iterator().next()));
    }
}
