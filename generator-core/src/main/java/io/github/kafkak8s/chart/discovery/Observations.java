package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Point;
import io.github.kafkak8s.chart.template.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The documents, derived values and named templates of all probes. Each probe is rendered and evaluated once.
 *
 * @param <M> type of the model
 */
final class Observations<M> {
    private final Probes<M> probes;
    private final List<Derived<M>> derived;
    private final List<Named<M>> named;
    private final Discovery.Renderer<M> renderer;
    private final Map<String, Function<Probe<M>, Object>> expressions = new HashMap<>();
    private final List<Observed> observed = new ArrayList<>();

    /** The results for one probe. Derived values and named templates are in the given order, and may be null. */
    private record Observed(Map<String, List<Object>> files, List<Object> derived, List<Object> named) {}

    Observations(Probes<M> probes, List<Derived<M>> derived, List<Named<M>> named, Discovery.Renderer<M> renderer) {
        this.probes = probes;
        this.derived = derived;
        this.named = named;
        this.renderer = renderer;
        derived.forEach(row -> expressions.put(row.helm(), row.of().compose(Probe::model)));
        IntStream.range(0, probes.lenses().size())
                .forEach(i -> expressions.put(
                        probes.lenses().get(i).helm(), probe -> probe.settings().get(i)));
    }

    /** Observes the probes that were added since the last call. Returns false if there are none. */
    boolean update() {
        List<M> models =
                probes.all().stream().skip(observed.size()).map(Probe::model).toList();
        List<Map<String, List<Object>>> files = renderer.render(models);
        return observed.addAll(IntStream.range(0, models.size())
                .parallel()
                .mapToObj(i -> observe(models.get(i), files.get(i)))
                .toList());
    }

    private Observed observe(M model, Map<String, List<Object>> files) {
        return new Observed(
                files,
                derived.stream().map(row -> row.of().apply(model)).toList(),
                named.stream().map(template -> template.of().apply(model)).toList());
    }

    /** Evaluates expressions for a candidate, which is not rendered. */
    Values values(Probe<M> candidate) {
        return helm -> expressions.get(helm).apply(candidate);
    }

    /** The names of the files of all probes. */
    List<String> files() {
        return Alignment.union(
                observed.stream().map(one -> List.copyOf(one.files.keySet())).toList());
    }

    /** The documents of a file for each probe. */
    Object[] documents(String file) {
        return column(one -> one.files.getOrDefault(file, List.of()));
    }

    /** The value of each named template for each probe, by name. */
    Map<String, Object[]> named() {
        Map<String, Object[]> values = new LinkedHashMap<>();
        IntStream.range(0, named.size()).forEach(i -> values.put(named.get(i).name(), column(one -> one.named.get(i))));
        return values;
    }

    /** The expressions that replace even constants. */
    List<Expression> always() {
        return IntStream.range(0, derived.size())
                .filter(row -> derived.get(row).use() == Use.ALWAYS)
                .mapToObj(this::expression)
                .toList();
    }

    /** All probes, with all expressions and conditions that may explain a difference. */
    Scope scope() {
        List<Expression> all = new ArrayList<>();
        List<Condition> conditions = new ArrayList<>();
        List<Probe<M>> settings = probes.all();
        for (Lens<M> lens : probes.lenses()) {
            Object[] values =
                    settings.stream().map(expressions.get(lens.helm())).toArray();
            Expression expression = new Expression(lens.helm(), lens.says(), lens.type(), values);
            all.add(expression);
            conditions.addAll(Condition.of(expression));
        }
        for (int row = 0; row < derived.size(); row++) {
            Expression expression = expression(row);
            if (derived.get(row).use() != Use.ALWAYS) {
                all.add(expression);
            }
            if (derived.get(row).use() != Use.CONTENT) {
                conditions.addAll(Condition.of(expression));
            }
        }
        Scope.Ranks ranks = new Scope.Ranks(
                probes.lenses().stream().filter(Lens::isSwitch).map(Lens::helm).collect(Collectors.toSet()),
                derived.stream()
                        .filter(row -> row.use() == Use.FALLBACK)
                        .map(Derived::helm)
                        .collect(Collectors.toSet()));
        return new Scope(
                IntStream.range(0, observed.size()).mapToObj(Point::new).toList(), all, conditions, ranks);
    }

    private Expression expression(int number) {
        Derived<M> row = derived.get(number);
        return new Expression(row.helm(), row.says(), row.type(), column(one -> one.derived.get(number)));
    }

    private Object[] column(Function<Observed, Object> value) {
        return observed.stream().map(value).toArray();
    }
}
