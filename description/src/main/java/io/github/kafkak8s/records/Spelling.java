package io.github.kafkak8s.records;

import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Constants of enums as Kubernetes and Kafka spell them, and values as messages spell them. */
public final class Spelling {
    private static final Pattern WORD = Pattern.compile("([A-Z])([A-Z]*)_?");

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS, ChronoUnit.MILLIS);

    private static final int MOST_EDITS = 3;

    private Spelling() {}

    /** {@code IfNotPresent} for {@code IF_NOT_PRESENT}. */
    public static String camelCase(Enum<?> constant) {
        return WORD.matcher(constant.name())
                .replaceAll(word -> word.group(1) + word.group(2).toLowerCase(Locale.ROOT));
    }

    /** {@code 1 broker} or {@code 3 brokers}, for a noun whose plural ends with an added "s". */
    public static String count(Number number, String noun) {
        return number + " " + noun + (number.toString().matches("-?1") ? "" : "s");
    }

    /** {@code 90 seconds} for {@code PT1M30S}: in the largest unit that gives a whole number. */
    public static String duration(Duration time) {
        if (time.isZero()) {
            return "0 seconds";
        }
        BigInteger nanos = BigInteger.valueOf(time.toSeconds())
                .multiply(BigInteger.TEN.pow(9))
                .add(BigInteger.valueOf(time.toNanosPart()));
        for (ChronoUnit unit : UNITS) {
            BigInteger[] parts = nanos.divideAndRemainder(
                    BigInteger.valueOf(unit.getDuration().toNanos()));
            if (parts[1].signum() == 0) {
                String plural =
                        unit == ChronoUnit.MILLIS ? "milliseconds" : unit.name().toLowerCase(Locale.ROOT);
                return count(parts[0], plural.substring(0, plural.length() - 1));
            }
        }
        return count(nanos, "nanosecond");
    }

    /** The name that differs from a wrong name in the fewest characters, if one differs in at most {@code most}. */
    public static Optional<String> nearest(String wrong, Stream<String> names, int most) {
        return names.filter(name -> Math.abs(name.length() - wrong.length()) <= most)
                .map(name -> Map.entry(name, edits(wrong, name)))
                .filter(entry -> entry.getValue() <= most)
                .min(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
    }

    /** The question for the name that somebody probably meant, with a blank before it. Empty if no name is similar. */
    public static String didYouMean(String wrong, Stream<String> names) {
        return nearest(wrong, names, Math.min(MOST_EDITS, 1 + wrong.length() / 4))
                .map(name -> " Did you mean " + literal(name) + "?")
                .orElse("");
    }

    /** The Levenshtein distance. */
    private static int edits(String from, String to) {
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }

    /** A text as a string literal, for Java code that a message advises. */
    public static String literal(String text) {
        return "\""
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r") + "\"";
    }
}
