package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Spelling;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;

/** Texts of typed values, each within what its key can hold. */
final class ValueTexts {
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private ValueTexts() {}

    /** A number of at least {@code least}. */
    static String whole(String method, long number, long least) {
        return whole(method, number, least, Long.MAX_VALUE);
    }

    /** A number from {@code least} to {@code most}. */
    static String whole(String method, long number, long least, long most) {
        if (number < least || number > most) {
            return refused(method, number, number < least ? "less than " + least : "more than " + most);
        }
        return Long.toString(number);
    }

    /** Copies of a topic, which Kafka keeps as a {@code SHORT}. */
    static String copies(String method, int copies) {
        return whole(method, copies, 1, Short.MAX_VALUE);
    }

    /** A word of an enum, as Kafka spells it. */
    static String word(String method, Enum<?> word) {
        return notNull(method, word).toString();
    }

    /** The bytes of a size from {@code least} bytes on. */
    static String longSize(String method, Size size, long least) {
        return notNull(method, size).bytes() < least
                ? refused(method, size, "less than " + least + " bytes")
                : Long.toString(size.bytes());
    }

    /** The bytes of a size from {@code least} bytes to what an {@code INT} holds. */
    static String size(String method, Size size, long least) {
        if (notNull(method, size).bytes() > Integer.MAX_VALUE) {
            return refused(
                    method,
                    size,
                    "more than " + Integer.MAX_VALUE + " bytes, the maximum for this setting; use at most 2047Mi");
        }
        return longSize(method, size, least);
    }

    /** A time in the unit with which the key ends, at least {@code least} of them, of a key of type {@code LONG}. */
    static String time(String method, String key, Duration time, long least) {
        return time(method, key, time, least, Long.MAX_VALUE);
    }

    /** The same for a key of type {@code INT}. */
    static String intTime(String method, String key, Duration time, long least) {
        return time(method, key, time, least, Integer.MAX_VALUE);
    }

    static <T> T notNull(String method, T value) {
        return Objects.requireNonNull(value, () -> "config." + method + " is null");
    }

    static String refused(String method, Object value, String rule) {
        Object shown = value instanceof Duration time ? Spelling.duration(time) : value;
        return WrongSettings.refuse("config." + method + ": " + shown + " is " + rule);
    }

    private static String time(String method, String key, Duration time, long least, long most) {
        ChronoUnit unit = unit(key);
        String units = unit == ChronoUnit.MILLIS ? "milliseconds" : unit.name().toLowerCase(Locale.ROOT);
        Duration shortest = unit.getDuration().multipliedBy(least);
        if (notNull(method, time).compareTo(shortest) < 0) {
            return refused(method, time, "less than " + Spelling.duration(shortest) + ", the minimum for " + key);
        }
        if (time.compareTo(LONGEST) > 0) {
            return refused(method, time, "more than 100 years");
        }
        long number = time.dividedBy(unit.getDuration());
        if (!unit.getDuration().multipliedBy(number).equals(time)) {
            return refused(method, time, "not a whole number of " + units + ", the unit of " + key);
        }
        if (number > most) {
            return refused(method, time, "more than " + most + " " + units + ", the maximum for " + key);
        }
        return Long.toString(number);
    }

    private static ChronoUnit unit(String key) {
        return switch (key.substring(key.lastIndexOf('.') + 1)) {
            case "ms" -> ChronoUnit.MILLIS;
            case "seconds" -> ChronoUnit.SECONDS;
            case "minutes" -> ChronoUnit.MINUTES;
            default -> throw new IllegalArgumentException(key + " names no unit");
        };
    }
}
