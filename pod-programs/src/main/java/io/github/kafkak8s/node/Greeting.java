package io.github.kafkak8s.node;

import java.util.Optional;

/**
 * The state that a waiting pod tells the other waiting pods. Pods of different versions may meet, so the text can only get more fields.
 *
 * @param brokers the number of brokers in the cluster, or 0 if this node is no broker. Dedicated controllers do not know that number.
 * @param attempts how often this voter has started in order to give the others a majority
 */
record Greeting(int id, int brokers, boolean hasMetadata, boolean hasPartitions, int attempts) {
    private static final String PREFIX = "kafka-k8s-waiting";

    static Optional<Greeting> parse(String text) {
        String[] fields = text.split("_", -1);
        try {
            return fields.length < 6 || !fields[0].equals(PREFIX)
                    ? Optional.empty()
                    : Optional.of(new Greeting(
                            Integer.parseInt(fields[1]),
                            Integer.parseInt(fields[2]),
                            !fields[3].equals("false"),
                            !fields[4].equals("false"),
                            Integer.parseInt(fields[5])));
        } catch (NumberFormatException other) {
            return Optional.empty();
        }
    }

    String text() {
        return PREFIX + "_" + id + "_" + brokers + "_" + hasMetadata + "_" + hasPartitions + "_" + attempts;
    }

    boolean isBroker() {
        return brokers > 0;
    }

    boolean hasNothing() {
        return !hasMetadata && !hasPartitions;
    }
}
