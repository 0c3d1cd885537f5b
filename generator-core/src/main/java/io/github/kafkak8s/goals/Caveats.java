package io.github.kafkak8s.goals;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.RunningVersions;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.folders.ClusterFolder;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.output.OutputFolder;
import io.github.kafkak8s.plan.Delivery;
import io.github.kafkak8s.plan.Plan;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds what can change a cluster, although the objects of the old and the new manifests do not show it. The evidence is the text of the files,
 * so a plan cannot report "nothing changes" just because no rule knows a change. A change that could do anything counts as one-way.
 */
final class Caveats {
    /** How many files a message names, because a comment in a pull request has a size limit. */
    private static final int NAMED = 10;

    private final Output output;
    private final Baseline baseline;
    private final Rendering rendering;
    private final ClusterFolder target;
    private final Supplier<SortedMap<String, String>> chart;
    private final Findings findings = new Findings();
    private SortedMap<String, String> newChart;

    /** Calls {@code chart} only to compare the new chart, because making a chart can take seconds. */
    Caveats(Output output, Baseline baseline, Supplier<SortedMap<String, String>> chart) {
        this.chart = chart;
        this.output = output;
        this.baseline = baseline;
        this.rendering = baseline.rendering();
        this.target = output.project().output().target(rendering.definition().folder());
    }

    /** The caveats that matter next to any other change. */
    List<Finding> ofAnyChange() {
        if (output.withManifests()) {
            baseline.withManifests().stream().skip(1).forEach(this::otherFolder);
            baseline.withManifests().stream().limit(1).forEach(this::editedManifests);
        } else {
            leftManifests();
        }
        if (!comparesManifests()) {
            oldChart().ifPresent(this::changedChart);
        }
        if (!isInPlace()) {
            otherVersions();
            if (!output.withChart()) {
                switchedOff("chart", ClusterFolder::chart);
            }
            if (!output.withManifests()) {
                switchedOff("manifests", ClusterFolder::manifests);
            }
        }
        addedFiles();
        return findings.others();
    }

    /** All caveats, including the files that differ although no object does. */
    List<Finding> ofEqualObjects() {
        // GitOps tools apply the target folder as it is, even if generate would write other files.
        List<ClusterFolder> folders =
                Stream.of(baseline.folders().get(0), target).distinct().toList();
        for (ClusterFolder folder : folders) {
            if (output.withManifests() && folder.hasManifests()) {
                changedManifests(folder);
            }
            if (output.withChart() && folder.hasChart()) {
                changedChart(folder);
            }
        }
        if (isInPlace() && output.withManifests()) {
            // A version that is generated may still wait for its deployment.
            baseline.source().of(rendering.definition().folder()).stream()
                    .filter(folder ->
                            folder.hasManifests() && !baseline.folders().contains(folder))
                    .forEach(this::otherFolder);
        }
        formerFolders();
        return ofAnyChange();
    }

    private boolean isInPlace() {
        return baseline.source().equals(output.project().output());
    }

    private boolean comparesManifests() {
        return output.withManifests() && !baseline.withManifests().isEmpty();
    }

    /** After a move, or a move back, the GitOps tool may still follow the folder that is no longer generated. */
    private void formerFolders() {
        if (!baseline.isOfOutputFolder()) {
            return;
        }
        output.project().left(baseline.source(), output.found()).stream()
                .flatMap(cluster -> baseline.source().of(cluster).stream().limit(1))
                .filter(folder -> !baseline.folders().contains(folder))
                .forEach(folder -> {
                    SortedMap<String, String> old = folder.manifests().committed();
                    List<String> changed = Baseline.differingManifests(old, rendering.files());
                    if (!changed.isEmpty() && Changes.isUpdate(old, rendering.files())) {
                        findings.note(Effect.NONE, ifRunsFrom(folder, changed));
                    }
                });
    }

    /** The folders of other versions may be deployed, and generate never writes them again. */
    private void otherVersions() {
        if (baseline.source().version().isEmpty()) {
            return;
        }
        Path versions =
                baseline.source().directory().resolve(rendering.definition().folder());
        for (String version : OutputFolder.clustersIn(versions)) {
            ClusterFolder now = new ClusterFolder(target.path().resolveSibling(version));
            if (now.equals(target)) {
                continue;
            }
            if (!now.exists()) {
                findings.note(
                        Effect.NONE,
                        output.project().command().name(now.path())
                                + " existed before, and is missing. Check that no GitOps tool still follows that folder, or the tool can delete the cluster.");
            } else {
                List<String> changed = Baseline.differing(
                        new ClusterFolder(versions.resolve(version)).appliedFiles(), now.appliedFiles());
                if (!changed.isEmpty()) {
                    findings.note(
                            Effect.ONE_WAY,
                            "These files of the version " + version + " change: " + some(changed)
                                    + ". A cluster that runs from that version changes too. Review the diff.");
                }
            }
        }
    }

    /** A cluster can run from the manifests or the chart although this run does not generate them. */
    private void switchedOff(String option, Function<ClusterFolder, OutputFolder> part) {
        if (baseline.folders().isEmpty()) {
            return;
        }
        // A new version, or a moved folder, has no earlier files at its own path.
        ClusterFolder old = baseline.isOfOutputFolder()
                ? baseline.source().target(rendering.definition().folder())
                : baseline.folders().get(0);
        SortedMap<String, String> before = part.apply(old).committed();
        OutputFolder now = part.apply(target);
        SortedMap<String, String> after = now.committed();
        List<String> changed = Baseline.differing(before, after).stream()
                .filter(file -> !file.endsWith(".md"))
                .toList();
        if (!before.isEmpty() && !changed.isEmpty()) {
            boolean isByHand = after.isEmpty() || !Collections.disjoint(changed, now.editedFiles());
            findings.note(
                    isByHand ? Effect.ONE_WAY : Effect.NONE,
                    "With kafka-k8s." + option + "=false, the plan cannot judge these changed or missing files in "
                            + name(target) + "/" + option + ": " + some(changed) + ". Review the diff.");
        }
    }

    private String ifRunsFrom(ClusterFolder folder, List<String> changed) {
        return "If the cluster runs from " + name(folder) + ", these files change: " + some(changed)
                + ". For the steps, run plan with that folder as kafka-k8s.before.";
    }

    /** Names the files that are applied together with the generated files; empty if there are none. */
    static Optional<String> ofAddedFiles(Project project, Definition definition) {
        ClusterFolder folder = project.output().target(definition.folder());
        return Optional.of(folder.addedFiles().keySet())
                .filter(added -> !added.isEmpty())
                .map(
                        added -> project.command().name(folder.path())
                                + " contains files that generate did not write: " + String.join(", ", added)
                                + ". Helm or your GitOps tool can apply them, but kafka-k8s cannot check them. Review these files.");
    }

    private void otherFolder(ClusterFolder folder) {
        SortedMap<String, String> old = folder.manifests().committed();
        List<String> changed = Baseline.differingManifests(old, rendering.files());
        if (changed.isEmpty()) {
            return;
        }
        // The report of all folders contains the refusals already.
        Changes changes =
                Changes.none().with(Changes.between(old, rendering.files()).others());
        Effect effect = Plan.of("", Delivery.ofManifests(name(target)), old, rendering.files(), changes)
                .effect();
        String condition = "If the cluster runs from " + name(folder);
        findings.note(effect, ifRunsFrom(folder, changed));
        changes.others().stream()
                .filter(Finding::isWarning)
                .forEach(warning -> findings.note(warning.effect(), condition + ": " + warning));
    }

    /** An edit that anticipates a change of the description hides that change from the comparison. */
    private void editedManifests(ClusterFolder folder) {
        SortedMap<String, String> old = folder.manifests().committed();
        List<String> edited = folder.manifests().editedFiles().stream()
                .filter(file ->
                        file.endsWith(".yaml") && !old.getOrDefault(file, "").isEmpty())
                .toList();
        if (!edited.isEmpty() && isInPlace()) {
            findings.note(
                    Options.in(old).equals(Options.in(rendering.files())) ? Effect.NONE : Effect.ONE_WAY,
                    "The new manifests are compared with edited files in " + name(folder) + ": " + some(edited)
                            + ". If the edits were never applied, the comparison can miss a restart, an upgrade or a loss of records."
                            + " In that case, restore the folder from Git, and run plan again.");
        }
    }

    private void changedManifests(ClusterFolder folder) {
        List<String> changed = Baseline.differingManifests(folder.manifests().committed(), rendering.files());
        if (!changed.isEmpty()) {
            boolean isEdited = !Collections.disjoint(changed, folder.manifests().editedFiles());
            findings.note(
                    isEdited && !isInPlace() ? Effect.ONE_WAY : Effect.DYNAMIC,
                    "The new manifests differ from " + name(folder) + " in " + some(changed) + ". Review the diff.");
        }
    }

    private void leftManifests() {
        if (target.hasManifests()
                && !Baseline.differingManifests(target.manifests().committed(), rendering.files())
                        .isEmpty()) {
            findings.note(
                    Effect.NONE,
                    "With kafka-k8s.manifests=false, " + name(target)
                            + "/manifests is not updated. Plans and default versions still come from"
                            + " that folder. If no cluster runs from these manifests, delete the folder.");
        }
    }

    private Optional<ClusterFolder> oldChart() {
        return baseline.folders().stream()
                .filter(folder -> output.withChart() && folder.hasChart())
                .findFirst();
    }

    private void changedChart(ClusterFolder folder) {
        Definition definition = rendering.definition();
        SortedMap<String, String> old = folder.chart().committed();
        if (newChart == null) {
            newChart = chart.get();
        }
        List<String> changed = Baseline.differing(old, newChart).stream()
                .filter(file -> !file.equals("README.md"))
                .toList();
        if (changed.equals(List.of("Chart.yaml"))) {
            findings.note(
                    Effect.NONE,
                    "Chart.yaml changes. A new chart version changes the labels of a Helm release's objects.");
        } else if (!changed.isEmpty()) {
            String versions = RunningVersions.of(old, folder.chart().editedFiles())
                    .kafka()
                    .filter(version -> !version.equals(definition.cluster().version()))
                    .map(version -> "Kafka changes from " + version + " to "
                            + definition.cluster().version() + ". ")
                    .orElse("");
            // With manifests, their comparison has already covered the objects that the chart's default values give.
            findings.note(
                    comparesManifests() && versions.isEmpty() ? Effect.DYNAMIC : Effect.ONE_WAY,
                    versions + "These files of the chart change: " + some(changed)
                            + ". kafka-k8s cannot tell from a chart whether pods restart"
                            + " or records are deleted. Save the output of helm get manifest, and run plan with -Dkafka-k8s.before=FILE.");
        }
    }

    private void addedFiles() {
        Optional<ClusterFolder> old = baseline.folders().stream().findFirst().filter(folder -> !folder.equals(target));
        if (old.isEmpty()) {
            ofAddedFiles(output.project(), rendering.definition()).ifPresent(text -> findings.note(Effect.NONE, text));
            return;
        }
        SortedMap<String, String> before = old.get().addedFiles();
        SortedMap<String, String> after = target.addedFiles();
        for (String file : Baseline.differing(before, after)) {
            String change = !before.containsKey(file)
                    ? "is new"
                    : after.containsKey(file) ? "changes" : "existed before, and is missing";
            findings.note(
                    Effect.ONE_WAY,
                    name(target) + "/" + file + " " + change
                            + ". generate does not write this file, so kafka-k8s cannot tell its effect. Review the file.");
        }
    }

    /** A Git revision is unpacked into a temporary folder, whose path means nothing to the reader. */
    private String name(ClusterFolder folder) {
        Project project = output.project();
        return folder.equals(target) || isInPlace()
                ? project.command().name(folder.path())
                : "the old " + baseline.source().directory().relativize(folder.path());
    }

    private static String some(List<String> files) {
        return files.size() <= NAMED
                ? String.join(", ", files)
                : String.join(", ", files.subList(0, NAMED)) + " and " + (files.size() - NAMED) + " more";
    }
}
