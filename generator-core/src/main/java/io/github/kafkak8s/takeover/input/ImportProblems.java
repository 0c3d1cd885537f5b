package io.github.kafkak8s.takeover.input;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The problems of an import. A problem that would leave data or clients behind stops the import until the user accepts it by name. */
public final class ImportProblems {
    private final Map<String, Set<String>> byName = new LinkedHashMap<>();
    private final List<Field> fields = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> risks = new ArrayList<>();

    /**
     * Adds a problem that loses records or cuts off clients.
     *
     * @param name the name by which the user accepts the problem
     */
    public void add(String name, Field field, String message) {
        byName.computeIfAbsent(name, same -> new TreeSet<>()).add(field + ": " + message);
        fields.add(field.became(Outcome.LEFT, message));
    }

    /** Whether a problem has this name. */
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Whether a problem explains what becomes of a field. */
    public boolean isAbout(Field field) {
        return fields.contains(field);
    }

    public boolean hasErrors() {
        return !errors.isEmpty();
    }

    /** Adds a risk: something that works after the takeover, but may cut off clients later. The user does not need to accept a risk. */
    public void risk(Field field, String message) {
        risks.add(field + ": " + message);
    }

    /** The accepted problems and the risks, which the user must handle by hand. */
    public List<String> caveats() {
        return Stream.concat(byName.values().stream().flatMap(Set::stream), risks.stream())
                .toList();
    }

    /** Adds a problem that the user cannot accept, because no description can express the installation. */
    public void error(String message) {
        errors.add(message);
    }

    /** Stops the import if there is an error, or a problem that is not accepted. */
    public void refuseAllBut(Set<String> accepted) {
        List<String> messages = new ArrayList<>(errors);
        List<String> open = byName.keySet().stream()
                .filter(name -> !accepted.contains(name))
                .toList();
        open.forEach(name -> messages.addAll(byName.get(name)));
        if (!open.isEmpty()) {
            messages.add(
                    "To accept the consequences and import anyway, add -Dkafka-k8s.accept=" + String.join(",", open));
        }
        if (!messages.isEmpty()) {
            throw new ImportException(String.join("\n", messages));
        }
    }
}
