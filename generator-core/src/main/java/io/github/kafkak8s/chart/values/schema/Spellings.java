package io.github.kafkak8s.chart.values.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Other ways to write a value, as --set-string and templated files have them: "3" for 3, warn for WARN, {} for []. They follow from the
 * value's schema. The schema allows them, and {@code _spellings.tpl} replaces them by the plain spelling.
 */
public final class Spellings {
    private static final String TYPE = "type";
    private static final String ENTRIES = "patternProperties";
    private static final String FIELDS = "properties";
    private static final String ITEMS = "items";

    private enum Kind {
        FLAG,
        INTEGER,
        BYTES,
        WORD,
        MAP,
        /** A map of texts, where a flag or a whole number can stand for its text. */
        TEXTS,
        LIST,
        OTHER
    }

    private Spellings() {}

    /** The schema with the other spellings. */
    public static Map<String, Object> allow(Map<String, Object> schema) {
        return switch (kind(schema)) {
            case FLAG ->
                Schemas.orType("boolean", Schemas.pattern("^(true|True|TRUE|false|False|FALSE)$", "true or false"));
            case INTEGER -> WholeNumbers.orText(schema);
            case BYTES -> schema.equals(Schemas.SIZE) ? Schemas.BYTES : schema;
            case WORD -> anyCase(schema);
            case MAP -> orEmptyList(schema);
            case TEXTS -> orEmptyList(withScalars(schema));
            case LIST -> orEmptyMap(withFields(schema));
            case OTHER -> schema;
        };
    }

    /** What the template needs to know: the name of a kind, the words of a choice, or for a list the types of its items' fields. */
    public static Optional<Object> type(Map<String, Object> schema) {
        Kind kind = kind(schema);
        return switch (kind) {
            case OTHER -> Optional.empty();
            case WORD -> Optional.of(schema.get("enum"));
            case LIST -> {
                Map<String, Object> types = new TreeMap<>();
                fields(schema).forEach((name, field) -> type(field).ifPresent(type -> types.put(name, type)));
                yield Optional.of(types);
            }
            default -> Optional.of(kind.name().toLowerCase(Locale.ROOT));
        };
    }

    /** A schema of a map that also allows an empty list. */
    public static Map<String, Object> orEmptyList(Map<String, Object> schema) {
        if (!schema.containsKey(TYPE)) {
            return schema;
        }
        Map<String, Object> wider = Schemas.orType("array", schema);
        wider.put("if", Schemas.ordered(TYPE, "array", "minItems", 1));
        wider.putIfAbsent("then", Schemas.never("a map, not a list"));
        return wider;
    }

    private static Kind kind(Map<String, Object> schema) {
        Object type = schema.getOrDefault(TYPE, "");
        if (schema.equals(Schemas.SIZE) || type.equals(Schemas.BYTES.get(TYPE))) {
            return Kind.BYTES;
        }
        if (schema.equals(Schemas.reference("affinity"))) {
            return Kind.MAP;
        }
        return switch ((type instanceof List<?> several ? several.get(0) : type).toString()) {
            case "boolean" -> Kind.FLAG;
            case "integer" -> Kind.INTEGER;
            case "string" -> schema.containsKey("enum") ? Kind.WORD : Kind.OTHER;
            case "object" -> schema.containsKey(FIELDS) ? Kind.MAP : Kind.TEXTS;
            // An empty list of peers admits everybody, so nothing else may stand for it.
            case "array" -> fieldsOfItems(schema).containsKey("podSelector") ? Kind.OTHER : Kind.LIST;
            default -> Kind.OTHER;
        };
    }

    /** Not more words in the enum: Helm's message and editors would list them all. */
    private static Map<String, Object> anyCase(Map<String, Object> schema) {
        List<?> words = (List<?>) schema.get("enum");
        List<String> others = words.stream()
                .map(Object::toString)
                .flatMap(word -> Stream.of(word.toLowerCase(Locale.ROOT), word.toUpperCase(Locale.ROOT)))
                .filter(word -> !words.contains(word))
                .toList();
        if (others.isEmpty()) {
            return schema;
        }
        return Schemas.ordered(
                TYPE,
                "string",
                // Editors do not offer the words of a condition.
                "examples",
                words,
                "if",
                Schemas.ordered("pattern", "^(" + String.join("|", others) + ")$"),
                "else",
                Schemas.ordered("enum", words));
    }

    /** YAML reads 1.0 as 1 and 1.10 as 1.1. So no entry can be a fraction, and no label, such as version, can be a number. */
    private static Map<String, Object> withScalars(Map<String, Object> schema) {
        Map<String, Object> entries = new LinkedHashMap<>(Schemas.fields(schema.getOrDefault(ENTRIES, Map.of())));
        entries.replaceAll((keys, any) -> {
            Map<String, Object> entry = new LinkedHashMap<>(Schemas.fields(any));
            if (entry.equals(Schemas.TEXT)) {
                Schemas.or("integer", -WholeNumbers.EXACT, WholeNumbers.EXACT, entry);
                return Schemas.orType("boolean", entry);
            }
            // A pattern alone lets any number pass, also as a password.
            entry.computeIfAbsent(TYPE, key -> entry.containsKey("pattern") ? "string" : null);
            return Schemas.orType("boolean", entry);
        });
        Map<String, Object> wider = new LinkedHashMap<>(schema);
        wider.put(ENTRIES, entries);
        return wider;
    }

    private static Map<String, Object> withFields(Map<String, Object> list) {
        Map<String, Object> wider = new LinkedHashMap<>(list);
        if (!fields(list).isEmpty()) {
            Map<String, Object> fields = new LinkedHashMap<>(fieldsOfItems(list));
            fields(list).forEach((name, field) -> {
                boolean isSection = List.of(Kind.MAP, Kind.TEXTS, Kind.LIST).contains(kind(field));
                fields.put(name, isSection ? Schemas.orNull(allow(field)) : allow(field));
            });
            Map<String, Object> item = new LinkedHashMap<>(Schemas.fields(list.get(ITEMS)));
            item.put(FIELDS, fields);
            wider.put(ITEMS, item);
        }
        return wider;
    }

    private static Map<String, Object> orEmptyMap(Map<String, Object> list) {
        Map<String, Object> wider = Schemas.orType("object", list);
        wider.put("if", Schemas.ordered(TYPE, "object", "minProperties", 1));
        wider.put("then", Schemas.never("a list, not a map"));
        return wider;
    }

    /** Without choices: conditions of the item's schema compare them with their plain spelling. */
    private static Map<String, Map<String, Object>> fields(Map<String, Object> list) {
        Map<String, Map<String, Object>> fields = new LinkedHashMap<>();
        fieldsOfItems(list).forEach((name, field) -> fields.put(name, Schemas.fields(field)));
        fields.values().removeIf(field -> List.of(Kind.WORD, Kind.OTHER).contains(kind(field)));
        return fields;
    }

    private static Map<String, Object> fieldsOfItems(Map<String, Object> list) {
        return Schemas.fields(Schemas.fields(list.getOrDefault(ITEMS, Map.of())).getOrDefault(FIELDS, Map.of()));
    }
}
