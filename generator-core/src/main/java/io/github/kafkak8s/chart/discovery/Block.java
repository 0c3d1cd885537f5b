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
    /** Stands for all elements. No other item has this identity, because Kubernetes objects contain no NUL. */
    static final String IDENTITY = "\0";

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
     * The identities of each sequence, with {@link #IDENTITY} where the sequence has elements of the block.
     *
     * @param names the identities of the other items
     */
    List<List<String>> among(List<List<String>> names) {
        List<List<String>> all = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            List<String> own = new ArrayList<>(names.get(i));
            if (!items.get(i).isEmpty()) {
                own.add(starts.get(i), IDENTITY);
            }
            all.add(own);
        }
        return all;
    }
}
