package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The switches that one description offers, in the order of {@link ChartSwitch}. */
public final class Switches {
    private final KafkaCluster described;
    private final List<ChartSwitch> names;
    private final List<Switch> offered;

    public Switches(KafkaCluster described) {
        this.described = described;
        this.names = described.chartSwitches().stream().distinct().sorted().toList();
        this.offered = names.stream().map(name -> of(name, described)).toList();
    }

    static Switch of(ChartSwitch name, KafkaCluster described) {
        return switch (name) {
            case CONTROLLERS -> new ControllersSwitch();
            case TLS -> new TlsSwitch();
            case EXTERNAL_ACCESS -> new ExternalAccessSwitch();
            case METRICS -> new MetricsSwitch();
            case KAFKA_EXPORTER -> new KafkaExporterSwitch();
            case EMPTY_DIR -> new EmptyDirSwitch();
            case POD_EXTRAS -> new PodExtrasSwitch();
            case ZONES -> new ZonesSwitch(described);
            case KAFBAT_UI -> new KafbatUiSwitch();
        };
    }

    /** The offered switches, each once. */
    public List<ChartSwitch> names() {
        return names;
    }

    /**
     * The description with all pods and files that the chart can render. The values, the probes and the named templates of a chart must
     * come from this description, because a text that no probe varies becomes a constant.
     */
    public KafkaCluster fully() {
        return changed(described, Switch::fully);
    }

    /** All rows of values.yaml. */
    List<ChartValue> values() {
        KafkaCluster fully = fully();
        Rows rows = ChartValues.rows(described, fully, changed(fully, Switch::acceptingAllSettings));
        offered.forEach(one -> one.rows(rows, fully));
        return rows.all();
    }

    /** The comments of the sections of values.yaml, by path. */
    public Map<String, String> sections() {
        Map<String, String> sections = ChartValues.sections(fully());
        offered.forEach(one -> sections.putAll(one.sections()));
        return sections;
    }

    /**
     * The texts and conditions that depend on several values of the switches.
     *
     * @param prefix of the names of the chart's named templates
     */
    public List<Derived<KafkaCluster>> derived(String prefix) {
        DerivedRows rows = new DerivedRows(fully(), prefix, ChartValues.paths(values()), new ArrayList<>());
        offered.forEach(one -> one.derived(rows));
        return rows.all();
    }

    /** Lets each switch change the variables of the frame. */
    public void addTo(Variables variables) {
        offered.forEach(one -> one.variables(variables));
    }

    /** Whether a refused upgrade should ask if the user forgot to pass the release's values. */
    public boolean askForForgottenValues() {
        return offered.stream().anyMatch(Switch::asksForForgottenValues);
    }

    /** The settings that the description fixes, because its chart lacks their switches. */
    public Map<String, Object> fixedValues() {
        Layout layout = Layout.of(described);
        Map<String, Object> fixed = new TreeMap<>();
        for (ChartSwitch name : ChartSwitch.values()) {
            if (!names.contains(name)) {
                fixed.putAll(of(name, described).fixedValues(layout));
            }
        }
        return fixed;
    }

    private KafkaCluster changed(KafkaCluster cluster, BiFunction<Switch, KafkaCluster, KafkaCluster> change) {
        KafkaCluster changed = cluster;
        for (Switch one : offered) {
            changed = change.apply(one, changed);
        }
        return changed;
    }
}
