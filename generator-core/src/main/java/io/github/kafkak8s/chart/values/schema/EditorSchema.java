package io.github.kafkak8s.chart.values.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * values.schema.json: the keys, documentation and choices that editors offer. It refuses nothing, because Helm would then report only that
 * refusal, and run no template.
 */
public final class EditorSchema {
    private static final String PROPERTIES = "properties";
    private static final String EXAMPLES = "examples";

    private final Map<String, Object> definitions;

    private EditorSchema(Map<String, Object> definitions) {
        this.definitions = definitions;
    }

    /** The text of the file, for a schema with all rules. */
    public static String of(Map<String, Object> schema) {
        EditorSchema editor = new EditorSchema(Schemas.fields(schema.get("definitions")));
        Map<String, Object> root = Schemas.ordered("$schema", schema.get("$schema"));
        root.putAll(editor.offers(schema));
        Map<String, Object> sections = new LinkedHashMap<>(editor.definitions);
        sections.values().removeIf(definition -> !hasParts(Schemas.fields(definition)));
        sections.replaceAll((name, definition) -> editor.offers(Schemas.fields(definition)));
        root.put("definitions", sections);
        return Lines.of(root);
    }

    private Map<String, Object> offers(Map<String, Object> rule) {
        Map<String, Object> offers = new LinkedHashMap<>();
        if (rule.containsKey("description")) {
            offers.put("description", rule.get("description"));
        }
        if (rule.get("$ref") instanceof String reference) {
            Map<String, Object> target =
                    Schemas.fields(definitions.get(reference.substring(reference.lastIndexOf('/') + 1)));
            if (hasParts(target)) {
                offers.put("$ref", reference);
            }
        }
        if (rule.getOrDefault(EXAMPLES, rule.get("enum")) instanceof List<?> words) {
            offers.put(EXAMPLES, words.stream().filter(Objects::nonNull).toList());
        } else if (String.valueOf(rule.get("type")).contains("boolean")) {
            offers.put(EXAMPLES, List.of(true, false));
        }
        if (rule.containsKey("items")) {
            offers.put("items", offers(Schemas.fields(rule.get("items"))));
        }
        if (rule.containsKey(PROPERTIES)) {
            Map<String, Object> keys = new LinkedHashMap<>(Schemas.fields(rule.get(PROPERTIES)));
            keys.values().removeIf(key -> Schemas.fields(key).containsKey("const"));
            keys.replaceAll((name, key) -> offers(Schemas.fields(key)));
            offers.put(PROPERTIES, keys);
        }
        return offers;
    }

    private static boolean hasParts(Map<String, Object> rule) {
        return rule.containsKey(PROPERTIES) || rule.containsKey("items");
    }
}
