package io.github.kafkak8s.changes;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.finding.Finding.Time;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.network.FullStop;
import io.github.kafkak8s.changes.network.ListenerChanges;
import io.github.kafkak8s.changes.objects.ImmutableFields;
import io.github.kafkak8s.changes.objects.PrunedClaims;
import io.github.kafkak8s.changes.objects.PrunedObjects;
import io.github.kafkak8s.changes.objects.StorageChanges;
import io.github.kafkak8s.changes.pods.BrokerChanges;
import io.github.kafkak8s.changes.pods.RemovedSets;
import io.github.kafkak8s.changes.pods.Restarts;
import io.github.kafkak8s.changes.quorum.QuorumChange;
import io.github.kafkak8s.changes.quorum.VersionChange;
import io.github.kafkak8s.changes.running.MergeSides;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.settings.ApplicationMoves;
import io.github.kafkak8s.changes.settings.SettingChanges;
import io.github.kafkak8s.changes.settings.TopicChanges;
import io.github.kafkak8s.layout.NewClusterFiles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What it means for a running cluster when a new rendering takes the place of the committed one, in stable order.
 *
 * @param refusals what puts records at risk
 * @param accepted the same, where somebody means it
 * @param others all that is not refused
 */
public record Changes(List<Refusal> refusals, List<Refusal> accepted, List<Finding> others) {

    public static Changes none() {
        return new Changes(List.of(), List.of(), List.of());
    }

    public static Changes note(Effect effect, String text) {
        return new Changes(List.of(), List.of(), List.of(new Finding(effect, Time.MEANWHILE, text, List.of())));
    }

    /** What to do before the new manifests are applied: most of it, because Kubernetes refuses to update something. */
    public List<String> remedies() {
        return texts(true);
    }

    /** What is worth knowing, such as which pods restart and why, and what is to do afterwards. */
    public List<String> notes() {
        return texts(false);
    }

    private List<String> texts(boolean remedies) {
        return others.stream()
                .filter(finding -> finding.isRemedy() == remedies)
                .map(Finding::toString)
                .toList();
    }

    /**
     * Compares two renderings of manifests. What cannot be read of the committed one is never an exception: a refusal
     * if it could hide a loss of records, else a note.
     *
     * @param committed text by file name, as the output folder holds it; empty before the first rendering
     * @param rendered the new one, from {@link io.github.kafkak8s.Generator#manifests}
     */
    public static Changes between(Map<String, String> committed, Map<String, String> rendered) {
        NewClusterFiles.keepVersions(rendered, () -> committed);
        Findings findings = new Findings();
        List<String> merged = MergeSides.files(committed);
        if (!merged.isEmpty()) {
            findings.note(
                    Effect.NONE,
                    String.join(", ", merged)
                            + ": contains merge conflict markers, so both sides are compared with the new manifests."
                            + " Files without markers are compared only as Git left them. A revert to a shorter retention deletes records. After git revert, run"
                            + " mvn kafka-k8s:plan -Dkafka-k8s.before=HEAD before you commit.");
        }
        RunningCluster after = RunningCluster.of(rendered);
        for (Map<String, String> side : MergeSides.of(committed)) {
            // Rules skip what another rule refused already, so each side needs its own findings.
            Findings ofSide = new Findings();
            check(RunningCluster.of(DamagedFiles.replace(side, rendered, ofSide)), after, ofSide);
            findings.addAll(ofSide);
        }
        return of(findings);
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /**
     * Whether a rendering has a StatefulSet of the committed one, by namespace and name: where that runs, it is updated.
     * What cannot be read is taken for unchanged.
     */
    public static boolean isUpdate(Map<String, String> committed, Map<String, String> rendered) {
        RunningCluster before = RunningCluster.of(readable(committed, rendered));
        return !before.common(RunningCluster.of(rendered)).isEmpty();
    }

    /** A committed rendering, with new files in place of those that cannot be read, and one side of a merge. */
    public static Map<String, String> readable(Map<String, String> committed, Map<String, String> rendered) {
        return DamagedFiles.replace(MergeSides.of(committed).get(0), rendered, new Findings());
    }

    /** As {@link #between(Map, Map)}, of renderings that were read before, since that takes most of the time. */
    public static Changes between(RunningCluster committed, RunningCluster after) {
        Findings findings = new Findings();
        check(committed, after, findings);
        return of(findings);
    }

    private static void check(RunningCluster committed, RunningCluster after, Findings findings) {
        if (committed.sets().isEmpty()) {
            return;
        }
        RunningCluster before = committed.orFilesOf(after);
        RemovedSets.check(before, after, findings);
        QuorumChange.check(before, after, findings);
        VersionChange.check(before, after, findings);
        FactChanges.check(before, after, findings);
        BrokerChanges.check(before, after, findings);
        StorageChanges.check(before, after, findings);
        PrunedObjects.check(before, after, findings);
        PrunedClaims.check(before, after, findings);
        ImmutableFields.check(before, after, findings);
        Restarts.check(before, after, findings);
        SettingChanges.check(before, after, findings);
        ListenerChanges.check(before, after, findings);
        TopicChanges.check(before, after, findings);
        ApplicationMoves.check(before, after, findings);
        FullStop.check(before, after, findings);
    }

    private static Changes of(Findings findings) {
        return new Changes(findings.refusals(), List.of(), findings.others());
    }

    /** The same with what another committed rendering refuses, which may still run, too. */
    public Changes withRefusalsOf(Changes other) {
        return new Changes(union(refusals, other.refusals), union(accepted, other.accepted), others);
    }

    /** The same after these. */
    public Changes with(List<Finding> first) {
        return new Changes(refusals, accepted, union(first, others));
    }

    /** The same of a description for an environment; empty for none. */
    public Changes in(String environment) {
        return new Changes(
                refusals.stream().map(refusal -> refusal.in(environment)).toList(), accepted, others);
    }

    /**
     * The same where somebody accepts refusals.
     *
     * @param tokens see {@link Refusal#token}
     */
    public Changes accepting(Collection<String> tokens) {
        Map<Boolean, List<Refusal>> meant =
                refusals.stream().collect(Collectors.partitioningBy(refusal -> tokens.contains(refusal.token())));
        return new Changes(meant.get(false), union(accepted, meant.get(true)), others);
    }
}
