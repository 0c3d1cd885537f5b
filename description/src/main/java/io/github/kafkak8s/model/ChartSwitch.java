package io.github.kafkak8s.model;

/**
 * A switch lets users of the Helm chart turn on a feature that the description does not have. Pass switches to {@link
 * KafkaCluster#chartSwitches}. With default values, the chart still renders the same objects as the manifests. The ready-made chart has
 * all switches.
 *
 * <p>Caution: each switch makes the templates longer, and the chart slower to generate. If the description should decide, leave the switch out.
 */
public enum ChartSwitch {
    /**
     * Adds {@code controller.enabled} for dedicated controllers, and makes the numbers of brokers and controllers values. Requires combined
     * mode.
     */
    CONTROLLERS,
    /** Adds {@code tls.enabled} for TLS, SCRAM logins and ACLs, and the values {@code users} and {@code superUsers}. Requires KRaft. */
    TLS,
    /** Adds {@code externalAccess.enabled} for a listener named {@code external}, with load balancers, node ports or given addresses. */
    EXTERNAL_ACCESS,
    /** Adds {@code metrics.enabled} for the JMX exporter's agent, and values for a PodMonitor, alerts and a dashboard. */
    METRICS,
    /** Adds {@code companions.kafkaExporter.enabled} for metrics about the lag of consumers. */
    KAFKA_EXPORTER,
    /** Adds {@code storage.persistent}. If it is false, all pods store their data in emptyDir volumes, and lose it when they are deleted. */
    EMPTY_DIR
}
