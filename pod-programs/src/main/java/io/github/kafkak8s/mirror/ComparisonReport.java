package io.github.kafkak8s.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The result of one comparison. Topics or groups with the same finding share a line, so that large clusters print few lines. */
final class ComparisonReport {
    private static final int NAMED = 5;

    private final Map<String, Set<String>> differences = new LinkedHashMap<>();
    private final Map<String, Set<String>> warnings = new LinkedHashMap<>();
    private final Map<String, Set<String>> unselected = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private long readAgain;
    private boolean hasLost;

    /** @param finding a text in which {@code %s} stands for the names */
    void differs(String finding, Object name) {
        differences.computeIfAbsent(finding, any -> new TreeSet<>()).add(name.toString());
    }

    /** Like {@link #differs}, but the clusters still count as equal. */
    void warn(String finding, Object name) {
        warnings.computeIfAbsent("Warning: " + finding, any -> new TreeSet<>()).add(name.toString());
    }

    /** Warns of records that waiting does not bring back. */
    void lost(String finding, Object name) {
        warn(finding, name);
        hasLost = true;
    }

    /**
     * Records a name that a pattern leaves out. That can be intended, so it is no warning, but a typo in a pattern must show before the
     * switch.
     *
     * @param kind {@code topics} or {@code groups}
     */
    void unselected(String kind, String name) {
        unselected.computeIfAbsent(kind, any -> new TreeSet<>()).add(name);
    }

    void note(String line) {
        notes.add(line);
    }

    void readsAgain(String group, long records) {
        readAgain += records;
        note("The group " + group + " would read " + count(records, "record") + " again.");
    }

    /** The number of records that all groups together would read again. */
    long readAgain() {
        return readAgain;
    }

    boolean isEqual() {
        return differences.isEmpty();
    }

    /** Not 0 after a loss, so that a script does not switch the clients. */
    int exitCode() {
        return !isEqual() ? 1 : hasLost ? 3 : 0;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        warnings.forEach((finding, names) -> lines.add(finding.replace("%s", some(names))));
        differences.forEach((finding, names) -> lines.add(finding.replace("%s", some(names))));
        unselected.forEach((kind, names) ->
                lines.add("Not copied, because " + kind + "(...) does not select them: " + some(names) + "."));
        lines.addAll(notes);
        return lines;
    }

    static String some(Collection<?> names) {
        List<String> first =
                names.stream().map(Object::toString).sorted().limit(NAMED).toList();
        return String.join(", ", first) + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
