package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A collection whose elements stand unchanged between the other items of a list, or between the other lines of a text.
 *
 * @param items the elements at each point
 * @param others the rest of each sequence
 * @param starts how many other items precede the elements
 */
record Block(Expression expression, List<List<Object>> items, List<List<Object>> others, List<Integer> starts) {
    /** Empty unless each sequence contains what the expression yields there. */
    static Optional<Block> find(Scope scope, Expression expression, List<List<Object>> sequences) {
        if (expression.type() != Type.TREES && expression.type() != Type.LIST) {
            return Optional.empty();
        }
        Block block = new Block(expression, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < sequences.size(); i++) {
            if (!(expression.at(scope.points().get(i)) instanceof List<?> items)) {
                return Optional.empty();
            }
            int start = Collections.indexOfSubList(sequences.get(i), items);
            if (start < 0) {
                return Optional.empty();
            }
            List<Object> others = new ArrayList<>(sequences.get(i));
            others.subList(start, start + items.size()).clear();
            block.items.add(List.copyOf(items));
            block.others.add(others);
            block.starts.add(start);
        }
        return Optional.of(block);
    }

    /**
     * The block's index among the other items of all sequences. Empty if no index fits each sequence.
     *
     * @param names the identities of the other items
     */
    Optional<Integer> position(List<List<String>> names) {
        List<String> union = Alignment.union(names);
        int first = 0;
        int last = union.size();
        for (int i = 0; i < names.size(); i++) {
            int start = starts.get(i);
            if (!items.get(i).isEmpty()) {
                List<String> own = names.get(i);
                first = start == 0 ? first : Math.max(first, union.indexOf(own.get(start - 1)) + 1);
                last = start == own.size() ? last : Math.min(last, union.indexOf(own.get(start)));
            }
        }
        return first <= last ? Optional.of(first) : Optional.empty();
    }
}
