package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Which items of many lists are the same item: each gets an identity, unique within its list. */
final class Alignment {
    /** How many items of a list settings may exchange. */
    private static final int EXCHANGED = 2;

    private Alignment() {}

    /** All keys of many sequences, each after those that precede it where it occurs, if there is such an order. */
    static <K> List<K> union(List<List<K>> sequences) {
        Set<List<K>> distinct = new LinkedHashSet<>(sequences);
        List<K> union = new ArrayList<>();
        for (List<K> sequence : distinct) {
            int at = 0;
            for (K key : sequence) {
                int known = union.indexOf(key);
                if (known < 0) {
                    union.add(at, key);
                    at++;
                } else {
                    at = known + 1;
                }
            }
        }
        return isOrdered(union, sequences) ? union : sorted(union, distinct);
    }

    /**
     * The members in the order of the sequences. Where the sequences leave a choice, the text of the guards decides, so that the
     * order does not depend on which probe came first.
     *
     * @param members by their keys
     */
    static List<Member> inOrder(Map<String, Member> members, List<List<String>> sequences) {
        List<String> keys = new ArrayList<>(members.keySet());
        keys.sort(Comparator.comparing(
                key -> members.get(key).guard().map(Condition::helm).orElse("")));
        return sorted(keys, new HashSet<>(sequences)).stream().map(members::get).toList();
    }

    /** The keys in an order that no sequence contradicts. Where the sequences leave a choice or disagree, the given order decides. */
    private static <K> List<K> sorted(List<K> keys, Set<List<K>> sequences) {
        Map<K, Set<K>> predecessors = new HashMap<>();
        keys.forEach(key -> predecessors.put(key, new HashSet<>()));
        for (List<K> sequence : sequences) {
            for (int i = 1; i < sequence.size(); i++) {
                predecessors.get(sequence.get(i)).add(sequence.get(i - 1));
            }
        }
        Set<K> open = new LinkedHashSet<>(keys);
        List<K> sorted = new ArrayList<>();
        while (!open.isEmpty()) {
            K next = open.stream()
                    .filter(key -> Collections.disjoint(open, predecessors.get(key)))
                    .findFirst()
                    .orElse(open.iterator().next());
            open.remove(next);
            sorted.add(next);
        }
        return sorted;
    }

    /** Whether each sequence has its keys in the order of {@code union}. */
    static <K> boolean isOrdered(List<K> union, List<List<K>> sequences) {
        for (List<K> sequence : new LinkedHashSet<>(sequences)) {
            int last = -1;
            for (K key : sequence) {
                int at = union.indexOf(key);
                if (at <= last) {
                    return false;
                }
                last = at;
            }
        }
        return true;
    }

    /** Identities of items: their position if all lists are of one length, else what tells them apart in each list. */
    static List<List<String>> ofItems(List<List<Object>> lists) {
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        if (lists.stream().allMatch(list -> list.size() == longest)) {
            return positions(lists);
        }
        List<List<Map<String, String>>> leaves = lists.stream()
                .map(list -> list.stream().map(Alignment::leaves).toList())
                .toList();
        List<Map<String, String>> most =
                leaves.stream().max(Comparator.comparingInt(List::size)).orElseThrow();
        for (String path : most.get(0).keySet()) {
            Optional<List<List<String>>> identities = byLeaf(leaves, path, longest);
            if (identities.isPresent()) {
                return identities.get();
            }
        }
        return byName(lists, longest).orElseGet(() -> positions(lists));
    }

    /**
     * Identities of lines: their position if there are equally many everywhere. Else the line, where all texts have it, or
     * what precedes its first {@code =}, or its first word; counted where several are alike. An empty line belongs to the
     * next one, which it sets apart, unless fewer lines are optional otherwise.
     */
    static List<List<String>> ofLines(List<List<Object>> texts) {
        int longest = texts.stream().mapToInt(List::size).max().orElse(0);
        if (texts.stream().allMatch(lines -> lines.size() == longest)) {
            return positions(texts);
        }
        List<List<String>> counted = byBeginning(texts, false);
        List<List<String>> bySection = byBeginning(texts, true);
        if (size(counted) < size(bySection)) {
            return counted;
        }
        return size(bySection) < Integer.MAX_VALUE ? bySection : byBlock(texts);
    }

    /**
     * For texts with optional blocks that repeat each other's lines: a line belongs to the last one that its text has only once. If no
     * other line of a text begins alike, only the beginning counts, so that the rest may differ.
     */
    private static List<List<String>> byBlock(List<List<Object>> texts) {
        Set<String> repeated = repeated(texts, line -> line);
        Set<String> alike = repeated(texts, Alignment::beginning);
        List<List<String>> all = new ArrayList<>();
        for (List<Object> lines : texts) {
            List<String> keys = new ArrayList<>();
            for (Object any : lines) {
                String line = any.toString();
                String own = alike.contains(beginning(line)) ? line : beginning(line);
                keys.add(repeated.contains(line) && !keys.isEmpty() ? keys.get(keys.size() - 1) : own);
            }
            all.add(counted(keys));
        }
        return all;
    }

    /** The parts that several lines of one text have. */
    private static Set<String> repeated(List<List<Object>> texts, UnaryOperator<String> part) {
        Set<String> repeated = new HashSet<>();
        for (List<Object> lines : texts) {
            Set<String> seen = new HashSet<>();
            lines.stream()
                    .map(line -> part.apply(line.toString()))
                    .filter(one -> !seen.add(one))
                    .forEach(repeated::add);
        }
        return repeated;
    }

    private static List<List<String>> byBeginning(List<List<Object>> texts, boolean sections) {
        Set<Object> everywhere = new HashSet<>(texts.get(0));
        texts.forEach(lines -> everywhere.retainAll(new HashSet<>(lines)));
        List<List<String>> all = new ArrayList<>();
        for (List<Object> lines : texts) {
            String[] keys = new String[lines.size()];
            for (int i = keys.length - 1; i >= 0; i--) {
                String line = lines.get(i).toString();
                if (sections && line.isEmpty() && i + 1 < keys.length) {
                    keys[i] = "\n" + keys[i + 1];
                } else {
                    // Headings that are not everywhere begin alike, and are different lines.
                    boolean isHeading =
                            i > 0 && line.startsWith("# ") && lines.get(i - 1).equals("");
                    keys[i] = isHeading || everywhere.contains(line) ? line : beginning(line);
                }
            }
            all.add(counted(List.of(keys)));
        }
        return all;
    }

    /** Keys that differ, because each has its number among those that are alike. */
    static List<String> counted(List<String> keys) {
        Map<String, Integer> alike = new HashMap<>();
        List<String> identities = new ArrayList<>();
        for (String key : keys) {
            identities.add(key + "#" + alike.merge(key, 1, Integer::sum));
        }
        return identities;
    }

    /** How many lines there are in all; as many as can be if they have no common order. */
    private static int size(List<List<String>> identities) {
        List<String> union = union(identities);
        return isOrdered(union, identities) ? union.size() : Integer.MAX_VALUE;
    }

    private static String beginning(String line) {
        int equals = line.indexOf('=');
        int blank = line.indexOf(' ', line.length() - line.stripLeading().length());
        int end = equals >= 0 ? equals : blank;
        return end < 0 ? line : line.substring(0, end);
    }

    /** By the field {@code name}, where settings exchange a few items for others. Many names mean that a value is a part of them. */
    private static Optional<List<List<String>>> byName(List<List<Object>> lists, int longest) {
        List<List<String>> all = new ArrayList<>();
        for (List<Object> list : lists) {
            List<String> names = list.stream()
                    .map(item -> item instanceof Map<?, ?> map && map.get("name") instanceof String name ? name : "")
                    .toList();
            if (names.contains("") || new HashSet<>(names).size() < names.size()) {
                return Optional.empty();
            }
            all.add(names);
        }
        int size = size(all);
        return size > longest && size <= longest + EXCHANGED ? Optional.of(all) : Optional.empty();
    }

    private static List<List<String>> positions(List<List<Object>> lists) {
        return lists.stream()
                .map(list -> IntStream.range(0, list.size())
                        .mapToObj(Integer::toString)
                        .toList())
                .toList();
    }

    /** By a leaf that every item has, that tells the items of a list apart, and that no setting changes. */
    private static Optional<List<List<String>>> byLeaf(
            List<List<Map<String, String>>> leaves, String path, int longest) {
        Set<String> distinct = new HashSet<>();
        List<List<String>> all = new ArrayList<>();
        for (List<Map<String, String>> items : leaves) {
            List<String> identities = new ArrayList<>();
            for (Map<String, String> item : items) {
                identities.add(item.get(path));
            }
            if (identities.contains(null) || new HashSet<>(identities).size() < identities.size()) {
                return Optional.empty();
            }
            distinct.addAll(identities);
            all.add(identities);
        }
        return distinct.size() <= longest + 1 ? Optional.of(all) : Optional.empty();
    }

    /** The leaves of an item by their path, in their order. Of a list, only the first item counts. */
    static Map<String, String> leaves(Object item) {
        Map<String, String> leaves = new LinkedHashMap<>();
        addLeaves("", item, leaves);
        return leaves;
    }

    private static void addLeaves(String path, Object tree, Map<String, String> leaves) {
        if (tree instanceof Map<?, ?> map) {
            map.forEach((key, value) -> addLeaves(path + "." + key, value, leaves));
        } else if (tree instanceof List<?> list) {
            list.stream().limit(1).forEach(first -> addLeaves(path + ".0", first, leaves));
        } else {
            leaves.put(path, String.valueOf(tree));
        }
    }
}
