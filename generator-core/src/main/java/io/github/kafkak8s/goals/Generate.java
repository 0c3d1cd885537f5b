package io.github.kafkak8s.goals;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionProblems;
import io.github.kafkak8s.folders.ChangeReport;
import io.github.kafkak8s.folders.Log;
import io.github.kafkak8s.folders.NamespaceUse;
import io.github.kafkak8s.output.OutputFolder;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the manifests and charts of all clusters, or nothing if a check refuses one of them. */
public final class Generate {
    private final Output output;
    private final Log log;

    private Generate(Output output) {
        this.output = output;
        this.log = output.project().log();
    }

    /** Runs the goal. With {@code overwrite}, it also replaces files that were edited by hand, or that others wrote. */
    public static void run(Output output, boolean overwrite) {
        new Generate(output).run(overwrite);
    }

    private void run(boolean overwrite) {
        List<String> kinds = output.kinds();
        List<Rendering> manifests = kinds.contains(Output.MANIFESTS) ? output.manifests() : List.of();
        List<Definition> withCharts = kinds.contains(Output.CHART) ? output.found() : List.of();
        if (!overwrite) {
            Output.refuse(output.reserved());
            // Only a chart that looks edited is made now: the edit may be what generate would write anyway.
            List<Definition> suspects = withCharts.stream()
                    .filter(one -> output.folder(one, Output.CHART)
                            .edited(new TreeMap<>())
                            .isPresent())
                    .toList();
            refuseEdits(Stream.concat(manifests.stream(), output.charts(suspects).stream())
                    .toList());
        }
        // Without written manifests, the manifests still identify the old folder of a renamed cluster.
        List<Baseline> baselines = output.baselines(output.withManifests() ? manifests : output.manifests());
        ChangeReport changes = output.writtenChanges(baselines);
        if (changes.hasRefusals()) {
            if (!output.project().isScratch()) {
                // A caveat can explain a refusal. Only manifests are refused, so no chart is compared.
                baselines.stream()
                        .filter(baseline -> !baseline.withManifests().isEmpty())
                        .forEach(baseline -> warnOfCaveats(baseline, List.of()));
                throw new GoalException(output.refusals(changes));
            }
            log.warn(output.refusals(changes)
                    + "\nThe files are written anyway, because they are in the build folder, which is not committed.");
        }
        List<Rendering> charts = output.charts(withCharts);
        if (!overwrite) {
            // A new file of a chart can have the name of a user's own file.
            refuseEdits(charts);
        }
        changes.log(log);
        baselines.forEach(baseline -> warnOfCaveats(baseline, charts));
        advise();
        for (Definition definition : output.found()) {
            boolean isWritten = false;
            for (Rendering rendering :
                    Stream.concat(manifests.stream(), charts.stream()).toList()) {
                if (rendering.definition().folder().equals(definition.folder())) {
                    isWritten |= write(rendering, overwrite);
                }
            }
            if (isWritten) {
                log.info(NextSteps.of(output, definition, changes.of(definition.title())));
            }
        }
    }

    private static void refuseEdits(List<Rendering> renderings) {
        Output.refuse(renderings.stream()
                .flatMap(one -> one.folder().edited(one.files()).stream()
                        .map(why -> one.definition().title() + ": " + why))
                .toList());
    }

    private void warnOfCaveats(Baseline baseline, List<Rendering> charts) {
        Definition definition = baseline.rendering().definition();
        new Caveats(
                        output,
                        baseline,
                        () -> charts.get(output.found().indexOf(definition)).files())
                .ofAnyChange()
                .forEach(caveat -> log.warn(definition.title() + ": " + caveat));
    }

    private void advise() {
        DefinitionProblems.advice(output.found()).forEach(log::warn);
        NamespaceUse.warnings(output.project().output(), output.project().owners(output.found()))
                .forEach(log::warn);
        for (Definition definition : output.found()) {
            definition.newerVersions().forEach(newer -> log.info(definition.title() + ": " + newer));
            definition.advice().forEach(advice -> log.warn(definition.title() + ": " + advice));
            if (definition.running().isEmpty()) {
                definition.adviceForNew().forEach(advice -> log.warn(definition.title() + ": " + advice));
            }
        }
    }

    /** Returns whether the folder has changed. */
    private boolean write(Rendering rendering, boolean overwrite) {
        Definition definition = rendering.definition();
        OutputFolder.Outcome outcome = rendering.folder().write(definition.cluster(), rendering.files(), overwrite);
        log.info(definition.title() + ": "
                + (outcome == OutputFolder.Outcome.UNCHANGED
                        ? "unchanged in "
                        : rendering.files().size() + " files in ")
                + rendering.path()
                + (outcome == OutputFolder.Outcome.MERGED
                        ? ". Git had merged two versions of this folder, so it was generated again."
                                + " Run git add to mark the conflicts as resolved."
                        : ""));
        return outcome != OutputFolder.Outcome.UNCHANGED;
    }
}
