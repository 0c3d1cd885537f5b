package io.github.kafkak8s.config.monitoring;

import io.github.kafkak8s.layout.Layout;

/**
 * The threads with which a broker handles requests. In combined mode, the controller has as many of its own, which are nearly always
 * idle.
 */
final class RequestHandlers {
    private RequestHandlers() {}

    /**
     * For how much of the time they are idle, from 0 to 1. The query fits each version of Kafka, because the tag of a chart's image or a
     * rolling upgrade can make pods differ from the description.
     */
    static Query idle(Layout layout) {
        if (!layout.isCombined()) {
            return Query.of("%s", Metric.HANDLER_IDLE);
        }
        // Before Kafka 4.2, the only meter is the sum of broker and controller. Pods of a pool have no controller.
        return Query.of(
                "(%s or on (pod) clamp_min(sum by (pod) (%s) - count by (pod) (%s), 0) or on (pod) sum by (pod) (%s))",
                Metric.BROKER_HANDLER_IDLE, Metric.HANDLER_IDLE, Metric.ACTIVE_CONTROLLERS, Metric.HANDLER_IDLE);
    }
}
