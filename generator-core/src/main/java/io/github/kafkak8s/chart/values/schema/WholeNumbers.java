package io.github.kafkak8s.chart.values.schema;

import io.github.kafkak8s.check.settings.BrokerKey.Range;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Schemas of broker settings that are whole numbers, with or without quotes. */
final class WholeNumbers {
    /** Helm reads numbers of a values file as floating-point ones: larger whole numbers need quotes. */
    static final long EXACT = 1L << 53;

    /** Names of what many keys have in common. */
    private static final Map<Range, String> SHARED = shared();

    private WholeNumbers() {}

    static Map<String, Object> definitions() {
        Map<String, Object> definitions = new LinkedHashMap<>();
        SHARED.forEach((range, name) -> definitions.put(name, inFull(range)));
        return definitions;
    }

    static Map<String, Object> schema(Range range) {
        return SHARED.containsKey(range) ? Schemas.reference(SHARED.get(range)) : inFull(range);
    }

    /** The schema of an integer, with a range or a list of numbers, that allows quotes. */
    static Map<String, Object> orText(Map<String, Object> integer) {
        if (integer.get("enum") instanceof List<?> numbers) {
            List<Object> both = new ArrayList<>(numbers);
            numbers.forEach(number -> both.add(number.toString()));
            return Schemas.ordered("enum", both);
        }
        long least = ((Number) integer.get("minimum")).longValue();
        long most = ((Number) integer.get("maximum")).longValue();
        Map<String, Object> schema = Schemas.orType("string", integer);
        // With a zero in front, YAML reads a number as octal: no text has one, so that quotes never change the meaning.
        String digits =
                pattern(BigInteger.valueOf(least), BigInteger.valueOf(most)).replace("0*", "");
        schema.put("pattern", "^(" + digits + ")$");
        schema.put("description", "a whole number from " + least + " to " + most);
        return schema;
    }

    private static Map<Range, String> shared() {
        Map<Range, String> shared = new LinkedHashMap<>();
        for (long most : List.of((long) Integer.MAX_VALUE, Long.MAX_VALUE)) {
            String type = most == Long.MAX_VALUE ? "Long" : "Int";
            shared.put(range(-most - 1, most), "any" + type);
            shared.put(range(0, most), "notNegative" + type);
            shared.put(range(1, most), "positive" + type);
        }
        return shared;
    }

    private static Range range(long least, long most) {
        return new Range(BigDecimal.valueOf(least), BigDecimal.valueOf(most), Optional.empty());
    }

    private static Map<String, Object> inFull(Range range) {
        BigInteger least = range.least().toBigIntegerExact();
        BigInteger most = range.most().toBigIntegerExact();
        String other = range.other().map(number -> "|" + number).orElse("");
        String says = "a whole number from " + least + " to " + most + other.replace("|", " or ");
        Map<String, Object> schema = Schemas.or(
                "integer",
                range.other()
                        .orElse(range.least())
                        .max(BigDecimal.valueOf(-EXACT))
                        .longValueExact(),
                range.most().min(BigDecimal.valueOf(EXACT)).longValueExact(),
                Schemas.pattern("^(" + pattern(least, most) + other + ")$" + ConfigSchema.REFERENCE, says));
        // Without those between that number and the others.
        return range.other()
                .map(number -> Schemas.except(
                        Schemas.integer(number.longValueExact() + 1, least.longValueExact() - 1), says, schema))
                .orElse(schema);
    }

    /** The numbers from one to another, as people write them: with a plus sign or zeros in front. */
    static String pattern(BigInteger least, BigInteger most) {
        List<String> patterns = new ArrayList<>();
        if (least.signum() < 0) {
            patterns.add("-0*("
                    + digits(
                            most.negate().max(BigInteger.ZERO).toString(),
                            least.negate().toString()) + ")");
        }
        if (most.signum() >= 0) {
            patterns.add("[+]?0*(" + digits(least.max(BigInteger.ZERO).toString(), most.toString()) + ")");
        }
        return String.join("|", patterns);
    }

    private static String digits(String least, String most) {
        int shorter = least.length();
        int longer = most.length();
        if (shorter == longer) {
            return asMany(least, most);
        }
        String between = longer - shorter < 2 ? "" : "|[1-9][0-9]{" + shorter + "," + (longer - 2) + "}";
        return asMany(least, "9".repeat(shorter)) + between + "|" + asMany("1" + "0".repeat(longer - 1), most);
    }

    /** Those with as many digits as both have. */
    private static String asMany(String least, String most) {
        int others = least.length() - 1;
        String zeros = "0".repeat(others);
        String nines = "9".repeat(others);
        String afterLeast = least.substring(1);
        String afterMost = most.substring(1);
        char first = least.charAt(0);
        char last = most.charAt(0);
        if (first == last && !(afterLeast.equals(zeros) && afterMost.equals(nines))) {
            return first + "(" + asMany(afterLeast, afterMost) + ")";
        }
        List<String> patterns = new ArrayList<>();
        if (!afterLeast.equals(zeros)) {
            patterns.add(first++ + "(" + asMany(afterLeast, nines) + ")");
        }
        if (!afterMost.equals(nines)) {
            patterns.add(last-- + "(" + asMany(zeros, afterMost) + ")");
        }
        if (first <= last) {
            patterns.add("[" + first + "-" + last + "]" + (others == 0 ? "" : "[0-9]{" + others + "}"));
        }
        return String.join("|", patterns);
    }
}
