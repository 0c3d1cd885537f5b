package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.model.KafkaCluster;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Two broker keys whose values Kafka compares at startup.
 *
 * @param lesser the key whose value must not exceed the value of {@code greater}
 * @param strict whether the values must also differ
 * @param greater the key with the upper bound
 * @param from the value of {@code greater} from which on the comparison applies, if there is such a threshold
 */
public record KeyComparison(String lesser, boolean strict, String greater, Optional<BigDecimal> from) {

    /**
     * Reports the pairs of values that Kafka rejects at startup, or when it creates a topic.
     *
     * @param own the keys that this part of the description sets, by broker key; keys set elsewhere are reported there
     * @param settings the effective settings, by broker key
     */
    public static void check(
            Problems problems, KafkaCluster cluster, Map<String, String> own, Map<String, String> settings) {
        BrokerKeys keys = BrokerKeys.of(cluster.version());
        Map<String, String> values = new HashMap<>(ServerProperties.replication(cluster));
        values.putAll(settings);
        for (KeyComparison pair : keys.comparisons(cluster)) {
            boolean ofGreater = own.containsKey(pair.greater());
            String key = ofGreater ? pair.greater() : pair.lesser();
            String other = ofGreater ? pair.lesser() : pair.greater();
            Optional<BigDecimal> least = keys.number(values, pair.lesser());
            Optional<BigDecimal> most = keys.number(values, pair.greater());
            if (own.containsKey(key)
                    && least.isPresent()
                    && most.isPresent()
                    && !pair.allows(least.get(), most.get())) {
                boolean isDefault = !settings.containsKey(other);
                problems.add(
                        ".config[" + own.get(key) + "]",
                        pair.complaint(
                                keys, ofGreater, least.get(), most.get(), own.getOrDefault(other, other), isDefault));
            }
        }
    }

    /** Whether Kafka starts with these values. */
    private boolean allows(BigDecimal least, BigDecimal most) {
        return from.filter(value -> most.compareTo(value) < 0).isPresent() || least.compareTo(most) < (strict ? 0 : 1);
    }

    /**
     * The message for a pair of values that this comparison rejects.
     *
     * @param ofGreater whether the message is about the greater key rather than the lesser key
     * @param other the name of the other key in the message
     * @param isDefault whether the other key has Kafka's default
     */
    private String complaint(
            BrokerKeys keys, boolean ofGreater, BigDecimal least, BigDecimal most, String other, boolean isDefault) {
        String bound = strict ? (ofGreater ? "more than " : "less than ") : (ofGreater ? "at least " : "at most ");
        BigDecimal value = ofGreater ? most : least;
        String limit = (ofGreater ? least : most).toPlainString();
        BigDecimal step = strict ? BigDecimal.ONE : BigDecimal.ZERO;
        String own = bound + limit;
        BigDecimal ofOther = ofGreater ? value.subtract(step) : value.add(step);
        if (lesser.equals(BrokerKeys.HEARTBEAT)) {
            // Kafka starts with a longer interval, but logs an error unless two heartbeats fit into a session.
            BigDecimal half = most.divideToIntegralValue(BigDecimal.valueOf(2));
            BigDecimal twice = least.add(least);
            own = ofGreater ? "at least " + twice.toPlainString() : "at most " + half.toPlainString();
            ofOther = ofGreater ? half : twice;
        }
        String alternative = ofOther.toPlainString();
        boolean isValid = keys.find(ofGreater ? lesser : greater)
                .flatMap(key -> key.complaint(alternative))
                .isEmpty();
        return value.toPlainString() + " must be " + bound + other + ", which is " + limit
                + (isDefault ? " by default" : "") + ". Use " + own
                + (isValid ? ", or set " + other + "=" + alternative : "") + ".";
    }
}
