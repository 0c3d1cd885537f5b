package io.github.kafkak8s.goals;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.ClaimTemplates;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.folders.ChangeReport;
import io.github.kafkak8s.folders.ComparedFolders;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What belongs in the output folder of a project, and what that changes for running clusters.
 *
 * @param found from {@link Project#checked}
 * @param accepted the names of refused changes that somebody means
 */
public record Output(
        Project project, List<Definition> found, boolean withManifests, boolean withChart, List<String> accepted) {
    static final String MANIFESTS = "manifests";
    static final String CHART = "chart";

    /** The folders of each cluster that are switched on. */
    List<String> kinds() {
        if (!withManifests && !withChart) {
            throw new GoalException(
                    "kafka-k8s.manifests and kafka-k8s.chart are both false, so there is nothing to do. Set one of them to true,"
                            + " or skip the goal with kafka-k8s.skip.");
        }
        return Stream.of(MANIFESTS, CHART)
                .filter(kind -> kind.equals(CHART) ? withChart : withManifests)
                .toList();
    }

    OutputFolder folder(Definition definition, String kind) {
        return project.owners(found).folder(project.folder(definition).resolve(kind), definition);
    }

    /** Kubernetes does not update the labels and annotations of the claim templates that run, so the manifests keep them. */
    List<Rendering> manifests() {
        return render(MANIFESTS, found, one -> ClaimTemplates.kept(one.running(), one.manifests(found)));
    }

    /** A chart can take seconds, so goals call this after all other checks. */
    List<Rendering> charts(List<Definition> definitions) {
        return render(CHART, definitions, project::chart);
    }

    private List<Rendering> render(
            String kind, List<Definition> definitions, Function<Definition, SortedMap<String, String>> files) {
        List<Rendering> renderings = new ArrayList<>();
        try (Progress progress = new Progress(project.log())) {
            for (Definition one : definitions) {
                progress.at(one.title() + ": making the " + kind + " (" + (renderings.size() + 1) + " of "
                        + definitions.size() + ")");
                renderings.add(
                        new Rendering(one, project.folder(one).resolve(kind), folder(one, kind), files.apply(one)));
            }
        }
        return renderings;
    }

    /** The baselines in the output folder. */
    List<Baseline> baselines(List<Rendering> manifests) {
        return Baseline.of(this, manifests, project.output());
    }

    /** The changes for {@code generate} and {@code check}, which compare only the manifests that they write. */
    ChangeReport writtenChanges(List<Baseline> baselines) {
        if (withManifests) {
            return changes(baselines);
        }
        project.log()
                .info(
                        "With kafka-k8s.manifests=false, the plugin does not check for changes that could harm a running cluster."
                                + " The chart itself refuses some of these changes during helm upgrade.");
        return newReport();
    }

    /** Compares new manifests with their baselines. A change is refused if it harms a cluster that runs from any of the folders. */
    ChangeReport changes(List<Baseline> baselines) {
        ChangeReport report = newReport();
        for (Baseline baseline : baselines) {
            Rendering rendering = baseline.rendering();
            Definition definition = rendering.definition();
            boolean isInPlace = baseline.source().equals(project.output());
            List<Path> replaced = baseline.withManifests().stream()
                    .map(folder -> folder.path().resolve(MANIFESTS))
                    .toList();
            if (replaced.isEmpty()) {
                if (withManifests) {
                    project.log()
                            .info(definition.title()
                                    + ": no earlier manifests exist, so there is nothing to compare with.");
                }
                continue;
            }
            if (isInPlace && !replaced.get(0).equals(rendering.path())) {
                project.log()
                        .info(definition.title() + ": compared with "
                                + replaced.stream().map(Path::toString).collect(Collectors.joining(" and "))
                                + ", which the new folder replaces.");
            }
            report.add(
                    definition,
                    replaced.stream()
                            .map(old -> new OutputFolder(old).committed())
                            .map(old -> old.equals(rendering.files())
                                    ? Changes.none()
                                    : Changes.between(old, rendering.files()))
                            .reduce(Changes::withRefusalsOf)
                            .orElseThrow());
            report.comparedWith(
                    definition,
                    new ComparedFolders(replaced, baseline.source().version().isPresent()));
        }
        return report;
    }

    /** A report without changes yet, which knows the accepted ones. */
    ChangeReport newReport() {
        return new ChangeReport(accepted);
    }

    /** The refused changes, and what to do about them. In the build folder, {@code generate} refuses nothing. */
    String refusals(ChangeReport report) {
        Command command = project.command();
        return project.isScratch()
                ? report.risks(command::name)
                : report.refusals(command::name, command.generateWithout("acceptedChanges"));
    }

    /** Why folders belong to another description or a newer generator, each with the title of its cluster. */
    List<String> reserved() {
        return found.stream()
                .flatMap(one -> kinds().stream()
                        .flatMap(kind -> folder(one, kind).reserved().stream())
                        .map(why -> one.title() + ": " + why))
                .toList();
    }

    /** Fails with the reasons for which folders may not be replaced: before the first one is, or some would be new beside old ones. */
    static void refuse(List<String> reasons) {
        if (!reasons.isEmpty()) {
            throw new GoalException(String.join("\n", reasons));
        }
    }
}
