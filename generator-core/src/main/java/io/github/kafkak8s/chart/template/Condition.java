package io.github.kafkak8s.chart.template;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A Helm condition, and the probed models in which it holds.
 *
 * @param helm the condition
 * @param negation its negation, in the form that reads best
 * @param says what it is about, in a few words
 * @param about the expressions in it
 * @param holds numbers of the models in which it is true
 * @param fails numbers of the models in which it is false; where its expression is not used, it is neither
 * @param test whether it is true in a model that is not probed yet
 */
public record Condition(
        String helm,
        String negation,
        String says,
        Set<String> about,
        BitSet holds,
        BitSet fails,
        Predicate<Values> test) {

    /** The conditions that an expression gives by its type: that it is on, that it is not empty, or that it is a certain word. */
    public static List<Condition> of(Expression expression) {
        String helm = expression.helm();
        String not = "not " + operand(helm);
        if (expression.type() == Type.FLAG) {
            return List.of(where(expression, helm, not, Boolean.TRUE::equals));
        }
        if (expression.type() == Type.CHOICE) {
            return Arrays.stream(expression.values())
                    .distinct()
                    .map(word -> {
                        String operands = " " + operand(helm) + " \"" + word + "\"";
                        return where(expression, "eq" + operands, "ne" + operands, word::equals);
                    })
                    .toList();
        }
        return expression.type().canBeEmpty()
                ? List.of(where(expression, helm, not, value -> !Expression.isEmpty(value)))
                : List.of();
    }

    private static Condition where(Expression expression, String helm, String negation, Predicate<Object> test) {
        Object[] values = expression.values();
        BitSet holds = new BitSet();
        BitSet fails = new BitSet();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                (test.test(values[i]) ? holds : fails).set(i);
            }
        }
        return new Condition(helm, negation, expression.says(), Set.of(expression.helm()), holds, fails, model -> {
            Object value = model.of(expression.helm());
            return value != null && test.test(value);
        });
    }

    /** Whether it is true in some of these models, and false in all others of them. */
    public boolean divides(BitSet models) {
        return holds.intersects(models)
                && fails.intersects(models)
                && common(union(holds, fails), models).equals(models);
    }

    /** Whether it is true in all models of the first set, and false in all of the second one. */
    public boolean separates(BitSet there, BitSet missing) {
        return !fails.intersects(there) && !holds.intersects(missing);
    }

    public Condition negated() {
        return new Condition(
                /* helm= */ negation,
                /* negation= */ helm,
                says,
                about,
                /* holds= */ fails,
                /* fails= */ holds,
                test.negate());
    }

    public Condition and(Condition other) {
        return join("and", "or", other, common(holds, other.holds), union(fails, other.fails), test.and(other.test));
    }

    public Condition or(Condition other) {
        return join("or", "and", other, union(holds, other.holds), common(fails, other.fails), test.or(other.test));
    }

    private Condition join(
            String operator, String dual, Condition other, BitSet where, BitSet elsewhere, Predicate<Values> both) {
        Set<String> all = new TreeSet<>(about);
        all.addAll(other.about);
        return new Condition(
                operator + " " + operand(helm) + " " + operand(other.helm),
                dual + " " + operand(negation) + " " + operand(other.negation),
                says.equals(other.says) ? says : says + ", " + other.says,
                all,
                where,
                elsewhere,
                both);
    }

    @Override
    public String toString() {
        return helm;
    }

    private static BitSet common(BitSet one, BitSet other) {
        BitSet common = (BitSet) one.clone();
        common.and(other);
        return common;
    }

    private static BitSet union(BitSet one, BitSet other) {
        BitSet union = (BitSet) one.clone();
        union.or(other);
        return union;
    }

    static String operand(String helm) {
        return helm.contains(" ") ? "(" + helm + ")" : helm;
    }
}
