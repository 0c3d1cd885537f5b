package io.github.kafkak8s.layout;

/** The paths in a pod on which its volumes, scripts and settings must agree. */
public final class PodPaths {
    /** The mount path of the ConfigMap. */
    public static final String CONFIG_DIR = "/etc/kafka-k8s";
    /** The folder to which each start writes the complete configuration. */
    public static final String RUN_DIR = "/run/kafka";
    /** The copy of the JMX exporter's agent. */
    public static final String AGENT = "/opt/jmx-exporter/jmx_prometheus_javaagent.jar";
    /** The file to which an init container writes the node's zone, on Kubernetes versions whose pods lack the zone label. */
    public static final String ZONE_FILE = RUN_DIR + "/zone";

    private PodPaths() {}
}
