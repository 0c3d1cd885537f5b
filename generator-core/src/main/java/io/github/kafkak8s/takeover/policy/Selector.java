package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** A label selector of the input. A selector without requirements matches everything. */
record Selector(Field field) {
    /** Each combination of values becomes a line of the description. */
    static final int MOST_ALTERNATIVES = 50;

    /** In a peer, {@code {}} selects everything, whereas a missing selector or {@code null} has a default. */
    boolean isGiven() {
        return field.tree() instanceof Map;
    }

    boolean matches(Map<String, String> labels) {
        return matchLabels().entrySet().stream()
                        .allMatch(label -> label.getValue().equals(labels.get(label.getKey())))
                && field.items("matchExpressions").stream().allMatch(expression -> holds(expression, labels));
    }

    /** Whether an object with this label can match, whatever its other labels are. */
    boolean allows(String key, String value) {
        return matchLabels().getOrDefault(key, value).equals(value)
                && field.items("matchExpressions").stream()
                        .filter(expression -> expression.text("key").equals(key))
                        .allMatch(expression -> holds(expression, Map.of(key, value)));
    }

    /** The sets of labels that together match the same objects. Empty if there are too many, or for another operator than {@code In}. */
    List<SortedMap<String, String>> alternatives() {
        List<SortedMap<String, String>> all = List.of(matchLabels());
        for (Field expression : field.items("matchExpressions")) {
            String key = expression.text("key");
            all = all.stream()
                    .flatMap(labels -> values(expression).stream()
                            .filter(value -> labels.getOrDefault(key, value).equals(value))
                            .map(value -> Copy.plus("matchLabels", labels, key, value)))
                    .limit(MOST_ALTERNATIVES + 1)
                    .toList();
            if (!expression.text("operator").equals("In") || all.size() > MOST_ALTERNATIVES) {
                return List.of();
            }
        }
        return all;
    }

    private SortedMap<String, String> matchLabels() {
        return field.texts("matchLabels");
    }

    private static boolean holds(Field expression, Map<String, String> labels) {
        String value = labels.get(expression.text("key"));
        boolean isListed = value != null && values(expression).contains(value);
        return switch (expression.text("operator")) {
            case "In" -> isListed;
            case "NotIn" -> !isListed;
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }

    private static List<String> values(Field expression) {
        return expression.items("values").stream().map(Field::text).distinct().toList();
    }
}
