package io.github.kafkak8s.model;

/**
 * A switch lets users of the Helm chart turn on a feature that the description does not have. Pass switches to {@link
 * KafkaCluster#chartSwitches}. With default values, the chart still renders the same objects as the manifests. The ready-made chart has
 * all switches.
 *
 * <p>The description must not have the feature itself. All switches except {@link #METRICS} require KRaft, and no connections of a previous
 * installation. The switches for controllers, TLS, access from outside and emptyDir volumes also exclude broker pools. Caution: each switch
 * makes the templates longer, and the chart slower to generate. If the description should decide, leave the switch out.
 */
public enum ChartSwitch {
    /**
     * Adds {@code controller.enabled} for dedicated controllers, and the values {@code replicaCount} and {@code voters}. Requires combined
     * mode, the default node ids, one claim for each pod, and no listener with access from outside.
     */
    CONTROLLERS,
    /**
     * Adds {@code tls.enabled} for TLS, SCRAM logins and ACLs, and values for users and for the protocol of each listener. Requires the default
     * listener {@code client} on port 9092 as the only one, and no applications, test clients or companions.
     */
    TLS,
    /**
     * Adds {@code externalAccess.enabled} for a listener named {@code external}, with load balancers, node ports or given addresses.
     * Requires the default listener {@code client} on port 9092 as the only one, and no certificates.
     */
    EXTERNAL_ACCESS,
    /** Adds {@code metrics.enabled} for the JMX exporter's agent, and values for a PodMonitor, alerts and a dashboard. */
    METRICS,
    /** Adds {@code companions.kafkaExporter.enabled} for metrics about the lag of consumers. */
    KAFKA_EXPORTER,
    /**
     * Adds {@code storage.persistent}. If it is false, all pods store their data in emptyDir volumes, and lose it when they are deleted.
     * Requires one claim for each pod.
     */
    EMPTY_DIR,
    /**
     * Adds {@code extraVolumes}, {@code extraVolumeMounts}, {@code initContainers}, {@code sidecars}, {@code jvmOptions} and
     * {@code ephemeral-storage} for brokers and controllers, {@code podSecurityContext} for all pods, and the name of the brokers' ServiceAccount. If the description adds
     * containers, volumes or JVM options to some pods itself, the chart leaves out the corresponding values.
     */
    POD_EXTRAS,
    /** Adds {@code strictSpread} over zones. Unless the description has racks, also adds {@code rack.enabled} for racks from zones. */
    ZONES,
    /** Adds {@code companions.kafbatUi.enabled} for a web UI. */
    KAFBAT_UI
}
