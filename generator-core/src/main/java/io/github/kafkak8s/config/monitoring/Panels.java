package io.github.kafkak8s.config.monitoring;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Detail;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The panels of a cluster's dashboard. */
final class Panels {
    private static final String POD = "{{pod}}";
    private static final String BY_POD = "sum by (pod) (%s)";
    private static final String RATE_BY_POD = "sum by (pod) (rate(%s[$__rate_interval]))";
    private static final String TOP_TOPICS = "topk(10, sum by (topic) (rate(%s[$__rate_interval])))";

    private Panels() {}

    /** By the titles of the rows, in their order. A row without panels is left out, and keeps its place. */
    static Map<String, List<Panel>> of(Layout layout) {
        Monitoring monitoring = layout.cluster().monitoring();
        Map<String, List<Panel>> rows = new LinkedHashMap<>();
        rows.put("Health", health());
        rows.put("Traffic", traffic());
        rows.put("Load", load(layout));
        rows.put("Metadata", metadata(layout));
        rows.put("Topics", monitoring.detail() == Detail.BROKER ? List.of() : topics());
        rows.put("Disks", monitoring.hasSizes() ? disks(monitoring) : List.of());
        rows.put("Consumers", ClusterPods.hasExporter(layout) ? consumers() : List.of());
        rows.put("Java", java());
        return rows;
    }

    private static List<Panel> health() {
        return List.of(
                Panel.of("Brokers", "short").line("running", "count(%s == 3) or vector(0)", Metric.BROKER_STATE),
                Panel.of("Partitions in danger", "short")
                        .line("offline", "max(%s)", Metric.OFFLINE_PARTITIONS)
                        .line("refusing writes", "sum(%s)", Metric.UNDER_MIN_ISR)
                        .line("one failure from refusing writes", "sum(%s)", Metric.AT_MIN_ISR)
                        .line("with a replica out of sync", "sum(%s)", Metric.UNDER_REPLICATED),
                Panel.of("Replicas that fell out of sync", "ops").line(POD, RATE_BY_POD, Metric.ISR_SHRINKS),
                Panel.of("Failed disks", "short")
                        .line("disks", "sum(%s)", Metric.OFFLINE_LOG_DIRS)
                        .line("replicas on them", "sum(%s)", Metric.OFFLINE_REPLICAS));
    }

    private static List<Panel> traffic() {
        return List.of(
                Panel.of("Records written", "cps").line(POD, RATE_BY_POD, Metric.MESSAGES_IN),
                Panel.of("Bytes written", "Bps").line(POD, RATE_BY_POD, Metric.BYTES_IN),
                Panel.of("Bytes read", "Bps").line(POD, RATE_BY_POD, Metric.BYTES_OUT),
                Panel.of("Failed requests", "reqps")
                        .line("produce", "sum(rate(%s[$__rate_interval]))", Metric.FAILED_PRODUCE)
                        .line("fetch", "sum(rate(%s[$__rate_interval]))", Metric.FAILED_FETCH));
    }

    private static List<Panel> load(Layout layout) {
        List<Panel> panels = new ArrayList<>();
        panels.add(new Panel(
                "Idle request handlers",
                "percentunit",
                Map.of(POD, RequestHandlers.idle(layout).in(BY_POD))));
        // On a node that is also a controller, Kafka's figures of the whole node are those of the controller.
        if (layout.isCombined()) {
            panels.add(Panel.of("Idle network threads", "percentunit")
                    .line("{{pod}} {{listener}}", "avg by (pod, listener) (%s)", Metric.LISTENER_IDLE));
        } else {
            panels.add(Panel.of("Idle network threads", "percentunit").line(POD, BY_POD, Metric.NETWORK_IDLE));
            panels.add(Panel.of("Waiting requests", "short").line(POD, BY_POD, Metric.REQUEST_QUEUE));
        }
        panels.add(Panel.of("Time of the slowest requests", "ms")
                .line("{{request}}", "topk(5, max by (request) (%s)) > 0", Metric.REQUEST_TIME));
        panels.add(Panel.of("Partitions led", "short").line(POD, BY_POD, Metric.LEADERS));
        panels.add(Panel.of("Replicas", "short").line(POD, BY_POD, Metric.REPLICAS));
        return panels;
    }

    private static List<Panel> metadata(Layout layout) {
        List<Panel> panels = new ArrayList<>(List.of(
                Panel.of("Topics and partitions", "short")
                        .line("topics", "max(%s)", Metric.TOPICS)
                        .line("partitions", "max(%s)", Metric.PARTITIONS),
                Panel.of("Controllers", "short")
                        .line("active", "sum(%s)", Metric.ACTIVE_CONTROLLERS)
                        .line("unclean elections", "sum(%s)", Metric.UNCLEAN_ELECTIONS)));
        if (layout.isWithKRaft()) {
            panels.add(Panel.of("Active controller", "short")
                    .line("node ID", "max(%s)", Metric.QUORUM_LEADER)
                    .line("elections", "max(%s)", Metric.QUORUM_EPOCH));
            panels.add(Panel.of("Metadata lag in records", "short")
                    .line(POD, "scalar(max(%s)) - sum by (pod) (%s)", Metric.QUORUM_OFFSET, Metric.QUORUM_OFFSET));
        }
        return panels;
    }

    private static List<Panel> java() {
        return List.of(
                Panel.of("Used heap", "percentunit")
                        .line(POD, "sum by (pod) (%s) / sum by (pod) (%s)", Metric.HEAP_USED, Metric.HEAP_MAX),
                Panel.of("Time in garbage collection", "percentunit")
                        .line(POD, "sum by (pod) (rate(%s[$__rate_interval])) / 1000", Metric.GC_TIME),
                Panel.of("Garbage collections", "ops").line(POD, RATE_BY_POD, Metric.GC_COUNT));
    }

    private static List<Panel> topics() {
        return List.of(
                Panel.of("Records written to topics", "cps").line("{{topic}}", TOP_TOPICS, Metric.TOPIC_MESSAGES_IN),
                Panel.of("Bytes written to topics", "Bps").line("{{topic}}", TOP_TOPICS, Metric.TOPIC_BYTES_IN),
                Panel.of("Bytes read from topics", "Bps").line("{{topic}}", TOP_TOPICS, Metric.TOPIC_BYTES_OUT));
    }

    private static List<Panel> disks(Monitoring monitoring) {
        List<Panel> panels = new ArrayList<>(List.of(
                Panel.of("Size of records on disk", "bytes").line(POD, BY_POD, Metric.PARTITION_SIZE),
                Panel.of("Largest topics, including all replicas", "bytes")
                        .line("{{topic}}", "topk(10, sum by (topic) (%s))", Metric.PARTITION_SIZE)));
        if (monitoring.detail() == Detail.PARTITION) {
            panels.add(Panel.of("Under-replicated partitions", "short")
                    .line("{{topic}}", "sum by (topic) (%s) > 0", Metric.PARTITION_UNDER_REPLICATED));
            panels.add(Panel.of("Records written to partitions", "cps")
                    .line(
                            "{{topic}}-{{partition}}",
                            "topk(10, max by (topic, partition) (rate(%s[$__rate_interval])))",
                            Metric.PARTITION_END));
        }
        return panels;
    }

    private static List<Panel> consumers() {
        return List.of(
                Panel.of("Consumer lag in records", "short")
                        .line(
                                "{{consumergroup}} {{topic}}",
                                "topk(10, sum by (consumergroup, topic) (%s))",
                                Metric.GROUP_LAG),
                Panel.of("Records read", "cps")
                        .line(
                                "{{consumergroup}} {{topic}}",
                                "topk(10, sum by (consumergroup, topic) (rate(%s[$__rate_interval])))",
                                Metric.GROUP_OFFSET),
                Panel.of("Members of groups (0 with group.protocol=consumer)", "short")
                        .line("{{consumergroup}}", "max by (consumergroup) (%s)", Metric.GROUP_MEMBERS),
                Panel.of("Records written", "cps").line("{{topic}}", TOP_TOPICS, Metric.TOPIC_END));
    }
}
