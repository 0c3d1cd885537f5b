package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Point;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The points at which a place exists, and the expressions that may explain it. */
final class Scope {
    private final List<Point> points;
    private final List<Expression> expressions;
    private final List<Condition> conditions;
    private final Ranks ranks;

    private List<Expression> varying;
    private List<Condition> literals;

    /**
     * Expressions whose conditions are special.
     *
     * @param switches these may follow each other with {@code else if}; among all conditions, some chain would fit by chance
     * @param fallbacks these count only where no other condition fits
     */
    record Ranks(Set<String> switches, Set<String> fallbacks) {}

    Scope(List<Point> points, List<Expression> expressions, List<Condition> conditions, Ranks ranks) {
        this.ranks = ranks;
        this.points = points;
        this.expressions = expressions;
        this.conditions = conditions;
    }

    List<Point> points() {
        return points;
    }

    /** The numbers of the probes that the points belong to. */
    BitSet probes() {
        BitSet probes = new BitSet();
        points.forEach(point -> probes.set(point.probe()));
        return probes;
    }

    int size() {
        return points.size();
    }

    /** The expressions that yield different things at these points: no other can explain a difference. */
    List<Expression> varying() {
        if (varying == null) {
            varying = expressions.stream()
                    .filter(expression -> expression.varies(points))
                    .toList();
        }
        return varying;
    }

    /**
     * The conditions that hold exactly where {@code present}: single ones and negations, or else two together.
     */
    List<Condition> find(BitSet present) {
        BitSet there = new BitSet();
        BitSet missing = new BitSet();
        for (int i = 0; i < points.size(); i++) {
            (present.get(i) ? there : missing).set(points.get(i).probe());
        }
        List<Condition> found = literals().stream()
                .filter(literal -> literal.separates(there, missing))
                .toList();
        return preferred(found.isEmpty() ? pairs(there, missing) : found);
    }

    /** Of conditions that all fit, those that need no fallback, if there are any. */
    List<Condition> preferred(List<Condition> fitting) {
        List<Condition> direct = fitting.stream()
                .filter(condition -> Collections.disjoint(condition.about(), ranks.fallbacks()))
                .toList();
        return direct.isEmpty() ? fitting : direct;
    }

    private List<Condition> pairs(BitSet there, BitSet missing) {
        List<Condition> parts = literals().stream()
                .filter(part -> !part.fails().intersects(there) || !part.holds().intersects(missing))
                .toList();
        List<Condition> pairs = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Condition one = parts.get(i);
            for (Condition other : parts.subList(i + 1, parts.size())) {
                if (separate(one, other, there, missing)) {
                    pairs.add(one.and(other));
                } else if (separate(one.negated(), other.negated(), missing, there)) {
                    pairs.add(one.or(other));
                }
            }
        }
        return pairs;
    }

    /** Whether {@code one.and(other)} separates the models. Most pairs do not, and joining their texts would take longer. */
    private static boolean separate(Condition one, Condition other, BitSet there, BitSet missing) {
        if (one.fails().intersects(there) || other.fails().intersects(there)) {
            return false;
        }
        BitSet both = (BitSet) one.holds().clone();
        both.and(other.holds());
        return !both.intersects(missing);
    }

    /** The first of some conditions, and the first that is about something else. */
    static List<Condition> rivals(List<Condition> conditions) {
        List<Condition> rivals = new ArrayList<>();
        for (Condition condition : conditions) {
            if (rivals.isEmpty()
                    || (rivals.size() == 1 && !rivals.get(0).about().equals(condition.about()))) {
                rivals.add(condition);
            }
        }
        return rivals;
    }

    /**
     * Another expression that yields the same at all these points, so that nothing tells which of them is meant. The element of a range
     * wins against a value outside the range, because a collection may consist of that one value.
     */
    Optional<Expression> rival(Expression expression, boolean asText) {
        BiFunction<Expression, Point, Object> at = asText ? Expression::textAt : Expression::at;
        return varying().stream()
                .filter(other -> other != expression && (!asText || other.type().isText()))
                .filter(other -> other.isElement() || !expression.isElement())
                .filter(other -> points.stream()
                        .allMatch(point -> Objects.equals(at.apply(other, point), at.apply(expression, point))))
                .findFirst();
    }

    /** The conditions that are true at some of these points only; positive ones first, they read best. */
    List<Condition> literals() {
        if (literals == null) {
            BitSet probes = probes();
            List<Condition> positive = conditions.stream()
                    .filter(condition -> condition.divides(probes))
                    .toList();
            literals = Stream.concat(positive.stream(), positive.stream().map(Condition::negated))
                    .toList();
        }
        return literals;
    }

    /** The literals without their negations. */
    List<Condition> positive() {
        return literals().subList(0, literals().size() / 2);
    }

    /** The literals that are about switches. */
    List<Condition> ofSwitches() {
        return literals().stream()
                .filter(literal -> ranks.switches().containsAll(literal.about()))
                .toList();
    }

    /** The same points, with only the expressions that occur in one of these texts. */
    Scope mentionedIn(Object[] texts) {
        List<Expression> mentioned = varying().stream()
                .filter(expression -> expression.type().isText())
                .filter(expression -> IntStream.range(0, texts.length).anyMatch(i -> {
                    String part = expression.textAt(points.get(i));
                    return part != null && ((String) texts[i]).contains(part);
                }))
                .toList();
        return new Scope(points, mentioned, conditions, ranks);
    }

    /** The chosen points. */
    Scope where(BitSet chosen) {
        return chosen.cardinality() == points.size()
                ? this
                : at(chosen.stream().mapToObj(points::get).toList());
    }

    /** Some of the points. */
    Scope at(List<Point> some) {
        return new Scope(some, varying(), conditions, ranks);
    }

    /** Other points with more expressions: the inside of a range, which hides the dot and equal names of an outer one. */
    Scope inside(List<Point> elements, List<Expression> more) {
        Set<String> hidden = more.stream().map(Expression::helm).collect(Collectors.toSet());
        hidden.add(Ranges.ELEMENT);
        List<Expression> all = new ArrayList<>(more);
        expressions.stream()
                .filter(expression -> !expression.isElement() || !hidden.contains(expression.helm()))
                .forEach(all::add);
        return new Scope(elements, all, conditions, ranks);
    }

    /** The points at which a condition holds. */
    BitSet truth(Condition condition) {
        BitSet truth = new BitSet();
        for (int i = 0; i < points.size(); i++) {
            truth.set(i, condition.holds().get(points.get(i).probe()));
        }
        return truth;
    }
}
