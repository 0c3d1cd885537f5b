package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.Point;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.Unexplained;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Explains the values of one place in all models at once. Every difference must be one of: an expression, a text with
 * expressions in it, a guard around an entry, an item or a line, or a range over a collection.
 */
final class Explainer {
    private static final Pattern VALUE = Pattern.compile("[$][.]Values[\\w.]+");

    private final NamedValues named;
    private final Leaves leaves;
    private final IntFunction<String> probeNames;

    private final Level level;

    /** The kind of the values. */
    enum Level {
        /** Lists of documents. Their order has no meaning. */
        FILE,
        /** Maps, lists and their leaves. */
        TREE,
        /** Lines of a text. */
        TEXT
    }

    /** @param probeNames what is special about a probed model, for messages */
    Explainer(NamedValues named, IntFunction<String> probeNames, Level level) {
        this.named = named;
        this.leaves = new Leaves(named);
        this.probeNames = probeNames;
        this.level = level;
    }

    private Explainer at(Level other) {
        return new Explainer(named, probeNames, other);
    }

    /**
     * The explanation of {@code values}, one for each point of the scope.
     *
     * @param path of the place, for messages
     * @throws Unexplained if there is none
     */
    TemplateNode explain(Scope scope, Object[] values, String path) {
        Optional<TemplateNode> fixed = leaves.fixed(scope, values);
        if (fixed.isPresent()) {
            return fixed.get();
        }
        Object empty = all(values, Map.class) ? Map.of() : List.of();
        BitSet filled = where(values, value -> !value.equals(empty));
        // Without its members, a container would be null.
        List<Condition> conditions = conditions(scope, filled, path, "has content", "is empty");
        if (!conditions.isEmpty()) {
            TemplateNode content = explain(scope.where(filled), some(values, filled), path);
            return new TemplateNode.Either(
                    guard(scope, conditions, content, path), content, new TemplateNode.Constant(empty));
        }
        return explainBody(scope, values, path);
    }

    /** Like {@link #explain}, for the body of a named template, which must not include itself. */
    TemplateNode explainBody(Scope scope, Object[] values, String path) {
        if (all(values, Map.class)) {
            return new TemplateNode.Fields(entries(scope, values, path));
        }
        if (all(values, List.class)) {
            List<List<Object>> lists = Arrays.stream(values)
                    .<List<Object>>map(value -> List.copyOf((List<?>) value))
                    .toList();
            return new TemplateNode.Items(
                    new Sequences(at(Level.TREE), scope, path, level != Level.FILE, Alignment::ofItems).explain(lists));
        }
        if (all(values, String.class)
                && Arrays.stream(values).allMatch(text -> text.toString().endsWith("\n"))) {
            refuseEdges(scope, values, path);
            Map<Object, List<Object>> split = new HashMap<>();
            List<List<Object>> lines = Arrays.stream(values)
                    .map(text -> split.computeIfAbsent(text, Explainer::lines))
                    .toList();
            return new TemplateNode.Lines(
                    new Sequences(at(Level.TEXT), scope, path, true, Alignment::ofLines).explain(lines));
        }
        return leaf(scope, values, path);
    }

    private static List<Object> lines(Object text) {
        String[] lines = text.toString().split("\n", -1);
        return List.of((Object[]) Arrays.copyOf(lines, lines.length - 1));
    }

    /** Refuses texts that a YAML block would change: it drops empty last lines, and takes leading blanks for indentation. */
    private void refuseEdges(Scope scope, Object[] texts, String path) {
        for (int i = 0; i < texts.length; i++) {
            String text = (String) texts[i];
            if (text.equals("\n") || text.endsWith("\n\n")) {
                throw new Unexplained(List.of(path + " ends in an empty line " + name(scope, i)
                        + ". A YAML block in the chart would drop that line. End the text with a single line break"));
            }
            if (text.stripLeading().length() < text.length() && !text.matches("(?s)\\n+[^ ].*")) {
                throw new Unexplained(
                        List.of(
                                path + " starts with a space " + name(scope, i)
                                        + ". A YAML block in the chart would treat it as indentation. Start the text with another character"));
            }
        }
    }

    /** The conditions that hold exactly where something is present; none if that is everywhere. */
    private List<Condition> conditions(Scope scope, BitSet present, String path, String is, String isNot) {
        int missing = present.nextClearBit(0);
        if (missing == scope.size()) {
            return List.of();
        }
        List<Condition> found = scope.find(present);
        if (found.isEmpty()) {
            throw new Unexplained(List.of(path + " " + is + " " + name(scope, present.length() - 1) + " and " + isNot
                    + " " + name(scope, missing) + ", and no value explains it"));
        }
        return found;
    }

    /** Chooses the condition about the values that stand inside, if others fit by chance. */
    private static Condition guard(Scope scope, List<Condition> found, TemplateNode inside, String path) {
        List<Condition> rivals = Scope.rivals(found);
        if (rivals.size() > 1) {
            String content = inside.toString();
            List<Condition> named = found.stream()
                    .filter(condition -> condition.about().stream().allMatch(about -> isInside(about, content)))
                    .toList();
            rivals = named.isEmpty() ? rivals : Scope.rivals(named);
        }
        Leaves.refuseRivals(scope, rivals, path);
        return rivals.get(0);
    }

    /** Whether the content has an expression, or all values of an expression that only joins them with {@code or}. */
    private static boolean isInside(String expression, String content) {
        return content.contains(expression)
                || (expression.startsWith("or $.Values.")
                        && VALUE.matcher(expression).results().allMatch(value -> content.contains(value.group())));
    }

    private List<Member> entries(Scope scope, Object[] values, String path) {
        List<Map<String, Object>> maps = new ArrayList<>();
        for (Object value : values) {
            Map<String, Object> copy = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, child) -> copy.put((String) key, child));
            maps.add(copy);
        }
        List<Member> members = new ArrayList<>(named.takeFrom(scope, maps));
        List<Member> last =
                new MergedMaps(scope, maps).take(expression -> Leaves.refuseRival(scope, expression, false, path));
        List<List<String>> keys =
                maps.stream().map(map -> List.copyOf(map.keySet())).toList();
        Map<String, Member> entries = new LinkedHashMap<>();
        Unexplained.each(Alignment.union(keys).stream(), key -> {
            Object[] children = maps.stream().map(map -> map.get(key)).toArray();
            entries.put(key, member(scope, children, key, path + "." + key));
        });
        members.addAll(Alignment.inOrder(entries, keys));
        members.addAll(last);
        return members;
    }

    /** Explains one member of a container, and where the member exists. {@code null} stands for absent. */
    TemplateNode.One member(Scope scope, Object[] children, String key, String path) {
        BitSet present = present(children);
        List<Condition> conditions = conditions(scope, present, path, "is there", "not");
        TemplateNode node = explain(scope.where(present), some(children, present), path);
        return new TemplateNode.One(
                conditions.isEmpty() ? Optional.empty() : Optional.of(guard(scope, conditions, node, path)), key, node);
    }

    private TemplateNode leaf(Scope scope, Object[] values, String path) {
        Optional<TemplateNode> found = leaves.plain(scope, values, path);
        if (found.isEmpty() && level == Level.TEXT) {
            found = JoinedItems.explain(at(Level.TREE), scope, values, path);
        }
        return found.or(() -> leaves.chain(scope, values, path)).orElseThrow(() -> {
            int other = 1;
            while (values[other].equals(values[0])) {
                other++;
            }
            return new Unexplained(List.of(path + " changes, and no value explains it: " + values[0] + " "
                    + name(scope, 0) + ", " + values[other] + " " + name(scope, other)));
        });
    }

    private String name(Scope scope, int i) {
        Point point = scope.points().get(i);
        return probeNames.apply(point.probe()) + Ranges.element(point);
    }

    /** Where a value is not null, which stands for absent. */
    static BitSet present(Object[] values) {
        return where(values, Objects::nonNull);
    }

    private static BitSet where(Object[] values, Predicate<Object> test) {
        BitSet where = new BitSet();
        for (int i = 0; i < values.length; i++) {
            where.set(i, test.test(values[i]));
        }
        return where;
    }

    /** The chosen values. */
    static Object[] some(Object[] values, BitSet chosen) {
        return chosen.stream().mapToObj(i -> values[i]).toArray();
    }

    static boolean all(Object[] values, Class<?> type) {
        return Arrays.stream(values).allMatch(type::isInstance);
    }
}
