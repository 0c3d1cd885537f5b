package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.model.KafkaCluster;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Two broker keys that Kafka compares at its start.
 *
 * @param lesser the key whose value must not be more than the other
 * @param strict whether they must differ
 * @param greater the other key
 * @param from the least value of the other key that is compared, if there is one
 */
public record KeyComparison(String lesser, boolean strict, String greater, Optional<BigDecimal> from) {

    /**
     * Adds what Kafka refuses when it starts, or when it creates a topic.
     *
     * @param own the settings of this place, by the broker key; those of other places are reported there
     * @param settings what holds here, by the broker key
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
     * What is wrong with values that this does not allow.
     *
     * @param ofGreater whether it is said of the greater key, or of the lesser
     * @param other what to call the other key
     * @param isDefault whether the other has Kafka's default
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
