package io.github.kafkak8s.goals;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.folders.ChangeReport;
import io.github.kafkak8s.folders.Log;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The goal check: it fails if the output folder differs from what {@code generate} would write. */
public final class Drift {
    private Drift() {}

    public static void check(Output output) {
        Log log = output.project().log();
        String fix = "Run " + output.project().command().generate() + " and commit the result.";
        Output.refuse(output.reserved());
        List<Rendering> manifests = output.withManifests() ? output.manifests() : List.of();
        List<Rendering> charts = output.charts(output.withChart() ? output.found() : List.of());
        SortedSet<String> drifts = new TreeSet<>();
        boolean byHand = false;
        for (Rendering rendering :
                Stream.concat(manifests.stream(), charts.stream()).toList()) {
            Definition definition = rendering.definition();
            if (rendering.folder().committed().isEmpty()) {
                drifts.add(definition.title());
                log.error(definition.title() + ": nothing has been generated in " + rendering.path() + " yet. " + fix);
                continue;
            }
            String diff = rendering.folder().diff(definition.cluster(), rendering.files());
            if (diff.isEmpty()) {
                log.info(definition.title() + ": " + rendering.path() + " is up to date.");
            } else {
                drifts.add(definition.title());
                log.error(definition.title() + ": " + rendering.path()
                        + " (a) differs from what generate would write (b):\n" + diff);
                Optional<String> edited = rendering.folder().edited(rendering.files());
                if (edited.isPresent()) {
                    log.error(edited.get());
                    byHand = true;
                }
            }
        }
        for (Definition definition : output.found()) {
            Caveats.ofAddedFiles(output.project(), definition)
                    .ifPresent(text -> log.warn(definition.title() + ": " + text));
        }
        ChangeReport changes = output.writtenChanges(output.baselines(manifests));
        if (changes.hasRefusals()) {
            log.error(output.refusals(changes));
        } else {
            changes.log(log);
        }
        if (!drifts.isEmpty()) {
            throw new GoalException("the generated files are out of date for " + String.join(", ", drifts)
                    + ". See the differences above. "
                    + (byHand ? "Some files were edited by hand: follow the advice below their diff." : fix));
        }
    }
}
