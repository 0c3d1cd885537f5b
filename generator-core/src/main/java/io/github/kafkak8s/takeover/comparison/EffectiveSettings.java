package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.takeover.collected.RunningSettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values with which one Kafka server runs: the stated settings, then Kafka's defaults. */
public record EffectiveSettings(Map<String, String> stated, KafkaDefaults defaults) {
    private static final Pattern WITH_UNITS =
            Pattern.compile("(log\\.(?:retention|roll|roll\\.jitter)\\.)(ms|minutes|hours)");
    private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "minutes", 60_000L, "hours", 3_600_000L);
    private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,19}");

    /** Charts write empty values for unset options. Only an empty cleanup policy has a meaning: Kafka then keeps all records. */
    boolean states(String key) {
        return stated.containsKey(key) && (!stated.get(key).isEmpty() || key.equals("log.cleanup.policy"));
    }

    /** Whether Kafka ignores a key, because the same setting is stated in a smaller unit. */
    boolean isOverridden(String key) {
        return BrokerKeys.winners(key).stream().anyMatch(this::states);
    }

    /** The value in one spelling, and in the unit of the key. The text is empty if the key has no value. */
    public String get(String key) {
        Matcher time = WITH_UNITS.matcher(key);
        if (!time.matches()) {
            return normalized(key);
        }
        String unit = Stream.of("ms", "minutes")
                .filter(one -> states(time.group(1) + one))
                .findFirst()
                .orElse("hours");
        String value = normalized(time.group(1) + unit);
        if (!WHOLE.matcher(value).matches()) {
            return value;
        }
        // For Kafka, every negative retention is unlimited.
        return value.startsWith("-")
                ? "-1"
                : new BigDecimal(value)
                        .multiply(BigDecimal.valueOf(MILLIS.get(unit)))
                        .divide(BigDecimal.valueOf(MILLIS.get(time.group(2))), MathContext.DECIMAL128)
                        .toPlainString();
    }

    private String normalized(String key) {
        String value = states(key) ? stated.get(key).strip() : defaults.get(key);
        if (WHOLE.matcher(value).matches()) {
            return new BigDecimal(value).toPlainString();
        }
        return value.matches("(?i)true|false") ? value.toLowerCase(Locale.ROOT) : value;
    }

    /** The value for pages and messages. Manifests can contain passwords, also in URLs and in the settings of plugins. */
    String shown(String key) {
        String value = get(key);
        if (value.isEmpty()) {
            return states(key) ? "empty" : "not set";
        }
        boolean isPublic = Acls.KEYS.contains(key)
                || BrokerKeys.of(defaults.supported())
                        .find(key)
                        .filter(row -> !row.isSecret() && !key.endsWith(".url"))
                        .isPresent();
        return isPublic && !SecretPatterns.isIn(value) ? value : RunningSettings.HIDDEN;
    }
}
