package io.github.kafkak8s.records;

import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Constants of enums as Kubernetes and Kafka spell them, and values as messages spell them. */
public final class Spelling {
    private static final Pattern WORD = Pattern.compile("([A-Z])([A-Z]*)_?");

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS, ChronoUnit.MILLIS);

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

    /** A text as a string literal, for Java code that a message advises. */
    public static String literal(String text) {
        return "\""
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r") + "\"";
    }
}
