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
 * @param type type in Kafka's {@code ConfigDef}
 * @param valid what it accepts, as {@code [0,...,1]}, {@code [1,...] or -1}, {@code [a, b]}, {@code [a, b] or nothing} or
 *     {@code non-empty string}; empty if any value of the type will do
 * @param standard the default of a number; empty if there is none
 */
public record BrokerKey(String name, String type, String valid, String standard) {
    private static final Pattern RANGE =
            Pattern.compile("\\[(-?[0-9.]+?),\\.\\.\\.(?:,(-?[0-9.]+))?](?: or (-?[0-9]+))?");
    private static final String OR_NOTHING = " or nothing";
    private static final String NOT_EMPTY = "non-empty string";
    private static final String CLASS = "[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*";
    /** One word, or several with a comma between two. */
    private static final String WORDS = "[^,]*|[^,]*[^, ][^,]*(,[^,]*[^, ][^,]*)*";

    /**
     * Numbers that a value may be.
     *
     * @param other one more, outside of them
     */
    public record Range(BigDecimal least, BigDecimal most, Optional<BigDecimal> other) {}

    /** Whether nobody may read its value. */
    public boolean isSecret() {
        return "PASSWORD".equals(type);
    }

    /** The numbers that it may be; empty for other types, and for fractions without a limit. */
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

    /** The greatest whole number of its type. */
    private long widest() {
        return switch (type) {
            case "SHORT" -> Short.MAX_VALUE;
            case "INT" -> Integer.MAX_VALUE;
            default -> Long.MAX_VALUE;
        };
    }

    /** Regular expressions that a text must match, without the words of {@link #choices}. */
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

    /** The words of which a value must be one, or a list of them; empty if any text will do. */
    public List<String> choices() {
        return !valid.startsWith("[") || RANGE.matcher(valid).matches()
                ? List.of()
                : List.of(valid.substring(1, valid.indexOf(']')).split(", ", -1));
    }

    /** Whether it may also have none of its {@link #choices}. */
    public boolean isOptional() {
        return valid.endsWith(OR_NOTHING);
    }

    /** What is wrong with a value, as a sentence; empty if nothing is. */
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
