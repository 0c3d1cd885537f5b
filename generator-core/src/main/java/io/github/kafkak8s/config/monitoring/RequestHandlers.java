package io.github.kafkak8s.config.monitoring;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaVersion;

/**
 * The threads with which a broker handles requests. In combined mode, the controller has as many of its own, which are nearly always
 * idle.
 */
final class RequestHandlers {
    private RequestHandlers() {}

    /** For how much of the time they are idle, from 0 to 1. */
    static Query idle(Layout layout) {
        if (!layout.isCombined()) {
            return Query.of("%s", Metric.HANDLER_IDLE);
        }
        return hasOwnMeter(layout.cluster().version())
                ? Query.of("%s", Metric.BROKER_HANDLER_IDLE)
                // The sum of both. Only controllers have the second metric, and pods of a pool are none.
                : Query.of(
                        "(clamp_min(sum by (pod) (%s) - count by (pod) (%s), 0) or sum by (pod) (%s))",
                        Metric.HANDLER_IDLE, Metric.ACTIVE_CONTROLLERS, Metric.HANDLER_IDLE);
    }

    /** Whether Kafka has a meter for the broker's threads alone. */
    private static boolean hasOwnMeter(KafkaVersion version) {
        return version.isAtLeast(4, 2);
    }
}
