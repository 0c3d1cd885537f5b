package io.github.kafkak8s.config;

import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Detail;

/**
 * The JMX exporter's rules: what dashboards and alerts of a Kafka cluster need, without one series for each partition.
 *
 * @see <a href="https://prometheus.github.io/jmx_exporter/">JMX exporter</a>
 */
public final class JmxExporterConfig {
    public static final String FILE = "jmx-exporter.yaml";
    /** The mount path of the user's own configuration of the exporter. */
    public static final String OWN_DIR = "/etc/" + PodNames.JMX_RULES;

    private static final String TOPIC_OBJECTS = """
              - kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=*
              - kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=*
              - kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec,topic=*
            """;
    private static final String SIZE_OBJECTS = """
              - kafka.log:type=Log,name=Size,topic=*,partition=*
            """;
    private static final String PARTITION_OBJECTS = """
              - kafka.cluster:type=Partition,name=UnderReplicated,topic=*,partition=*
              - kafka.log:type=Log,name=LogEndOffset,topic=*,partition=*
            """;

    private static final String LOOPBACK = "127.0.0.1";
    private static final String OBJECTS = """
            lowercaseOutputName: true
            includeObjectNames:
              - kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec
              - kafka.controller:type=KafkaController,name=*
              - kafka.log:type=LogManager,name=OfflineLogDirectoryCount
              - kafka.network:type=RequestChannel,name=RequestQueueSize
              - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=*
              - kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent
              - kafka.server:type=BrokerTopicMetrics,name=*
              - kafka.server:type=KafkaServer,name=BrokerState
              - kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent
              - kafka.server:type=ReplicaManager,name=*
              - kafka.server:type=raft-metrics
              - java.lang:type=Memory
              - java.lang:type=GarbageCollector,name=*
            """;

    private static final String RULES = """
            rules:
              - pattern: kafka.(\\w+)<type=(\\w+), name=(\\w+)PerSec><>Count
                name: kafka_$1_$2_$3_total
                type: COUNTER
                cache: true
              - pattern: kafka.(\\w+)<type=(\\w+), name=(\\w+)><>Value
                name: kafka_$1_$2_$3
                type: GAUGE
                cache: true
              - pattern: kafka.server<type=KafkaRequestHandlerPool, name=(\\w+)><>OneMinuteRate
                name: kafka_server_kafkarequesthandlerpool_$1
                type: GAUGE
                cache: true
              - pattern: kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\\w+)><>(Mean|99thPercentile)
                name: kafka_network_requestmetrics_totaltimems
                type: GAUGE
                cache: true
                labels:
                  request: $1
                  statistic: $2
              - pattern: kafka.server<type=raft-metrics><>([a-z-]+)
                name: kafka_server_raft_$1
                type: GAUGE
                cache: true
              - pattern: java.lang<type=Memory><HeapMemoryUsage>(used|max)
                name: jvm_heap_memory_$1_bytes
                type: GAUGE
                cache: true
              - pattern: java.lang<(?:type=GarbageCollector, )?name=([\\w ]+)(?:, type=GarbageCollector)?><>(CollectionTime|CollectionCount)
                name: jvm_gc_$2_total
                type: COUNTER
                cache: true
                labels:
                  collector: $1
            """;

    private static final String DETAILED_RULES = """
              - pattern: kafka.server<type=BrokerTopicMetrics, name=(\\w+)PerSec, topic=(.+)><>Count
                name: kafka_topic_$1_total
                type: COUNTER
                cache: true
                labels:
                  topic: $2
              - pattern: kafka.log<type=Log, name=Size, topic=(.+), partition=(.+)><>Value
                name: kafka_partition_size_bytes
                type: GAUGE
                cache: true
                labels:
                  topic: $1
                  partition: $2
              - pattern: kafka.\\w+<type=\\w+, name=(\\w+), topic=(.+), partition=(.+)><>Value
                name: kafka_partition_$1
                type: GAUGE
                cache: true
                labels:
                  topic: $2
                  partition: $3
            """;

    /** On a node that is also a controller, the figures above add up both, or are the controller's alone. */
    private static final String COMBINED_OBJECTS = """
              - kafka.server:type=KafkaRequestHandlerPool,name=BrokerRequestHandlerAvgIdlePercent
              - kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*
            """;

    private static final String COMBINED_RULES = """
              - pattern: kafka.server<type=socket-server-metrics, listener=(.+), networkProcessor=(.+)><>io-wait-ratio
                name: kafka_server_socketserver_io_wait_ratio
                type: GAUGE
                cache: true
                labels:
                  listener: $1
                  processor: $2
            """;

    /** For the alert about old certificates. In a sidecar, the exporter's own {@code process_start_time_seconds} is not Kafka's. */
    private static final String START_OBJECT = NoRestart.MARK + "\n  - java.lang:type=Runtime\n";

    private static final String START_RULE = NoRestart.MARK
            + "\n  - {pattern: java.lang<type=Runtime><>StartTime, name: jvm_start_time_seconds, type: GAUGE, valueFactor: 0.001}\n";

    private JmxExporterConfig() {}

    /** The path of the exporter's configuration. The generated file stays in the ConfigMap, for pods that have not restarted yet. */
    public static String path(KafkaCluster cluster) {
        return (cluster.monitoring().exporterConfig().isPresent() ? OWN_DIR : PodPaths.CONFIG_DIR) + "/" + FILE;
    }

    /** Content of the file; the sidecar is also told where Kafka's JMX is. */
    public static String of(PodSet podSet) {
        KafkaCluster cluster = podSet.cluster();
        String heading =
                "# Rendered by kafka-k8s: a small allow-list; a series for each partition makes scrapes slow.\n";
        String target =
                cluster.metrics() instanceof Metrics.JmxSidecar ? "hostPort: " + LOOPBACK + ":" + Port.JMX + "\n" : "";
        String detailed = podSet.kind() == PodSet.Kind.BROKER ? detailed(cluster.monitoring()) : "";
        boolean isCombined = podSet.layout().isCombined();
        return heading
                + target
                + OBJECTS
                + START_OBJECT
                + (isCombined ? COMBINED_OBJECTS : "")
                + detailed
                + RULES
                + START_RULE
                + (isCombined ? COMBINED_RULES : "")
                + (detailed.isEmpty() ? "" : DETAILED_RULES);
    }

    /**
     * What pods restart for. The exporter reads its file again when it changes, so rules that came after the first release of this
     * file need no restart.
     */
    public static String restarting(String file) {
        return file.replace(COMBINED_OBJECTS, "").replace(COMBINED_RULES, "");
    }

    /** What has a series for each topic or partition. */
    private static String detailed(Monitoring monitoring) {
        return (monitoring.detail() == Detail.BROKER ? "" : TOPIC_OBJECTS)
                + (monitoring.hasSizes() ? SIZE_OBJECTS : "")
                + (monitoring.detail() == Detail.PARTITION ? PARTITION_OBJECTS : "");
    }

    /** Kafka's options to serve JMX to other containers of the pod and to nobody else. */
    public static String jmxOptions() {
        return "-Dcom.sun.management.jmxremote.host=" + LOOPBACK
                + " -Dcom.sun.management.jmxremote.port=" + Port.JMX
                + " -Dcom.sun.management.jmxremote.rmi.port=" + Port.JMX
                + " -Djava.rmi.server.hostname=" + LOOPBACK
                + " -Dcom.sun.management.jmxremote.authenticate=false"
                + " -Dcom.sun.management.jmxremote.ssl=false";
    }
}
