package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.foreign.OtherCharts;
import io.github.kafkak8s.chart.values.schema.Affinity;
import io.github.kafkak8s.chart.values.schema.ConfigSchema;
import io.github.kafkak8s.chart.values.schema.EditorSchema;
import io.github.kafkak8s.chart.values.schema.RulesFile;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.schema.Spellings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JSON schema of all values: closed, so that a misspelled key fails at the installation. */
public final class ValuesSchema {
    private ValuesSchema() {}

    /** The schema for editors, and the rules that the templates check: text by the name of the file. */
    public static Map<String, String> files(List<ChartValue> values) {
        Map<String, Object> schema = of(values);
        return Map.of("values.schema.json", EditorSchema.of(schema), RulesFile.NAME, RulesFile.of(schema));
    }

    private static Map<String, Object> of(List<ChartValue> values) {
        Map<String, Object> root = Schemas.closed(new LinkedHashMap<>());
        for (ChartValue value : values) {
            Object format = value.schema().get("description");
            String doc = value.doc() + (format == null ? "" : " Format: " + format + ".");
            put(root, value.path(), Spellings.allow(value.schema()), doc);
        }
        Map<String, Object> properties = Schemas.fields(root.get("properties"));
        // Other charts of an umbrella chart have values of their own there.
        Schemas.fields(properties.get("global")).remove("additionalProperties");
        // Not as text: Helm ignores a condition that is no boolean, and installs the chart.
        properties.put(
                "enabled",
                Schemas.ordered(
                        "type",
                        "boolean",
                        "description",
                        "Only for use in an umbrella chart. Set to false to leave this chart out."
                                + " This works only if the dependency in the umbrella's Chart.yaml has condition: <subchart>.enabled."));
        // No value of a description: it lets an upgrade pass, and changes nothing that is rendered.
        properties.put(KnownValues.ACCEPTED_CHANGES, Schemas.orNull(withReasons(Schemas.acceptedChanges())));
        put(
                root,
                "umbrellaKeys",
                Spellings.allow(Schemas.listOf(Schemas.TEXT)),
                "Keys in this chart's section that only an umbrella chart reads. This chart ignores them.");
        properties.put(
                "valuesOf",
                Schemas.ordered(
                        "type", "object",
                        "additionalProperties", Schemas.FLAG,
                        "description", "Set by kafka-k8s. Do not change it."));
        new KnownValues(values).accept(root);
        OtherCharts.admit(root);
        Schemas.allow("^x-", Schemas.ordered("description", "A place for YAML anchors. The chart ignores it."), root);
        Map<String, Object> definitions = ConfigSchema.definitions();
        definitions.putAll(Affinity.definitions());
        definitions.put("affinity", Spellings.orEmptyList(Schemas.fields(definitions.get("affinity"))));
        definitions.replaceAll((name, definition) -> withReasons(Schemas.fields(definition)));
        Map<String, Object> schema = Schemas.ordered("$schema", "http://json-schema.org/draft-07/schema#");
        schema.putAll(root);
        schema.put("definitions", definitions);
        return schema;
    }

    /** Where a pattern has a description, the message contains that description instead of the pattern. */
    static Map<String, Object> withReasons(Map<String, Object> schema) {
        Map<String, Object> reasons = new LinkedHashMap<>();
        schema.forEach((key, part) -> {
            if (key.equals("pattern") && schema.get("description") != null && !schema.containsKey("if")) {
                reasons.put("if", Schemas.ordered("pattern", part));
                reasons.put("else", Schemas.never((String) schema.get("description")));
            } else {
                reasons.put(key, part instanceof Map<?, ?> ? withReasons(Schemas.fields(part)) : part);
            }
        });
        return reasons;
    }

    /**
     * Adds the schema of a value. No value and no section is required, and all can be null: --reuse-values of Helm keeps those of an older
     * chart, without what is new.
     */
    static void put(Map<String, Object> root, String path, Map<String, Object> schema, String doc) {
        Map<String, Object> described = Schemas.orNull(withReasons(schema));
        described.put("description", doc);
        if (described.get("patternProperties") instanceof Map<?, ?> entries) {
            Schemas.fields(entries).replaceAll((keys, entry) -> Schemas.orNull(entry));
        }
        Map<String, Object> at = Schemas.fields(root.get("properties"));
        String[] keys = path.split("\\.", -1);
        for (String section : List.of(keys).subList(0, keys.length - 1)) {
            Object next = at.computeIfAbsent(section, name -> Schemas.orNull(Schemas.closed(new LinkedHashMap<>())));
            at = Schemas.fields(Schemas.fields(next).get("properties"));
        }
        at.put(keys[keys.length - 1], described);
    }
}
