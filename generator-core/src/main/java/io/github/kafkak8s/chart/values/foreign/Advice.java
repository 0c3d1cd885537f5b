package io.github.kafkak8s.chart.values.foreign;

import io.github.kafkak8s.chart.values.schema.Schemas;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A row of {@code other-charts.tsv}, whose head explains the columns. */
record Advice(String keys, String accepted, String when, String hint) {
    private static final Pattern ALTERNATIVES = Pattern.compile("\\{([^{}]*)}");
    private static final Pattern NAMED = Pattern.compile("`([^`]+)`");

    static final List<Advice> ALL = read();

    /** Each key of the row, without braces. */
    Stream<String> paths() {
        return Stream.of(keys.split(" ", -1)).flatMap(Advice::expanded);
    }

    /** Whether the row has an answer for a chart with these values and sections. */
    boolean fits(Predicate<String> has) {
        return !(accepted + hint).isEmpty()
                && NAMED.matcher(when + hint).results().allMatch(named -> has.test(named.group(1)));
    }

    /** The row as the template reads it. */
    Map<String, Object> tree() {
        String pattern = keys.replace(".*", "(.[^.]+)?")
                .replaceAll("[.](?!])", "[.]")
                .replaceAll("[ ,]", "|")
                .replace('{', '(')
                .replace('}', ')');
        Map<String, Object> tree = Schemas.ordered(
                "keys", pattern, "accepted", accepted, "when", when.replace("`", ""), "hint", hint.replace("`", ""));
        tree.values().removeIf(""::equals);
        return tree;
    }

    private static Stream<String> expanded(String keys) {
        Matcher braces = ALTERNATIVES.matcher(keys);
        if (!braces.find()) {
            return Stream.of(keys);
        }
        return Stream.of(braces.group(1).split(",", -1))
                .flatMap(one -> expanded(keys.substring(0, braces.start()) + one + keys.substring(braces.end())));
    }

    private static List<Advice> read() {
        try (InputStream table = Advice.class.getResourceAsStream("other-charts.tsv")) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> (line + "\t\t\t").split("\t", -1))
                    .map(row -> new Advice(row[0], row[1], row[2], row[3]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
