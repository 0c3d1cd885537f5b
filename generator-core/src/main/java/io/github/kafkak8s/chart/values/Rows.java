package io.github.kafkak8s.chart.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of values.yaml, from top to bottom.
 *
 * @param prefix of the paths of further rows, with a dot at its end, or nothing
 * @param needs the path of a value without which the chart refuses other settings of further rows than their defaults
 */
record Rows(String prefix, List<ChartValue> all, Optional<String> needs) {
    Rows() {
        this("", new ArrayList<>(), Optional.empty());
    }

    /** The same rows, where further ones would have no effect while the value with this whole path is off. */
    Rows needing(String path) {
        return new Rows(prefix, all, Optional.of(path));
    }

    /** The same rows, where further ones are in a section. */
    Rows in(String section) {
        return new Rows(prefix + section, all, needs);
    }

    /**
     * Begins one more row.
     *
     * @param says what it is, in a few words
     */
    ValueBuilder at(String path, String says) {
        return new ValueBuilder(all, prefix + path, says, needs);
    }
}
