package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Replication;
import java.util.List;
import java.util.Map;

/** Checks replication factors and min.insync.replicas against the number of brokers. */
public final class ReplicationRules {
    public static final List<String> FACTORS = List.of(
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "share.coordinator.state.topic.replication.factor",
            "transaction.state.log.replication.factor");

    private ReplicationRules() {}

    public static void check(Layout layout, Problems problems) {
        int brokers = layout.brokerCount();
        Map<String, String> settings = ServerProperties.replication(layout.cluster());
        for (String key : FACTORS) {
            int factor = number(settings, key);
            Problems here = problems.at("brokers.config[" + key + "]");
            here.addIf(
                    brokers > 0 && settings.getOrDefault(key, "1").strip().matches("[+]?0+|-[0-9]+"),
                    settings.get(key) + " is less than 1. Use at least 1.");
            here.addIf(
                    factor > brokers && brokers > 0,
                    factor
                            + (brokers == 1
                                    ? " needs " + factor + " brokers, but the cluster has only one. Use 1."
                                    : " exceeds the " + brokers + " brokers. Use at most " + brokers + "."));
        }
        Replication.FACTOR_OF_MINIMUM.forEach(
                (key, factorKey) -> minimum(problems.at("brokers.config[" + key + "]"), settings, key, factorKey));
    }

    private static void minimum(Problems problems, Map<String, String> settings, String key, String factorKey) {
        int minimum = number(settings, key);
        int factor = number(settings, factorKey);
        if (factor == 1) {
            problems.addIf(
                    minimum > 1,
                    minimum + " has no effect, because " + factorKey
                            + " is 1 and Kafka uses the smaller number. Use 1.");
        } else {
            problems.addIf(
                    minimum >= factor && factor > 0,
                    minimum + " must be less than " + factorKey + ", which is " + factor
                            + ". Otherwise, producers with acks=all cannot write while one broker is down. Use at most "
                            + (factor - 1) + ".");
        }
    }

    /** Returns 0 if the value is not a number, which {@code BrokerKeyRules} reports. */
    public static int number(Map<String, String> settings, String key) {
        try {
            return Integer.parseInt(settings.getOrDefault(key, "0").strip());
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }
}
