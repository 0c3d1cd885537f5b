package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.running.MigrationStage;
import io.github.kafkak8s.changes.running.RenderedObjects;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.yaml.Part;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What happens when a new rendering is applied where another one runs.
 *
 * @param cluster its title for people
 * @param delivery how the new rendering gets there
 * @param options of the description that differ
 * @param objects that differ, the most harmless last
 * @param jobs that run, with their full names
 * @param isNew whether nothing runs yet
 * @param changes what that means for Kafka and its records
 * @param hasCaveats whether more can change than the objects show. The notes in {@code changes} name the files
 */
public record Plan(
        String cluster,
        Delivery delivery,
        List<OptionChange> options,
        List<ObjectChange> objects,
        List<Part> jobs,
        boolean isNew,
        Changes changes,
        boolean hasCaveats) {
    /** Names of Jobs end in a digest, so that each runs again. It is another one in a chart. */
    private static final Pattern DIGEST = Pattern.compile(Names.END_OF_JOB + "\\b");

    /** Half a minute to stop and start, and as much again until the replicas are in sync: three small brokers took 96 s. */
    private static final int SECONDS_OF_A_RESTART = 45;

    /**
     * Compares two renderings.
     *
     * @param changes what {@link Changes#between} says of them, with what somebody has accepted
     */
    public static Plan of(
            String cluster, Delivery delivery, Map<String, String> before, Map<String, String> after, Changes changes) {
        Map<String, String> readable = Changes.readable(before, after);
        RunningCluster old = RunningCluster.of(objects(readable));
        RunningCluster now = RunningCluster.of(objects(after));
        List<ObjectChange> objects = ObjectChanges.between(old.objects(), now.objects()).stream()
                // A release is in a namespace that is there.
                .filter(object ->
                        !delivery.isRelease() || !object.object().kind().equals("Namespace"))
                .sorted(Comparator.comparing(ObjectChange::effect).reversed())
                .toList();
        return new Plan(
                cluster,
                delivery.isRelease() ? delivery.accepting(tokens(old, now, changes)) : delivery,
                OptionChanges.between(readable, old, after, now),
                objects,
                jobs(readable, after),
                before.isEmpty(),
                changes.with(AddedPrerequisites.added(before, after)),
                false);
    }

    /** The chart knows no environment, and asks for each phase of a migration: it cannot tell whether the first steps were taken. */
    private static List<String> tokens(RunningCluster old, RunningCluster now, Changes changes) {
        Optional<MigrationStage> next = MigrationStage.of(now);
        boolean migrates = next.isPresent()
                && MigrationStage.of(old).filter(stage -> stage != next.get()).isPresent();
        return Stream.concat(
                        changes.accepted().stream()
                                .map(refusal -> refusal.in("").token()),
                        migrates ? Stream.of("coordination:" + old.name()) : Stream.empty())
                .distinct()
                .toList();
    }

    /** Of a cluster that nothing runs of yet. */
    public static Plan ofNew(String cluster, Delivery delivery, Map<String, String> after) {
        return of(
                cluster,
                delivery,
                Map.of(),
                after,
                Changes.note(
                        Effect.DYNAMIC,
                        "No earlier manifests were found, so this plan is for a new cluster. If the"
                                + " cluster already runs, pass its manifests with -Dkafka-k8s.before."));
    }

    /** Of a cluster whose description and manifests are gone. */
    public static Plan ofRemoved(String cluster, Map<String, String> before) {
        return of(
                cluster,
                Delivery.NONE,
                before,
                Map.of(),
                Changes.note(
                        Effect.ONE_WAY,
                        "The manifests were removed, so GitOps tools that prune delete the whole"
                                + " cluster. By default, its PersistentVolumeClaims and its Namespace remain."));
    }

    /** Of a folder that is gone, while its cluster continues in another folder. */
    public static Plan ofMoved(String cluster) {
        return new Plan(
                cluster,
                Delivery.NONE,
                List.of(),
                List.of(),
                List.of(),
                false,
                Changes.note(
                        Effect.NONE,
                        "Change the path in your GitOps tool in the same commit. If the tool finds its folders by a"
                                + " pattern, as an ApplicationSet does, turn off deletion first. Otherwise, the tool"
                                + " may delete the cluster together with the old folder."),
                false);
    }

    /** Of a cluster that runs from a chart without manifests. Its objects are unknown, so only caveats can report a change. */
    public static Plan ofChart(String cluster, Delivery delivery) {
        return new Plan(cluster, delivery, List.of(), List.of(), List.of(), false, Changes.none(), false);
    }

    /** The same plan with notes about changes that the objects do not show. */
    public Plan withCaveats(List<Finding> caveats) {
        return caveats.isEmpty()
                ? this
                : new Plan(cluster, delivery, options, objects, jobs, isNew, changes.with(caveats), true);
    }

    private static RenderedObjects objects(Map<String, String> files) {
        Map<String, String> stable = new TreeMap<>(files);
        stable.replaceAll((file, text) -> DIGEST.matcher(text).replaceAll("$1"));
        return RenderedObjects.of(stable);
    }

    /** The generator's Jobs that the old rendering lacks. A Job's name contains a digest of its work. */
    private static List<Part> jobs(Map<String, String> before, Map<String, String> after) {
        RenderedObjects old = jobsIn(before);
        return jobsIn(after)
                .ofKind("Job")
                .filter(job -> Labels.isOfJobs(
                        job.at("metadata", "labels", Labels.COMPONENT).text()))
                .filter(job -> old.same(job).isEmpty())
                .toList();
    }

    private static RenderedObjects jobsIn(Map<String, String> files) {
        Map<String, String> jobs = new TreeMap<>(files);
        jobs.values().removeIf(text -> !text.contains("kind: Job\n"));
        return RenderedObjects.of(jobs);
    }

    /** The worst that happens. */
    public Effect effect() {
        return Stream.of(
                        changes.refusals().stream().map(refusal -> Effect.REFUSED),
                        changes.accepted().stream().map(refusal -> Effect.ONE_WAY),
                        changes.others().stream().map(Finding::effect),
                        objects.stream().map(ObjectChange::effect))
                .flatMap(effects -> effects)
                .max(Comparator.naturalOrder())
                .orElse(Effect.NONE);
    }

    /** Whether there is nothing to report: no option, object or file changes, the folder stays, and no change is refused or accepted. */
    public boolean isEmpty() {
        return objects.isEmpty()
                && options.isEmpty()
                && !hasCaveats
                && !losesFolder()
                && changes.refusals().isEmpty()
                && changes.accepted().isEmpty();
    }

    /** Whether the folder from which the cluster runs is gone. */
    boolean losesFolder() {
        return delivery.equals(Delivery.NONE);
    }

    /** How long all restarts take at least, in minutes. */
    public int minutes() {
        return (restarts() * SECONDS_OF_A_RESTART + 59) / 60;
    }

    /** How many pods restart. */
    int restarts() {
        return objects.stream().mapToInt(object -> object.restarts().size()).sum();
    }

    /** What is not refused, and concerns this time. */
    List<Finding> findings(Finding.Time time) {
        return changes.others().stream()
                .filter(finding -> finding.time() == time)
                .toList();
    }

    /** What to do, in this order. */
    public List<Step> steps() {
        return Step.of(this);
    }
}
