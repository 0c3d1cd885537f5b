package io.github.kafkak8s.check.settings;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One row of a table of broker keys.
 *
 * @param name the key
 * @param type the type in Kafka's {@code ConfigDef}
 * @param valid the accepted values, as {@code [0,...,1]}, {@code [1,...] or -1}, {@code [a, b]}, {@code [a, b] or nothing} or {@code
 *     non-empty string}; empty if any value of the type is accepted
 * @param standard the default of a numeric key; empty if there is none
 */
public record BrokerKey(String name, String type, String valid, String standard) {
    private static final Pattern RANGE =
            Pattern.compile("\\[(-?[0-9.]+?),\\.\\.\\.(?:,(-?[0-9.]+))?](?: or (-?[0-9]+))?");
    private static final String OR_NOTHING = " or nothing";
    private static final String NOT_EMPTY = "non-empty string";
    private static final String CLASS = "[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*";
    /** Matches one item, or a comma-separated list without empty items. */
    private static final String WORDS = "[^,]*|[^,]*[^, ][^,]*(,[^,]*[^, ][^,]*)*";

    /**
     * The range of numbers that a key accepts.
     *
     * @param other one more accepted number outside the range
     */
    public record Range(BigDecimal least, BigDecimal most, Optional<BigDecimal> other) {}

    /** Whether the key's value is a secret. */
    public boolean isSecret() {
        return "PASSWORD".equals(type);
    }

    /** The range of numbers that the key accepts; empty for other types, and for floating-point keys without a limit. */
    public Optional<Range> range() {
        BigDecimal most = BigDecimal.valueOf(widest());
        Matcher range = RANGE.matcher(valid);
        if (range.matches()) {
            return Optional.of(new Range(
                    new BigDecimal(range.group(1)),
                    range.group(2) == null ? most : new BigDecimal(range.group(2)),
                    Optional.ofNullable(range.group(3)).map(BigDecimal::new)));
        }
        return Set.of("SHORT", "INT", "LONG").contains(type)
                ? Optional.of(new Range(most.negate().subtract(BigDecimal.ONE), most, Optional.empty()))
                : Optional.empty();
    }

    /** The largest whole number of the key's type. */
    private long widest() {
        return switch (type) {
            case "SHORT" -> Short.MAX_VALUE;
            case "INT" -> Integer.MAX_VALUE;
            default -> Long.MAX_VALUE;
        };
    }

    /** The regular expressions that a value must match. They do not cover {@link #choices}. */
    public List<String> patterns() {
        List<String> patterns = new ArrayList<>();
        BrokerChecks.pattern(name).ifPresent(patterns::add);
        if (type.equals("CLASS")) {
            patterns.add(CLASS);
        }
        if (type.equals("LIST")) {
            patterns.add(WORDS);
        }
        if (valid.equals(NOT_EMPTY)) {
            patterns.add(".*[^ ].*");
        }
        return patterns;
    }

    /** The words allowed as the value, or as the items of a list; empty if any text is accepted. */
    public List<String> choices() {
        return !valid.startsWith("[") || RANGE.matcher(valid).matches()
                ? List.of()
                : List.of(valid.substring(1, valid.indexOf(']')).split(", ", -1));
    }

    /** Whether the value may also be empty, instead of one of the {@link #choices}. */
    public boolean isOptional() {
        return valid.endsWith(OR_NOTHING);
    }

    /** The reason why a value is invalid, for a message; empty if the value is valid. */
    public Optional<String> complaint(String value) {
        return byType(value).or(() -> BrokerChecks.complaint(name, value));
    }

    private Optional<String> byType(String value) {
        return switch (type) {
            case "BOOLEAN" ->
                "true".equals(value) || "false".equals(value)
                        ? Optional.empty()
                        : Optional.of(
                                value.matches("(?i)true|false")
                                        ? "must be written in lower case"
                                        : "is neither true nor false");
            case "SHORT", "INT", "LONG" -> whole(value);
            case "DOUBLE" -> number(value);
            default -> text(value);
        };
    }

    private Optional<String> whole(String value) {
        if (!value.matches(BrokerKeys.WHOLE)) {
            return Optional.of("is not a whole number"
                    + Units.of(name)
                            .map(unit -> ". Write the number of " + unit + ", without a unit")
                            .orElse(""));
        }
        BigDecimal number = new BigDecimal(value);
        BigDecimal most = BigDecimal.valueOf(widest());
        return number.compareTo(most) > 0 || number.compareTo(most.negate().subtract(BigDecimal.ONE)) < 0
                ? Optional.of("is out of range for Kafka's type " + type)
                : range(number);
    }

    private Optional<String> number(String value) {
        if (!value.matches("[ -~]*")) {
            return Optional.of("is not a number");
        }
        try {
            return range(new BigDecimal(value));
        } catch (NumberFormatException notANumber) {
            return Optional.of("is not a number");
        }
    }

    private Optional<String> range(BigDecimal number) {
        Matcher range = RANGE.matcher(valid);
        if (!range.matches()) {
            return Optional.empty();
        }
        String least = range.group(1);
        String most = range.group(2);
        String other = range.group(3);
        boolean less = number.compareTo(new BigDecimal(least)) < 0;
        boolean more = most != null && number.compareTo(new BigDecimal(most)) > 0;
        if ((!less && !more) || (other != null && number.compareTo(new BigDecimal(other)) == 0)) {
            return Optional.empty();
        }
        if (other != null) {
            return Optional.of("is neither " + other + " nor " + (most == null ? "at least " : "from ") + least
                    + (most == null ? "" : " to " + most));
        }
        return Optional.of(less ? "is less than " + least : "is more than " + most);
    }

    private Optional<String> text(String value) {
        if (valid.equals(NOT_EMPTY) && value.isBlank()) {
            return Optional.of("is empty");
        }
        if (type.equals("LIST") && !value.matches(WORDS)) {
            return Optional.of("contains an empty list item");
        }
        if (type.equals("CLASS") && !value.matches(CLASS)) {
            return Optional.of("is not a valid class name");
        }
        List<String> words = type.equals("LIST") ? List.of(value.split(",", -1)) : List.of(value);
        List<String> choices = choices();
        return choices.isEmpty()
                        || (value.isEmpty() && isOptional())
                        || words.stream().map(String::strip).allMatch(choices::contains)
                ? Optional.empty()
                : Optional.of("is not one of " + String.join(", ", choices));
    }
}
