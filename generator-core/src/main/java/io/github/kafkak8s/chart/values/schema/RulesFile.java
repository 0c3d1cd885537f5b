package io.github.kafkak8s.chart.values.schema;

import io.github.kafkak8s.yaml.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A schema as {@code _rules.tpl} reads it. Each Helm release stores the file, so it has no documentation, and no rule twice. */
public final class RulesFile {
    /** The file's name in the chart. */
    public static final String NAME = "allowed-values.json";

    private static final String DEFINITIONS = "definitions";

    private static final Set<String> FOR_EDITORS = Set.of("description", "examples", "doNotSuggest");

    private static final Set<String> BY_NAME = Set.of("properties", "patternProperties", "dependencies", DEFINITIONS);

    private static final Set<String> NESTED =
            Set.of("items", "additionalProperties", "if", "then", "else", "allOf", "anyOf");

    private static final Set<String> PLAIN = Set.of(
            "$schema",
            "$ref",
            "type",
            "const",
            "enum",
            "pattern",
            "minimum",
            "maximum",
            "required",
            "minItems",
            "maxItems",
            "minProperties",
            "maxProperties",
            "uniqueItems");

    /** A shorter rule takes no more room than a reference. */
    private static final int WORTH_SHARING = 90;

    private final Map<String, Integer> uses = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Object> shared = new LinkedHashMap<>();

    private RulesFile() {}

    /** The text of {@link #NAME}. */
    public static String of(Map<String, Object> schema) {
        RulesFile file = new RulesFile();
        Map<String, Object> rules = withoutDocs(schema);
        file.count(rules);
        Map<String, Object> definitions = new LinkedHashMap<>(Schemas.fields(rules.remove(DEFINITIONS)));
        // The template follows only one reference at a time.
        definitions.replaceAll((name, rule) -> withParts(Schemas.fields(rule), file::shared));
        Map<String, Object> root = withParts(rules, file::shared);
        definitions.putAll(file.shared);
        root.put(DEFINITIONS, definitions);
        return Lines.of(root);
    }

    private static Map<String, Object> withoutDocs(Map<String, Object> schema) {
        Map<String, Object> rule = withParts(schema, RulesFile::withoutDocs);
        rule.keySet().removeAll(FOR_EDITORS);
        for (String keyword : rule.keySet()) {
            if (!PLAIN.contains(keyword) && !NESTED.contains(keyword) && !BY_NAME.contains(keyword)) {
                throw new IllegalArgumentException("_rules.tpl does not check the keyword " + keyword);
            }
        }
        return rule;
    }

    private Map<String, Object> count(Map<String, Object> rule) {
        return uses.merge(Json.line(rule), 1, Integer::sum) > 1 ? rule : withParts(rule, this::count);
    }

    private Map<String, Object> shared(Map<String, Object> rule) {
        String text = Json.line(rule);
        // Messages quote the constant in "else", and suggestions leave out keys with a constant.
        if (uses.get(text) == 1 || text.length() < WORTH_SHARING || rule.containsKey("const")) {
            return withParts(rule, this::shared);
        }
        if (!names.containsKey(text)) {
            names.put(text, Integer.toString(names.size()));
            shared.put(names.get(text), withParts(rule, this::shared));
        }
        return Schemas.reference(names.get(text));
    }

    /** A copy of a rule, in which each rule directly below it is changed. */
    private static Map<String, Object> withParts(Map<String, Object> rule, UnaryOperator<Map<String, Object>> change) {
        Map<String, Object> copy = new LinkedHashMap<>(rule);
        copy.replaceAll((keyword, part) -> {
            if (BY_NAME.contains(keyword)) {
                Map<String, Object> byName = new LinkedHashMap<>(Schemas.fields(part));
                byName.replaceAll((name, named) -> changed(named, change));
                return byName;
            }
            return NESTED.contains(keyword) ? changed(part, change) : part;
        });
        return copy;
    }

    private static Object changed(Object part, UnaryOperator<Map<String, Object>> change) {
        if (part instanceof List<?> several) {
            return several.stream().map(one -> changed(one, change)).toList();
        }
        return part instanceof Map<?, ?> ? change.apply(Schemas.fields(part)) : part;
    }
}
