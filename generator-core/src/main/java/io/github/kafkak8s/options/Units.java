package io.github.kafkak8s.options;

import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes times and sizes in the largest unit that gives a whole number, such as {@code 30d} for 2592000000 ms. */
public final class Units {
    /** The first of these keys that is set decides. */
    static final List<String> RETENTION_KEYS =
            List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

    private static final List<Map.Entry<String, Duration>> TIMES = List.of(
            Map.entry("d", Duration.ofDays(1)),
            Map.entry("h", Duration.ofHours(1)),
            Map.entry("m", Duration.ofMinutes(1)),
            Map.entry("s", Duration.ofSeconds(1)));
    private static final Map<String, ChronoUnit> SUFFIXES =
            Map.of("ms", ChronoUnit.MILLIS, "minutes", ChronoUnit.MINUTES, "hours", ChronoUnit.HOURS);
    private static final Pattern AMOUNT = Pattern.compile("[1-9][0-9]{0,14}");

    private Units() {}

    /** The value of a Kafka setting. The end of its key names its unit. */
    public static String of(String key, String value) {
        String suffix = key.substring(key.lastIndexOf('.') + 1);
        if (!AMOUNT.matcher(value).matches() || suffix.equals(key)) {
            return value;
        }
        if (SUFFIXES.containsKey(suffix)) {
            return of(Duration.of(Long.parseLong(value), SUFFIXES.get(suffix)));
        }
        return suffix.equals("bytes") ? new Size(Long.parseLong(value)).toString() : value;
    }

    static String of(Duration time) {
        for (Map.Entry<String, Duration> unit : TIMES) {
            long seconds = unit.getValue().toSeconds();
            if (!time.isZero() && time.toNanosPart() == 0 && time.toSeconds() % seconds == 0) {
                return time.toSeconds() / seconds + unit.getKey();
            }
        }
        return time.toMillis() + "ms";
    }

    /** How long brokers with these settings keep records. */
    public static String retention(Map<String, String> settings) {
        return RETENTION_KEYS.stream()
                .filter(settings::containsKey)
                .findFirst()
                .map(key -> settings.get(key).equals("-1") ? "unlimited" : of(key, settings.get(key)))
                .orElse("7d");
    }

    /** Whether {@link #retention} covers this key. */
    public static boolean isRetention(String key) {
        return RETENTION_KEYS.contains(key);
    }
}
