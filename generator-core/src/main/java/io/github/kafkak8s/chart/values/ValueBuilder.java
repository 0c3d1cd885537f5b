package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.discovery.Lens;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.resources.monitoring.MonitoringObjects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Builds one {@link ChartValue}. The last call names its type and adds it: {@code rows.at("heap", "Java heap").doc(…).optional(…)}. */
public final class ValueBuilder {
    private final Consumer<ChartValue> rows;
    private final String path;
    private final String says;
    private String doc = "";
    private boolean immutable;
    private boolean isSwitch;
    private final Optional<String> needs;
    private List<String> hidden = List.of();
    private Map<String, Object> schema = Map.of();
    private final List<Object> probes = new ArrayList<>();

    ValueBuilder(Consumer<ChartValue> rows, String path, String says, Optional<String> needs) {
        this.needs = needs;
        this.rows = rows;
        this.path = path;
        this.says = says;
    }

    public ValueBuilder doc(String sentence) {
        this.doc = sentence;
        return this;
    }

    /**
     * A value that no upgrade may change.
     *
     * @param instead what to do, in whole sentences; may be empty
     */
    public ValueBuilder immutable(String instead) {
        this.immutable = true;
        return doc(doc + " An upgrade alone cannot change this value." + (instead.isEmpty() ? "" : " " + instead));
    }

    /** A value that decides which pods, listeners or objects there are. */
    public ValueBuilder switches() {
        this.isSwitch = true;
        return this;
    }

    /** A flag that is false, with the cluster that true makes. */
    public void offered(UnaryOperator<KafkaCluster> with) {
        switches().flag(false, (cluster, on) -> on ? with.apply(cluster) : cluster);
    }

    public ValueBuilder schema(Map<String, Object> schema) {
        this.schema = schema;
        return this;
    }

    /** Settings to try, the first of which switches most on. */
    public ValueBuilder probes(Object... settings) {
        probes.addAll(List.of(settings));
        return this;
    }

    public void flag(boolean standard, BiFunction<KafkaCluster, Boolean, KafkaCluster> set) {
        schema(Schemas.FLAG).probes(true, false).add(Type.FLAG, standard, Boolean.class::cast, set);
    }

    /** A flag that is true, with the cluster that false makes. */
    public void enabled(UnaryOperator<KafkaCluster> without) {
        flag(true, (cluster, on) -> on ? cluster : without.apply(cluster));
    }

    public void integer(long standard, BiFunction<KafkaCluster, Integer, KafkaCluster> set) {
        add(Type.INTEGER, standard, setting -> ((Long) setting).intValue(), set);
    }

    /** A text of the given type: PLAIN, TEXT, OPTIONAL or CHOICE. Where the schema allows a number, it is one, too. */
    public void text(Type type, String standard, BiFunction<KafkaCluster, String, KafkaCluster> set) {
        add(type, standard, String::valueOf, set);
    }

    /** A text, where an empty one means nothing. */
    public void optional(Optional<?> standard, BiFunction<KafkaCluster, Optional<String>, KafkaCluster> set) {
        probes("")
                .text(
                        Type.OPTIONAL,
                        standard.map(Object::toString).orElse(""),
                        (cluster, text) -> set.apply(cluster, Optional.of(text).filter(given -> !given.isEmpty())));
    }

    /** One of the constants of an enum, as it prints them. */
    public <E extends Enum<E>> void choice(E standard, BiFunction<KafkaCluster, E, KafkaCluster> set) {
        Map<String, E> constants = new LinkedHashMap<>();
        for (E constant : standard.getDeclaringClass().getEnumConstants()) {
            constants.put(constant.toString(), constant);
        }
        schema(Schemas.choice(List.copyOf(constants.keySet())))
                .probes(constants.keySet().toArray())
                .text(Type.CHOICE, standard.toString(), (cluster, word) -> set.apply(cluster, constants.get(word)));
    }

    public void map(
            Map<String, String> standard, BiFunction<KafkaCluster, SortedMap<String, String>, KafkaCluster> set) {
        add(Type.MAP, new TreeMap<>(standard), setting -> new TreeMap<>(Trees.texts(setting)), set);
    }

    /** Keys whose value the generator overrides on some objects. Without a probe that has them, templates would write them twice. */
    ValueBuilder overriddenAt(List<String> keys) {
        this.hidden = keys;
        return this;
    }

    /** Labels that reach the dashboard, whose own label wins. */
    ValueBuilder onDashboard(KafkaCluster cluster) {
        return overriddenAt(cluster.monitoring().hasDashboard() ? List.of(MonitoringObjects.DASHBOARD) : List.of());
    }

    /** Labels or annotations, with probes that no other value has. */
    public void entries(
            Map<String, String> standard, BiFunction<KafkaCluster, SortedMap<String, String>, KafkaCluster> set) {
        String name = path.toLowerCase(Locale.ROOT);
        Map<String, String> first =
                new TreeMap<>(Map.of("probe-" + name, "a", "probe.example.com/" + name, "two words"));
        hidden.forEach(key -> first.put(key, name));
        probes(first, Map.of("other-" + name, ""), Map.of()).map(standard, set);
    }

    public void list(List<String> standard, BiFunction<KafkaCluster, List<String>, KafkaCluster> set) {
        add(
                Type.LIST,
                standard,
                setting -> ((List<?>) setting).stream().map(String::valueOf).toList(),
                set);
    }

    /** Trees that the templates write as they are, or bring into one shape. */
    public void trees(List<?> standard, BiFunction<KafkaCluster, List<?>, KafkaCluster> set) {
        add(Type.TREES, standard, setting -> (List<?>) setting, set);
    }

    /** A value that only the chart's frame reads. */
    public void inFrame(Type type, Object standard) {
        Lens<KafkaCluster> none =
                new Lens<>(helm(), says, type, standard, (cluster, setting) -> cluster, List.of(says), false, needed());
        rows.accept(new ChartValue(path, doc, schema, none, immutable, true));
    }

    /** A field of a Go template cannot contain a dash. */
    private String helm() {
        return ("$.Values." + path).replaceFirst("(.*)[.]([^.]*-[^.]*)$", "index $1 \"$2\"");
    }

    private Optional<String> needed() {
        return needs.map("$.Values."::concat);
    }

    private <T> void add(
            Type type, Object standard, Function<Object, T> read, BiFunction<KafkaCluster, T, KafkaCluster> set) {
        BiFunction<KafkaCluster, Object, KafkaCluster> change =
                (cluster, setting) -> set.apply(cluster, read.apply(setting));
        Lens<KafkaCluster> lens = new Lens<>(helm(), says, type, standard, change, probes, isSwitch, needed());
        rows.accept(new ChartValue(path, doc, schema, lens, immutable, false));
    }
}
