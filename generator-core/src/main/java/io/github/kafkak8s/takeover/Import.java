package io.github.kafkak8s.takeover;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.collected.RunningPod;
import io.github.kafkak8s.takeover.description.Described;
import io.github.kafkak8s.takeover.description.Obstacles;
import io.github.kafkak8s.takeover.description.RunningBrokers;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.java.DescriptionSource;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.move.CopiedBrokers;
import io.github.kafkak8s.takeover.move.CustomResources;
import io.github.kafkak8s.takeover.page.Installation;
import io.github.kafkak8s.takeover.page.LoginSteps;
import io.github.kafkak8s.takeover.page.NewClusterPage;
import io.github.kafkak8s.takeover.page.OutcomeTable;
import io.github.kafkak8s.takeover.page.SettingsSection;
import io.github.kafkak8s.takeover.page.TakeoverPage;
import io.github.kafkak8s.takeover.page.TopicSteps;
import io.github.kafkak8s.takeover.running.Installations;
import io.github.kafkak8s.takeover.running.Installations.Found;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.JaasEntries;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads a running installation, and says it in Java. */
public final class Import {
    private static final String PAGE = "TAKEOVER.md";
    private static final String FOLDER = "takeover";
    private static final Pattern WORD = Pattern.compile("(?:^|[^A-Za-z0-9]+)([A-Za-z0-9])");

    private final Request request;
    private final KubernetesObjects objects;
    private final Found found;

    private Import(Request request) {
        this.request = request;
        this.objects = KubernetesObjects.of(request.objects(), request.namespace());
        this.found =
                Installations.choose(objects, request.nodeFiles().orElse(""), request.instance(), request.namespace());
    }

    /**
     * What to read, and how to name what comes out.
     *
     * @param objects as {@code collect.sh} or {@code kubectl get … -o yaml} prints them
     * @param nodeFiles {@code meta.properties} of all pods, unless {@code collect.sh} read them. If they are missing, the error has the command
     * @param instance which installation, if the input has several
     * @param accepted names of findings that may be left behind
     * @param packageName of the class
     * @param environment of the definition; empty for none
     * @param rendered where {@code generate} writes, as commands name it
     * @param namespace of the installation, if the input has several or names none
     * @param mirror whether to describe a new cluster that copies the records, even if the old one could be taken over
     * @param kubectlImage with which brokers look up their zone, where Kubernetes does not tell them
     */
    public record Request(
            String objects,
            Optional<String> nodeFiles,
            Optional<String> instance,
            Set<String> accepted,
            String packageName,
            String environment,
            String rendered,
            Optional<String> namespace,
            boolean mirror,
            Optional<String> kubectlImage) {
        /** An import without an image for racks. */
        public Request(
                String objects,
                Optional<String> nodeFiles,
                Optional<String> instance,
                Set<String> accepted,
                String packageName,
                String environment,
                String rendered,
                Optional<String> namespace,
                boolean mirror) {
            this(
                    objects,
                    nodeFiles,
                    instance,
                    accepted,
                    packageName,
                    environment,
                    rendered,
                    namespace,
                    mirror,
                    Optional.empty());
        }

        /** A takeover in the input's own namespace. */
        public Request(
                String objects,
                Optional<String> nodeFiles,
                Optional<String> instance,
                Set<String> accepted,
                String packageName,
                String environment,
                String rendered) {
            this(objects, nodeFiles, instance, accepted, packageName, environment, rendered, Optional.empty(), false);
        }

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
     * @param warnings what the import had to assume
     * @param topics those that {@code collect.sh} found
     */
    public record Result(
            KafkaCluster cluster,
            String className,
            String source,
            SortedMap<String, String> files,
            List<String> warnings,
            Optional<TopicImport> topics) {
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
        return new Import(request).describe();
    }

    private Result describe() {
        if (found instanceof Resource resource) {
            List<Field> own =
                    resource.objects().all().stream().filter(resource::has).toList();
            return newCluster(
                    new CustomResources(resource).describe(request.accepted()), new JaasEntries(found.name()), own);
        }
        Workloads running = (Workloads) found;
        boolean mirror = request.mirror() || Obstacles.isMoveAccepted(running, request.accepted());
        Preconditions.check(running, mirror);
        if (mirror) {
            JaasEntries entries = new JaasEntries(found.name() + "-new");
            return newCluster(
                    new CopiedBrokers(running, entries, request.kubectlImage()).describe(request.accepted()),
                    entries,
                    Installation.own(running.sets()));
        }
        Preconditions.checkIds(running, request.nodeFiles().isPresent(), warnings());
        return takeover(running);
    }

    private Result takeover(Workloads running) {
        JaasEntries entries = new JaasEntries(found.name());
        Described described = new RunningBrokers(running, entries, request.kubectlImage()).describe(request.accepted());
        KafkaCluster cluster = described.cluster().value();
        List<String> differences = Differences.of(cluster, running.sets());
        if (!differences.isEmpty()) {
            throw new ImportException("The description would not match the running cluster, so import wrote nothing."
                    + " Please report this as a bug. These items differ:\n"
                    + String.join("\n", differences));
        }
        String folder = request.folder(FOLDER, cluster);
        Installation installation = new Installation(
                running.objects(), running.sets(), cluster, request.folder(request.rendered(), cluster), folder);
        LoginSteps logins = new LoginSteps(cluster, entries, folder);
        SortedMap<String, String> pages = new TreeMap<>(logins.files());
        pages.put(
                PAGE,
                TakeoverPage.of(installation, described, logins, topicSteps(cluster))
                        + SettingsSection.ofTakeover(running.sets(), described.changes())
                        + OutcomeTable.of(running.objects(), Installation.own(running.sets())));
        if (!installation.isRelease() && !installation.isCollected()) {
            pages.put(installation.beforeFile(), installation.before());
        }
        return result(
                described.cluster(),
                pages,
                "A Kafka cluster that was taken over, with its data, from another installation.");
    }

    /** @param own the objects of the old cluster */
    private Result newCluster(Described described, JaasEntries entries, List<Field> own) {
        KafkaCluster cluster = described.cluster().value();
        LoginSteps logins = new LoginSteps(cluster, entries, request.folder(FOLDER, cluster));
        SortedMap<String, String> pages = new TreeMap<>(logins.files());
        pages.put(
                PAGE,
                NewClusterPage.of(
                                described,
                                found,
                                request.folder(request.rendered(), cluster),
                                logins,
                                topicSteps(cluster))
                        + SettingsSection.ofMove(found, described.changes())
                        + OutcomeTable.of(found.objects(), own));
        return result(
                described.cluster(), pages, "A new Kafka cluster that copies the records of another installation.");
    }

    private TopicSteps topicSteps(KafkaCluster cluster) {
        return new TopicSteps(
                cluster,
                request.packageName(),
                request.environment(),
                topics(cluster).map(TopicImport::className));
    }

    private Optional<TopicImport> topics(KafkaCluster cluster) {
        return found.running().stream()
                .flatMap(pod -> pod.topics().stream())
                .findFirst()
                .flatMap(text -> TopicImport.ifAny(text, cluster.name(), request.packageName(), request.environment()));
    }

    private List<String> warnings() {
        return request.namespace().isPresent()
                        || found.object().at("metadata", "namespace").isPresent()
                ? found.running().stream().flatMap(RunningPod::unread).toList()
                : List.of(found.object()
                        + " names no namespace, as in the output of helm get manifest, so import assumes \""
                        + objects.namespace()
                        + "\". If that is wrong, run import again with -Dkafka-k8s.namespace=NAMESPACE.");
    }

    private Result result(JavaExpression<KafkaCluster> description, SortedMap<String, String> files, String about) {
        KafkaCluster cluster = description.value();
        String name = className(request.environment(), cluster.name(), "Kafka");
        String source = DescriptionSource.of(description, request.packageName(), name, request.environment(), about);
        SortedMap<String, String> inProject = new TreeMap<>();
        String folder = request.folder(FOLDER, cluster) + "/";
        files.forEach((file, text) -> inProject.put(folder + file, text));
        // What ran before may have passwords among its variables, and all of it is for once.
        inProject.put(folder + ".gitignore", "*\n");
        return new Result(cluster, name, source, inProject, warnings(), topics(cluster));
    }

    static String className(String environment, String cluster, String suffix) {
        boolean isWord = environment.isEmpty() || Character.isLetter(environment.charAt(0));
        String name = WORD.matcher(isWord ? environment + "-" + cluster : cluster + "-" + environment)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
        return name.endsWith(suffix) ? name : name + suffix;
    }
}
