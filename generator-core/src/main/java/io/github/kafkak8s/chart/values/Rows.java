package io.github.kafkak8s.chart.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/**
 * The rows of values.yaml, from top to bottom, and the place where further rows are added. Methods that name an existing value or section
 * take its whole path, and throw an exception if the chart lacks that path.
 *
 * @param prefix of the paths of further rows, with a dot at its end, or nothing
 * @param needs the path of a value without which the chart refuses other settings of further rows than their defaults
 * @param next the path of the row that follows further rows; empty at the end of the file
 */
public record Rows(String prefix, List<ChartValue> all, Optional<String> needs, Optional<String> next) {
    Rows() {
        this("", new ArrayList<>(), Optional.empty(), Optional.empty());
    }

    /** The same rows, where further ones would have no effect while the value with this whole path is off. */
    public Rows needing(String path) {
        return new Rows(prefix, all, Optional.of(path), next);
    }

    /** The same rows, where further ones are in a section. */
    public Rows in(String section) {
        return new Rows(prefix + section, all, needs, next);
    }

    /** The same rows, where further ones precede a value or a section. */
    public Rows before(String path) {
        return above(indexOf(path));
    }

    /** The same rows, where further ones follow a value or a section. */
    public Rows after(String path) {
        int index = indexOf(path);
        while (index < all.size() && isIn(all.get(index), path)) {
            index++;
        }
        return above(index);
    }

    /**
     * Begins one more row.
     *
     * @param says what it is, in a few words
     */
    public ValueBuilder at(String path, String says) {
        return new ValueBuilder(this::add, prefix + path, says, needs);
    }

    /** Begins a row that replaces an existing row, and starts with its documentation. */
    public ValueBuilder replace(String path) {
        int index = indexOf(path);
        ChartValue old = all.get(index);
        return new ValueBuilder(row -> all.set(index, row), path, old.lens().says(), needs).doc(old.doc());
    }

    /** Removes a value or a section. */
    public void remove(String path) {
        all.subList(indexOf(path), after(path).position()).clear();
    }

    /** Makes the chart refuse other settings of an existing value than its default, while the needed value is off. */
    public void require(String path, String needed) {
        change(path, row -> row.needing(needed));
    }

    /** Adds a sentence to the documentation of an existing value, after the first sentence. */
    public void explain(String path, String sentence) {
        change(
                path,
                row -> row.doc(row.doc().replaceFirst("(?<=[.])(?= |$)", Matcher.quoteReplacement(" " + sentence))));
    }

    /** Whether the chart has a value or a section. */
    public boolean has(String path) {
        return all.stream().anyMatch(row -> isIn(row, path));
    }

    private void change(String path, UnaryOperator<ChartValue> change) {
        int index = indexOf(path);
        all.set(index, change.apply(all.get(index)));
    }

    private void add(ChartValue row) {
        all.add(position(), row);
    }

    private int position() {
        return next.map(this::indexOf).orElse(all.size());
    }

    private Rows above(int index) {
        return new Rows(prefix, all, needs, all.stream().skip(index).findFirst().map(ChartValue::path));
    }

    private int indexOf(String path) {
        return IntStream.range(0, all.size())
                .filter(index -> isIn(all.get(index), path))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the chart has no value or section " + path));
    }

    private static boolean isIn(ChartValue row, String path) {
        return (row.path() + ".").startsWith(path + ".");
    }
}
