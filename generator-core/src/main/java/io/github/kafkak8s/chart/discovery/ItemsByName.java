package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the same items in lists although their names contain values. Two items are the same if one text with expressions yields both
 * names: {@code shop-ui} and {@code other-ui} are the same item if {@code shop} and {@code other} are the names of the two releases.
 */
final class ItemsByName {
    /** So many names tell the expressions of an item from coincidences. */
    private static final int SAMPLES = 6;

    private final Scope scope;
    private final List<Item> items = new ArrayList<>();

    /** Different names of one item, each with the point that has the name. */
    private record Item(String identity, List<Point> points, List<String> names) {}

    private ItemsByName(Scope scope) {
        this.scope = scope;
    }

    /**
     * The identity of each item, unique within its list.
     *
     * @param lists one for each point of the scope
     */
    static List<List<String>> identities(Scope scope, List<List<Object>> lists) {
        ItemsByName known = new ItemsByName(scope);
        List<List<String>> all = new ArrayList<>();
        for (int i = 0; i < lists.size(); i++) {
            List<String> identities = new ArrayList<>();
            for (Object item : lists.get(i)) {
                identities.add(known.identity(scope.points().get(i), name(item)));
            }
            all.add(Alignment.counted(identities));
        }
        return all;
    }

    /** The first leaf with the key {@code name}, or else the whole item. */
    private static String name(Object item) {
        return Alignment.leaves(item).entrySet().stream()
                .filter(leaf -> leaf.getKey().endsWith(".name"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(item::toString);
    }

    private String identity(Point point, String name) {
        Optional<Item> equal =
                items.stream().filter(item -> item.names.contains(name)).findFirst();
        if (equal.isPresent()) {
            return equal.get().identity;
        }
        Item same = items.stream()
                .filter(item -> fits(item, point, name))
                .findFirst()
                .orElseGet(() -> new Item(name, new ArrayList<>(), new ArrayList<>()));
        if (same.names.isEmpty()) {
            items.add(same);
        }
        same.points.add(point);
        same.names.add(name);
        return same.identity;
    }

    private boolean fits(Item item, Point point, String name) {
        List<Point> points = Stream.concat(item.points.stream().limit(SAMPLES), Stream.of(point))
                .toList();
        String[] names = Stream.concat(item.names.stream().limit(SAMPLES), Stream.of(name))
                .toArray(String[]::new);
        return TextParser.parse(scope.at(points), names).isPresent();
    }
}
