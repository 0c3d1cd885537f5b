package io.github.kafkak8s.chart.values.schema;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.pods.MetadataRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** JSON schemas of values. Their patterns keep out whatever could leave its place in a template. */
public final class Schemas {
    public static final Map<String, Object> FLAG = ordered("type", "boolean");

    private static final String DECIMALS = "([.][0-9]{1,9})?";

    /** All that fits into 63 bits, and not 0. */
    private static final String QUANTITY = "[1-9][0-9]{0,11}" + DECIMALS + "(Ki|Mi|k|M)|[1-9][0-9]{0,8}" + DECIMALS
            + "(Gi|G)|[1-9][0-9]{0,5}" + DECIMALS + "(Ti|T)|[1-9][0-9]{0,2}" + DECIMALS
            + "(Pi|P)|0?[.]0{0,8}[1-9][0-9]{0,8}([KMGTP]i|[kMGTP])";

    private static final String SIZE_SAYS = "a number with the unit Ki, Mi, Gi, Ti, k, M, G or T, such as 8Gi";

    /** A Kubernetes quantity of bytes with a unit. */
    public static final Map<String, Object> SIZE = pattern("^(" + QUANTITY + ")$", SIZE_SAYS);

    /** A quantity of bytes, with or without a unit: it must be quoted wherever it stands. */
    public static final Map<String, Object> BYTES = bytes("^(" + QUANTITY + "|[1-9][0-9]{0,17})$");

    public static final Map<String, Object> OPTIONAL_BYTES = bytes("^(" + QUANTITY + "|[1-9][0-9]{0,17})?$");

    private static final String CORES =
            "[1-9][0-9]{0,8}m?|[1-9][0-9]{0,3}[.][0-9]{1,3}|0?[.]([1-9][0-9]{0,2}|0[1-9][0-9]?|00[1-9])";

    private static final String CORES_SAY = "cores or millicores, such as 2, 0.5 or 500m";
    public static final Map<String, Object> CPU = or("number", 0.001, 1000, pattern("^(" + CORES + ")$", CORES_SAY));
    public static final Map<String, Object> OPTIONAL_CPU =
            or("number", 0.001, 1000, pattern("^(" + CORES + ")?$", CORES_SAY));
    public static final Map<String, Object> TEXT = ordered("type", "string");

    /** Why a key is refused, after the words "must be". */
    public static final String SET_BY_CHART = "removed, because the chart sets it";

    private static final String DESCRIBED = "removed, because it is set in the Java description";

    private static final String LABEL_VALUE = "^(" + Grammar.LABEL_NAME + ")?$";
    private static final String LABEL_KEY = "(" + Grammar.SUBDOMAIN + "/)?" + Grammar.LABEL_NAME;

    /** A DNS name, possibly of several labels. */
    public static final Map<String, Object> DNS_NAME = pattern("^" + Grammar.SUBDOMAIN + "$", "a DNS name");

    /** A DNS name that is no address. */
    public static final Map<String, Object> HOST =
            pattern("^" + Grammar.HOST + "$", "a DNS name whose last part begins with a letter");

    /** Where clients without TLS connect. */
    public static final Map<String, Object> ADDRESS =
            pattern("^(" + Grammar.SUBDOMAIN + "|" + Grammar.IPV6 + ")$", "a DNS name or an IP address");

    /** What a certificate can name. */
    public static final Map<String, Object> CERTIFIED_ADDRESS = pattern(
            "^(" + Grammar.HOST + "|" + Grammar.IPV4 + "|" + Grammar.IPV6 + ")$", "a DNS name or an IP address");

    public static final Map<String, Object> OPTIONAL_DNS_NAME =
            pattern("^(" + Grammar.SUBDOMAIN + ")?$", "a DNS name, or empty");

    private Schemas() {}

    public static Map<String, Object> pattern(String pattern, String description) {
        return ordered("type", "string", "pattern", pattern, "description", description);
    }

    /** Refuses any value, for a reason that follows the words "must be" in the message. */
    public static Map<String, Object> never(String reason) {
        return ordered("const", reason);
    }

    /** A {@link #pattern} without what another schema takes, for a reason that the message contains. */
    public static Map<String, Object> except(Map<String, Object> refused, String reason, Map<String, Object> pattern) {
        // The pattern becomes an "if".
        pattern.put("then", ordered("if", refused, "then", never(reason)));
        return pattern;
    }

    /** A text, or a number of the given type without quotes. */
    public static Map<String, Object> or(String type, Number least, Number most, Map<String, Object> text) {
        text.putAll(ordered("type", List.of("string", type), "minimum", least, "maximum", most));
        return text;
    }

    private static Map<String, Object> bytes(String pattern) {
        return or("integer", 1, WholeNumbers.EXACT, pattern(pattern, SIZE_SAYS));
    }

    /** By null a release removes a setting that another file of values has. */
    public static Map<String, Object> orNull(Object schema) {
        Map<String, Object> nullable = new LinkedHashMap<>(fields(schema));
        nullable.computeIfPresent("type", (key, type) -> and(type, "null"));
        nullable.computeIfPresent("enum", (key, words) -> and(words, null));
        nullable.computeIfPresent("anyOf", (key, schemas) -> and(schemas, ordered("type", "null")));
        return nullable;
    }

    /** A copy that allows one more type. */
    public static Map<String, Object> orType(String type, Map<String, Object> schema) {
        Map<String, Object> wider = new LinkedHashMap<>(schema);
        wider.computeIfPresent("type", (key, types) -> and(types, type));
        return wider;
    }

    private static List<Object> and(Object oneOrSeveral, Object more) {
        List<Object> all = new ArrayList<>(oneOrSeveral instanceof List<?> several ? several : List.of(oneOrSeveral));
        if (!all.contains(more)) {
            all.add(more);
        }
        return all;
    }

    public static Map<String, Object> integer(long least, long most) {
        return ordered("type", "integer", "minimum", least, "maximum", most);
    }

    public static Map<String, Object> choice(List<String> words) {
        return ordered("type", "string", "enum", words);
    }

    /** Labels by key; those of the generator, and some of the description, cannot be replaced. */
    public static Map<String, Object> labels(Set<String> described) {
        return withoutDescribed(described, without(MetadataRules.OWN_LABELS, SET_BY_CHART, selector()));
    }

    /** Labels of other objects, which may be anybody's. */
    public static Map<String, Object> selector() {
        return texts("^" + LABEL_KEY + "$", labelValue());
    }

    /** Annotations of an object that has none of the generator's. */
    public static Map<String, Object> anyAnnotations() {
        return without(
                MetadataRules.HOOKS,
                "removed, because Helm or Argo CD would treat the object as a hook, and delete it",
                texts("^" + LABEL_KEY + "$", TEXT));
    }

    /** Annotations by key; those of the generator, and some of the description, cannot be replaced. */
    public static Map<String, Object> annotations(String own, String reason, Set<String> described) {
        return withoutDescribed(described, without(own, reason, anyAnnotations()));
    }

    private static Map<String, Object> withoutDescribed(Set<String> described, Map<String, Object> texts) {
        return described.isEmpty() ? texts : without(keys(described), DESCRIBED, texts);
    }

    /** Such a map that may repeat what the description says. */
    public static Map<String, Object> repeating(Map<String, String> described, Map<String, Object> texts) {
        described.forEach((key, text) -> only(
                keys(Set.of(key)),
                ordered("if", ordered("enum", Arrays.asList(text, null)), "else", never(DESCRIBED)),
                texts));
        return texts;
    }

    private static String keys(Set<String> keys) {
        return "^(" + String.join("|", keys).replace(".", "\\.") + ")$";
    }

    public static Map<String, Object> labelValue() {
        return pattern(LABEL_VALUE, "at most 63 letters, digits, \".\", \"_\" and \"-\"");
    }

    public static Map<String, Object> labelKey() {
        return pattern("^" + LABEL_KEY + "$", "a label key such as example.com/team");
    }

    /** What the description says is allowed, whatever the pattern. */
    public static Map<String, Object> orStandard(String standard, Map<String, Object> schema) {
        return standard.matches((String) schema.get("pattern"))
                ? schema
                : ordered("anyOf", List.of(ordered("enum", List.of(standard)), schema));
    }

    /** Texts by text. */
    public static Map<String, Object> texts(String keys, Map<String, Object> value) {
        return ordered("type", "object", "additionalProperties", false, "patternProperties", ordered(keys, value));
    }

    public static Map<String, Object> listOf(Map<String, Object> items) {
        return ordered("type", "array", "items", items);
    }

    /** A list whose items differ. */
    public static Map<String, Object> setOf(Map<String, Object> items) {
        return ordered("type", "array", "items", items, "uniqueItems", true);
    }

    /** DNS names that differ. */
    public static Map<String, Object> names() {
        return setOf(DNS_NAME);
    }

    /** Names of Secrets, each alone or as a pod has it. */
    public static Map<String, Object> secretNames() {
        Map<String, Object> item = closed(ordered("name", DNS_NAME), "name");
        item.putAll(
                pattern((String) DNS_NAME.get("pattern"), "the name of a Secret, or a map such as {name: registry}"));
        item.put("type", List.of("object", "string"));
        return setOf(item);
    }

    /** What a refused upgrade names. */
    public static Map<String, Object> acceptedChanges() {
        // An empty text is what --set makes of {}.
        Map<String, Object> change = pattern(
                "^([a-z-]+:[a-z0-9.-]+(:[a-z0-9.-]+)?)?$",
                "the name of a refused change, such as storage:kafka-broker");
        return ordered(
                "type",
                "array",
                "description",
                "Changes that the chart refuses, but that you want to make anyway. Copy their names from the error"
                        + " message of helm upgrade.",
                "items",
                change);
    }

    /** Such a map without some keys, for a reason that the message contains. */
    public static Map<String, Object> without(String keys, String reason, Map<String, Object> texts) {
        return only(keys, never(reason), texts);
    }

    /** Such a map where the values of some keys must satisfy one more schema. */
    public static Map<String, Object> only(String keys, Map<String, Object> schema, Map<String, Object> texts) {
        Map<String, Object> patterns = ordered(keys, schema);
        patterns.putAll(fields(texts.get("patternProperties")));
        texts.put("patternProperties", patterns);
        return texts;
    }

    /** Lets an object have further keys, which editors do not offer. */
    public static void allow(String keys, Map<String, Object> schema, Map<String, Object> object) {
        fields(object.computeIfAbsent("patternProperties", key -> new LinkedHashMap<>()))
                .put(keys, schema);
    }

    /** An object with these fields and no other. */
    public static Map<String, Object> closed(Map<String, Object> properties, String... required) {
        Map<String, Object> schema = ordered("type", "object", "additionalProperties", false, "properties", properties);
        if (required.length > 0) {
            schema.put("required", List.of(required));
        }
        return schema;
    }

    /** An object where a field, if there is one, satisfies a keyword. */
    public static Map<String, Object> having(String field, String keyword, Object operand) {
        return ordered("properties", ordered(field, ordered(keyword, operand)));
    }

    /** What one of the schema's definitions says. */
    public static Map<String, Object> reference(String definition) {
        return ordered("$ref", "#/definitions/" + definition);
    }

    /** A part of a schema, which consists of maps by text. */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> fields(Object part) {
        return (Map<String, Object>) part;
    }

    /** Keys and values in turn. */
    public static Map<String, Object> ordered(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }
}
