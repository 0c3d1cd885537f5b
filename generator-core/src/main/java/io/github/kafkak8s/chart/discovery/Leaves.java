package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Point;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.template.Unexplained;
import io.github.kafkak8s.chart.template.Unexplained.Tie;
import io.github.kafkak8s.chart.template.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains a single number, flag or line of text: by an expression, a text with expressions in it, or a choice between those. */
final class Leaves {
    /** How many conditions may follow each other with {@code else if}. */
    private static final int LONGEST_CHAIN = 3;

    private final NamedValues named;

    Leaves(NamedValues named) {
        this.named = named;
    }

    /** A constant, or a named template. */
    Optional<TemplateNode> fixed(Scope scope, Object[] values) {
        if (values[0] instanceof String) {
            Optional<TemplateNode> include = named.find(scope, values);
            if (include.isPresent()) {
                return include;
            }
        }
        return Arrays.stream(values).allMatch(values[0]::equals)
                ? Optional.of(new TemplateNode.Constant(values[0]))
                : Optional.empty();
    }

    /** An explanation with at most one condition. */
    Optional<TemplateNode> plain(Scope scope, Object[] values, String path) {
        return unconditional(scope, values, path).or(() -> either(scope, values, path, 1));
    }

    /** An explanation with conditions of several switches. */
    Optional<TemplateNode> chain(Scope scope, Object[] values, String path) {
        return either(scope, values, path, 2).or(() -> either(scope, values, path, LONGEST_CHAIN));
    }

    /** One explanation where a condition holds and another one elsewhere, which may depend on further conditions. */
    private Optional<TemplateNode> either(Scope scope, Object[] values, String path, int depth) {
        List<Condition> conditions = new ArrayList<>();
        List<TemplateNode> found = new ArrayList<>();
        Optional<Unexplained> ambiguous = Optional.empty();
        Predicate<Condition> mayFit = depth == 1 ? mayParse(scope, values) : condition -> true;
        // With two plain sides, a negation would only find the same again.
        for (Condition condition : depth == 1 ? scope.positive() : scope.ofSwitches()) {
            if (!mayFit.test(condition) || !mayFit.test(condition.negated())) {
                continue;
            }
            try {
                Optional<TemplateNode> then = side(scope, values, condition, path, 1);
                Optional<TemplateNode> otherwise =
                        then.isEmpty() ? then : side(scope, values, condition.negated(), path, depth);
                if (otherwise.isPresent()) {
                    conditions.add(condition);
                    found.add(new TemplateNode.Either(condition, then.get(), otherwise.get()));
                    if (depth > 1) {
                        // Several orders of the same conditions say the same.
                        break;
                    }
                }
            } catch (Unexplained e) {
                ambiguous = Optional.of(e);
            }
        }
        if (found.isEmpty() && ambiguous.isPresent()) {
            throw ambiguous.get();
        }
        List<Condition> preferred = scope.preferred(conditions);
        refuseRivals(scope, Scope.rivals(preferred), path);
        return preferred.stream().findFirst().map(conditions::indexOf).map(found::get);
    }

    /** Most conditions that are tried fail this test, and the test is quick. */
    private static Predicate<Condition> mayParse(Scope scope, Object[] values) {
        if (!Explainer.all(values, String.class)) {
            return condition -> true;
        }
        Scope mentioned = scope.mentionedIn(values);
        return condition -> TextParser.mayParse(mentioned, values, scope.truth(condition));
    }

    private Optional<TemplateNode> side(Scope scope, Object[] values, Condition condition, String path, int depth) {
        BitSet chosen = scope.truth(condition);
        if (depth == 1 && Explainer.all(values, String.class) && !TextParser.mayParse(scope, values, chosen)) {
            return Optional.empty();
        }
        Object[] some = Explainer.some(values, chosen);
        Scope inside = scope.where(chosen);
        return fixed(inside, some)
                .or(() -> unconditional(inside, some, path))
                .or(() -> depth > 1 ? either(inside, some, path, depth - 1) : Optional.empty());
    }

    private static Optional<TemplateNode> unconditional(Scope scope, Object[] values, String path) {
        boolean isText = Explainer.all(values, String.class);
        for (Expression expression : scope.varying()) {
            if (isSlot(scope, expression, values, isText)) {
                refuseRival(scope, expression, isText, path);
                return Optional.of(new TemplateNode.Slot(expression, isText));
            }
        }
        if (!isText) {
            return Optional.empty();
        }
        String[] texts = Arrays.copyOf(values, values.length, String[].class);
        Optional<List<Object>> parts = TextParser.parse(scope, texts);
        for (Object part : parts.orElse(List.of())) {
            if (part instanceof Expression expression) {
                refuseRival(scope, expression, true, path);
            }
        }
        return parts.map(found -> new TemplateNode.Text(found, List.of(texts)));
    }

    private static boolean isSlot(Scope scope, Expression expression, Object[] values, boolean isText) {
        boolean fits = isText
                ? expression.type().isText()
                : expression.type() == Type.INTEGER || expression.type() == Type.FLAG;
        for (int i = 0; fits && i < values.length; i++) {
            Point point = scope.points().get(i);
            fits = values[i].equals(isText ? expression.textAt(point) : expression.at(point));
        }
        return fits;
    }

    static void refuseRivals(Scope scope, List<Condition> found, String path) {
        if (found.size() > 1) {
            Condition first = found.get(0);
            Condition rival = found.get(1);
            // A choice between two leaves fits a condition and its opposite equally well.
            Condition second = scope.truth(first).equals(scope.truth(rival)) ? rival : rival.negated();
            throw ambiguous(
                    scope,
                    path,
                    new Tie(
                            List.of(first.helm(), rival.helm()),
                            rarerSide(scope, first),
                            model -> first.test().test(model) != second.test().test(model)));
        }
    }

    /** Refuses an expression where another one would explain the same. */
    static void refuseRival(Scope scope, Expression expression, boolean asText, String path) {
        scope.rival(expression, asText).ifPresent(rival -> {
            throw ambiguous(
                    scope,
                    path,
                    new Tie(
                            List.of(expression.helm(), rival.helm()),
                            scope.probes(),
                            model -> mayDiffer(expression, rival, model)));
        });
    }

    /** Conditions fit by chance if few probes are on one side, so further probes should be close to these few. */
    private static BitSet rarerSide(Scope scope, Condition condition) {
        BitSet holds = scope.probes();
        BitSet fails = scope.probes();
        holds.and(condition.holds());
        fails.andNot(condition.holds());
        return holds.cardinality() < fails.cardinality() ? holds : fails;
    }

    /** The elements of a range are known only after a rendering. */
    private static boolean mayDiffer(Expression one, Expression other, Values model) {
        return one.isElement()
                || other.isElement()
                || !String.valueOf(model.of(one.helm())).equals(String.valueOf(model.of(other.helm())));
    }

    private static Unexplained ambiguous(Scope scope, String path, Tie tie) {
        return new Unexplained(
                List.of(path + " is ambiguous: " + String.join(" and ", tie.rivals()) + " agree in each of its "
                        + scope.size() + " probes; another probe must tell them apart"),
                List.of(tie));
    }
}
