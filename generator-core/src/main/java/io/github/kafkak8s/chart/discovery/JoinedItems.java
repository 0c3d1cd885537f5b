package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.Point;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains a line such as {@code key=a:1,b:2} as a list, because each of its items may depend on another setting. */
final class JoinedItems {
    private JoinedItems() {}

    /** Empty if the lines have no such form. */
    static Optional<TemplateNode> explain(Explainer explainer, Scope scope, Object[] values, String path) {
        List<String> lines = Arrays.stream(values).map(String.class::cast).toList();
        String start = lines.get(0).substring(0, lines.get(0).indexOf('=') + 1);
        String end = lines.stream().allMatch(line -> line.endsWith("\"")) ? "\"" : "";
        String separator = lines.stream().anyMatch(line -> line.contains(";")) ? ";" : ",";
        if (start.isEmpty()
                || !lines.stream().allMatch(line -> line.startsWith(start) && line.length() > (start + end).length())
                || lines.stream().noneMatch(line -> line.contains(separator))) {
            return Optional.empty();
        }
        List<List<Object>> lists = new ArrayList<>();
        Map<Object, String> beginnings = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            List<String> items = items(
                    scope,
                    scope.points().get(i),
                    line.substring(start.length(), line.length() - end.length()),
                    separator);
            lists.add(List.copyOf(items));
            for (String item : items) {
                beginnings.put(item, beginning(scope, scope.points().get(i), item));
            }
        }
        Sequences items = new Sequences(
                explainer,
                scope,
                path,
                true,
                some -> some.stream()
                        .map(list -> Alignment.counted(
                                list.stream().map(beginnings::get).toList()))
                        .toList());
        return Optional.of(new TemplateNode.Joined(start, separator, items.explain(lists), end));
    }

    /** What an expression yields stays one item, even if it has separators. */
    private static List<String> items(Scope scope, Point point, String text, String separator) {
        String marked = text;
        for (Expression expression : scope.varying()) {
            String part = expression.type().isText() ? expression.textAt(point) : null;
            if (part != null && part.contains(separator)) {
                marked = marked.replace(part, part.replace(separator, "\n"));
            }
        }
        return Arrays.stream(marked.split(separator, -1))
                .map(item -> item.replace("\n", separator))
                .toList();
    }

    /** What tells an item from the others: its first word, or the number that a setting has there. */
    private static String beginning(Scope scope, Point point, String item) {
        String word = item.replaceFirst("[: ].*", "");
        return scope.varying().stream()
                .filter(expression -> expression.type() == Type.INTEGER && word.equals(expression.textAt(point)))
                .map(Expression::helm)
                .findFirst()
                .orElse(word);
    }
}
