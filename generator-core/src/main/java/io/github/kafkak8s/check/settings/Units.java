package io.github.kafkak8s.check.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Names of Kafka's keys end with their unit. One that ends with another is the same setting, but not with the same number. */
final class Units {
    /** In milliseconds, and those of most keys first. */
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

    /** {@code log.retention.ms=604800000} for {@code log.retention.days} and 7, if the first is a key. */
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

    /** {@code log.retention.ms} for {@code log.retention.days}, if the first is a key: never a size for a time. */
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
