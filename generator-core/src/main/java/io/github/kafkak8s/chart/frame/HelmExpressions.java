package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.List;
import java.util.Set;

/** Numbers and texts of a description as Helm expressions: the chart's value if users can set it, else the constant. */
public final class HelmExpressions {
    private final Layout layout;
    private final Set<String> paths;
    private final Set<String> switches;
    private final String root;

    /**
     * The expressions for templates that have a name for Helm's root.
     *
     * @param values those of the chart
     * @param root the name, such as {@code $root}
     */
    public HelmExpressions(Layout layout, List<ChartValue> values, String root) {
        this.layout = layout;
        this.paths = ChartValues.paths(values);
        this.switches = ChartValues.paths(
                values.stream().filter(value -> value.lens().isSwitch()).toList());
        this.root = root;
    }

    /** Whether users of the chart can set a value. */
    public boolean isValue(String path) {
        return paths.contains(path);
    }

    /** Whether a value can turn on something that the description does not have. */
    public boolean isSwitch(String path) {
        return switches.contains(path);
    }

    /** A value, or what the description says instead. */
    public String of(String path, Object constant) {
        return isValue(path) ? root + ".Values." + path : constant.toString();
    }

    /** The number of all brokers, those of pools included. */
    public String brokerCount() {
        return sum("replicaCount", cluster().brokers().count(), layout.brokerCount());
    }

    /** How many of all brokers shall have no replicas. */
    public String leavingCount() {
        return sum("leavingBrokers", cluster().brokers().leaving(), layout.brokerCount() - layout.stayingCount());
    }

    /** The replication factor of topics without one of their own. */
    public String replicationFactor() {
        return isValue("replicaCount")
                ? "(min 3 (" + brokerCount() + "))"
                : Integer.toString(Math.min(3, layout.brokerCount()));
    }

    /** The number of brokers in a pod set. */
    public String count(PodSet brokers) {
        return ofBrokers(brokers, "replicaCount", brokers.group().count());
    }

    /** How many brokers of a pod set shall have no replicas. */
    public String leaving(PodSet brokers) {
        return ofBrokers(brokers, "leavingBrokers", brokers.leaving().size());
    }

    /** The size of the smallest volume with records of a broker that is in no pool; empty if no volume has a size. */
    public String capacity() {
        return of(
                "storage.size",
                DataVolume.leastCapacity(layout.brokers())
                        .map(size -> "\"" + size + "\"")
                        .orElse(""));
    }

    private KafkaCluster cluster() {
        return layout.cluster();
    }

    /** @param ofValue the part of {@code all} that users can set */
    private String sum(String path, int ofValue, int all) {
        if (!isValue(path)) {
            return Integer.toString(all);
        }
        String value = root + ".Values." + path;
        return all == ofValue ? "int " + value : "add " + value + " " + (all - ofValue);
    }

    /** Pools have no values of their own. */
    private String ofBrokers(PodSet brokers, String path, int constant) {
        return brokers.pool().isEmpty() ? of(path, constant) : Integer.toString(constant);
    }
}
