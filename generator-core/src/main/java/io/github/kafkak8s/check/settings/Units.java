package io.github.kafkak8s.check.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Converts between the units that end the names of Kafka's keys. A key with another unit means the same setting, with another number. */
final class Units {
    /** The units of time in milliseconds, the most common units first. */
    private static final Map<String, Long> TIMES = new LinkedHashMap<>();

    private static final Map<String, Long> SIZES = Map.of("bytes", 1L, "kb", 1L << 10, "mb", 1L << 20, "gb", 1L << 30);

    static {
        TIMES.put("ms", 1L);
        TIMES.put("minutes", 60_000L);
        TIMES.put("hours", 3_600_000L);
        TIMES.put("seconds", 1000L);
        TIMES.put("days", 86_400_000L);
    }

    private Units() {}

    /** Converts a setting to the unit of an existing key: {@code log.retention.ms=604800000} for {@code log.retention.days} and 7. */
    static Optional<String> convert(String key, String value, Predicate<String> isKey) {
        int dot = key.lastIndexOf('.');
        String unit = key.substring(dot + 1);
        Map<String, Long> units = TIMES.containsKey(unit) ? TIMES : SIZES;
        // Forever is -1 in every unit.
        if (key.contains("retention.") && value.equals("-1")) {
            return inOtherUnit(key, isKey).map(other -> other + "=-1");
        }
        if (dot < 0 || !units.containsKey(unit) || !value.matches("[0-9]{1,12}")) {
            return Optional.empty();
        }
        long amount = Long.parseLong(value) * units.get(unit);
        return units.entrySet().stream()
                .filter(other -> isKey.test(key.substring(0, dot + 1) + other.getKey()))
                .filter(other -> amount % other.getValue() == 0)
                .map(other -> key.substring(0, dot + 1) + other.getKey() + "=" + amount / other.getValue())
                .findFirst();
    }

    /** The existing key with another unit: {@code log.retention.ms} for {@code log.retention.days}. Never returns a size for a time. */
    static Optional<String> inOtherUnit(String key, Predicate<String> isKey) {
        String stem = key.substring(0, key.lastIndexOf('.') + 1);
        String unit = key.substring(stem.length());
        Map<String, Long> units = TIMES.containsKey(unit) ? TIMES : SIZES;
        return units.keySet().stream()
                .filter(other -> units.containsKey(unit))
                .map(other -> stem + other)
                .filter(isKey)
                .findFirst();
    }

    /** The unit with which a key ends, as a word. */
    static Optional<String> of(String key) {
        String unit = key.substring(key.lastIndexOf('.') + 1);
        return Optional.of(unit)
                .filter(word -> TIMES.containsKey(word) || word.equals("bytes"))
                .map(word -> word.equals("ms") ? "milliseconds" : word);
    }
}
