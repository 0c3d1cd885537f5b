package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Data and clients that would be left behind, until somebody accepts it by name. */
public final class ImportProblems {
    private final Map<String, String> byName = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> risks = new ArrayList<>();

    /**
     * Something that takes records or clients along when it goes.
     *
     * @param name by which it is accepted
     */
    public void add(String name, Field field, String message) {
        byName.put(name, field + ": " + message);
        field.became(Outcome.LEFT, message);
    }

    /** Something that works after the takeover, but may cut off clients later. Nobody needs to accept it. */
    void risk(Field field, String message) {
        risks.add(field + ": " + message);
    }

    /** What is left to do by hand, once all is accepted. */
    List<String> caveats() {
        return Stream.concat(byName.values().stream(), risks.stream()).toList();
    }

    /** Something that nobody can accept, since no description says it. */
    public void error(String message) {
        errors.add(message);
    }

    /** @throws ImportException if there is anything that is not accepted */
    void refuseAllBut(Set<String> accepted) {
        List<String> messages = new ArrayList<>(errors);
        List<String> open = byName.keySet().stream()
                .filter(name -> !accepted.contains(name))
                .toList();
        open.forEach(name -> messages.add(byName.get(name)));
        if (!open.isEmpty()) {
            messages.add(
                    "To accept the consequences and import anyway, add -Dkafka-k8s.accept=" + String.join(",", open));
        }
        if (!messages.isEmpty()) {
            throw new ImportException(String.join("\n", messages));
        }
    }
}
