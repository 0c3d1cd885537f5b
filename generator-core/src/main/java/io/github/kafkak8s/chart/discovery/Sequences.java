package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Point;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.template.Unexplained;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Explains the items of lists, or the lines of texts: fixed ones first, then those that repeat for a user's collection. */
final class Sequences {
    private final Explainer explainer;
    private final Scope scope;
    private final String path;
    private final boolean hasOrder;
    private final Function<List<List<Object>>, List<List<String>>> identities;

    /**
     * @param hasOrder whether the order of the items has a meaning
     * @param identities names the items of each list, so that the same item has the same name everywhere
     */
    Sequences(
            Explainer explainer,
            Scope scope,
            String path,
            boolean hasOrder,
            Function<List<List<Object>>, List<List<String>>> identities) {
        this.explainer = explainer;
        this.scope = scope;
        this.path = path;
        this.hasOrder = hasOrder;
        this.identities = identities;
    }

    /** @throws Unexplained with the problems of a range whose length fits, since others are only its consequences */
    List<Member> explain(List<List<Object>> sequences) {
        record Tail(Expression expression, List<List<Object>> before) {}
        List<Tail> tails = scope.varying().stream()
                .flatMap(expression ->
                        beforeTail(expression, sequences).map(head -> new Tail(expression, head)).stream())
                // A collection with all items comes first. In few probes, another one and some constants can fit by
                // chance.
                .sorted(Comparator.comparing(tail -> !tail.before.stream().allMatch(List::isEmpty)))
                .toList();
        Optional<Unexplained> closest = Optional.empty();
        for (Tail tail : tails) {
            try {
                return withTail(tail.expression, sequences, tail.before);
            } catch (Unexplained e) {
                if (closest.isEmpty() && isOfOneLength(tail.before)) {
                    closest = Optional.of(e);
                }
            }
        }
        try {
            return fixed(sequences);
        } catch (Unexplained e) {
            throw closest.orElse(e);
        }
    }

    /** The items before those of a collection; empty if the lists cannot end in the items of this collection. */
    private Optional<List<List<Object>>> beforeTail(Expression expression, List<List<Object>> sequences) {
        boolean asGiven = expression.type() == Type.TREES;
        if (!asGiven && (!Ranges.isPossible(expression) || !explainsLengths(expression, sequences))) {
            return Optional.empty();
        }
        List<List<Object>> fixed = new ArrayList<>();
        for (int i = 0; i < sequences.size(); i++) {
            List<Object> sequence = sequences.get(i);
            Point point = scope.points().get(i);
            int from = sequence.size() - Ranges.size(expression, point);
            if (from < 0 || (asGiven && !sequence.subList(from, sequence.size()).equals(expression.at(point)))) {
                return Optional.empty();
            }
            fixed.add(sequence.subList(0, from));
        }
        return Optional.of(fixed);
    }

    private List<Member> withTail(Expression expression, List<List<Object>> sequences, List<List<Object>> fixed) {
        Leaves.refuseRival(scope, expression, false, path);
        Member tail = expression.type() == Type.TREES
                ? new TemplateNode.Verbatim(expression)
                : repeated(expression, sequences, fixed);
        List<Member> members = new ArrayList<>(fixed(fixed));
        members.add(tail);
        return members;
    }

    private static boolean isOfOneLength(List<List<Object>> lists) {
        return lists.stream().mapToInt(List::size).distinct().count() == 1;
    }

    /** Whether the lists differ less in length without as many items as the collection has. */
    private boolean explainsLengths(Expression expression, List<List<Object>> sequences) {
        long lengths = sequences.stream().mapToInt(List::size).distinct().count();
        int[] rest = new int[sequences.size()];
        for (int i = 0; i < rest.length; i++) {
            rest[i] = sequences.get(i).size()
                    - Ranges.size(expression, scope.points().get(i));
        }
        return Arrays.stream(rest).allMatch(length -> length >= 0)
                && Arrays.stream(rest).distinct().count() < lengths;
    }

    private Member repeated(Expression expression, List<List<Object>> sequences, List<List<Object>> fixed) {
        Ranges range = Ranges.of(expression, scope);
        List<Object> items = new ArrayList<>();
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < sequences.size(); i++) {
            List<Object> sequence = sequences.get(i);
            items.addAll(sequence.subList(fixed.get(i).size(), sequence.size()));
            points.addAll(range.points(scope.points().get(i), scope));
        }
        TemplateNode body = explainer.explain(
                scope.inside(points, range.expressions()), items.toArray(), path + "[" + expression + "]");
        return new TemplateNode.Repeated(expression, body);
    }

    /** The items one by one, or else around a collection that stands between them. */
    private List<Member> fixed(List<List<Object>> sequences) {
        try {
            return oneByOne(sequences);
        } catch (Unexplained single) {
            if (single.isOnlyAmbiguous()) {
                throw single;
            }
            for (Expression expression : scope.varying()) {
                Optional<Block> block = Block.find(scope, expression, sequences);
                if (block.isPresent()) {
                    return around(block.get());
                }
            }
            throw single;
        }
    }

    private List<Member> around(Block block) {
        Leaves.refuseRival(scope, block.expression(), false, path);
        List<List<String>> names = byContent(block.others());
        Map<String, Member> members = members(block.others(), names);
        List<List<String>> places = block.among(names);
        if (hasOrder && !Alignment.isOrdered(Alignment.union(places), places)) {
            throw new Unexplained(List.of(path + " has " + block.expression() + " in different places"));
        }
        List<List<Object>> none = Collections.nCopies(names.size(), List.of());
        members.put(
                Block.IDENTITY,
                block.expression().type() == Type.TREES
                        ? new TemplateNode.Verbatim(block.expression())
                        : repeated(block.expression(), block.items(), none));
        return Alignment.inOrder(members, places);
    }

    /** If the items' own texts do not tell which items are the same, the values in the items' names may tell. */
    private List<Member> oneByOne(List<List<Object>> sequences) {
        try {
            return aligned(sequences, byContent(sequences));
        } catch (Unexplained first) {
            if (first.isOnlyAmbiguous() || sequences.stream().allMatch(sequence -> sequence.size() < 2)) {
                throw first;
            }
            try {
                return aligned(sequences, ItemsByName.identities(scope, sequences));
            } catch (Unexplained second) {
                throw second.isOnlyAmbiguous() ? second : first;
            }
        }
    }

    private List<List<String>> byContent(List<List<Object>> sequences) {
        // Few of the models differ at one place, and aligning is the slowest part.
        Map<List<Object>, Integer> numbers = new LinkedHashMap<>();
        int[] number = sequences.stream()
                .mapToInt(sequence -> numbers.computeIfAbsent(sequence, first -> numbers.size()))
                .toArray();
        List<List<String>> names = identities.apply(List.copyOf(numbers.keySet()));
        return Arrays.stream(number).mapToObj(names::get).toList();
    }

    /** @param names the identities of the items of each sequence */
    private List<Member> aligned(List<List<Object>> sequences, List<List<String>> names) {
        return Alignment.inOrder(members(sequences, names), names);
    }

    /** The explanation of each item, by its identity. */
    private Map<String, Member> members(List<List<Object>> sequences, List<List<String>> names) {
        List<String> union = Alignment.union(names);
        if (hasOrder && !Alignment.isOrdered(union, names)) {
            throw new Unexplained(List.of(path + " has the same items in different orders"));
        }
        Map<String, Member> members = new LinkedHashMap<>();
        Unexplained.each(union.stream(), name -> {
            IdentityHashMap<List<String>, Integer> positions = new IdentityHashMap<>();
            Object[] items = new Object[sequences.size()];
            for (int i = 0; i < items.length; i++) {
                int at = positions.computeIfAbsent(names.get(i), all -> all.indexOf(name));
                items[i] = at < 0 ? null : sequences.get(i).get(at);
            }
            members.put(name, explainer.member(scope, items, null, path + "[" + name + "]"));
        });
        return members;
    }
}
