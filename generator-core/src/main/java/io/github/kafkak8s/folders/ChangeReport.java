package io.github.kafkak8s.folders;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.definitions.Definition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what new renderings mean for the clusters that run the committed ones. */
public final class ChangeReport {
    private static final String HARM = " could harm a cluster that runs from ";

    private final Map<String, Changes> byTitle = new LinkedHashMap<>();
    private final Map<String, ComparedFolders> compared = new HashMap<>();
    private final Set<String> accepted;
    private final Set<String> unused;

    /** A report without refusals that are meant: those with these tokens. */
    public ChangeReport(List<String> accepted) {
        this.accepted = new TreeSet<>(accepted);
        this.unused = new TreeSet<>(accepted);
    }

    /** Keeps what changes for a cluster. */
    public void add(Definition definition, Changes changes) {
        Changes known = changes.in(definition.target().environment()).accepting(accepted);
        known.accepted().forEach(refusal -> unused.remove(refusal.token()));
        byTitle.put(definition.title(), known);
    }

    /** What a cluster's changes are. */
    public Changes of(String title) {
        return byTitle.getOrDefault(title, Changes.none());
    }

    /** Keeps the folders with which a cluster was compared. Messages about its refusals name them. */
    public void comparedWith(Definition definition, ComparedFolders folders) {
        compared.put(definition.title(), folders);
    }

    /** Whether a change of any cluster is refused and not accepted. */
    public boolean hasRefusals() {
        return byTitle.values().stream().anyMatch(changes -> !changes.refusals().isEmpty());
    }

    /**
     * The refusals of all clusters, and how to accept them. The plugin cannot know whether a folder was ever applied, so the first line
     * for each cluster tells users what to do if it was not.
     *
     * @param name how the message names a path
     * @param generate the command that renders the same, without accepted changes
     */
    public String refusals(Function<Path, String> name, String generate) {
        String tokens = byTitle.values().stream()
                .flatMap(changes -> Stream.concat(changes.accepted().stream(), changes.refusals().stream()))
                .map(Refusal::token)
                .distinct()
                .collect(Collectors.joining(","));
        return list((count, folders) ->
                        (count == 1 ? "1 change is refused, because it" : count + " changes are refused, because they")
                                + HARM + folders.names(name) + ". " + folders.wayOut(name))
                + unused.stream().map(token -> "\n" + matchesNothing(token)).collect(Collectors.joining())
                + "\nTo continue anyway, run:\n  " + generate + " -Dkafka-k8s.acceptedChanges=" + tokens
                + "\nAlso use this command if you are undoing a change that you generated but never applied.";
    }

    /** The same changes as a warning, for a folder that is written anyway. */
    public String risks(Function<Path, String> name) {
        return list(
                (count, folders) -> count + (count == 1 ? " change" : " changes") + HARM + folders.names(name) + ".");
    }

    private String list(BiFunction<Integer, ComparedFolders, String> heading) {
        List<String> lines = new ArrayList<>();
        byTitle.forEach((title, changes) -> {
            if (!changes.refusals().isEmpty()) {
                lines.add(title + ": " + heading.apply(changes.refusals().size(), compared.get(title)));
                changes.refusals().forEach(refusal -> lines.add("  " + refusal));
            }
        });
        return String.join("\n", lines);
    }

    /** What is to do, and what is worth knowing. */
    public void log(Log log) {
        byTitle.forEach((title, changes) -> changes.others().stream()
                .sorted(Comparator.comparing(finding -> !finding.isRemedy()))
                .forEach(finding -> {
                    if (finding.isWarning()) {
                        log.warn(title + ": " + finding);
                    } else {
                        log.info(title + ": " + finding);
                    }
                }));
        warnOfUnused(log);
    }

    /** Says which tokens accept nothing: mistyped, or left from before. */
    public void warnOfUnused(Log log) {
        unused.forEach(
                token -> log.warn(matchesNothing(token) + " Remove it after you have merged and applied that change."));
    }

    private static String matchesNothing(String token) {
        return "kafka-k8s.acceptedChanges contains " + token + ", which matches no refused change in this module.";
    }
}
