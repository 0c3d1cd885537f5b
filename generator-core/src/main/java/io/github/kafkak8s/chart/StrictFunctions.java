package io.github.kafkak8s.chart;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Helm's functions for JSON and YAML hide their errors: they return an empty text, or the error as data. This class replaces each call in
 * a template by a call that stops Helm, so that no author of a template has to remember that.
 */
final class StrictFunctions {
    private static final String TEXT = "\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|`[^`]*+`";

    /** An action that is no comment. */
    private static final Pattern ACTION =
            Pattern.compile("(?s)\\{\\{-? ?/\\*.*?\\*/|(\\{\\{(?:" + TEXT + "|[^\"`}]++)*+}})");

    /** A call with {@code .Error} behind it handles the error itself. */
    private static final Pattern CALL = Pattern.compile(TEXT
            + "|\\(fromYaml \\.\\)\\.Error|\\(toYaml \\.\\)"
            + "|(?<![\\w.$])(?<function>\\| fromYaml\\b|fromYaml [.$][\\w.]*|from(?:Json|Yaml)(?:Array)?\\b|toYaml\\b)");

    private StrictFunctions() {}

    /** @param prefix of the chart's named templates */
    static String in(String template, String prefix) {
        return ACTION.matcher(template)
                .replaceAll(action -> Matcher.quoteReplacement(
                        action.group(1) == null
                                ? action.group()
                                : CALL.matcher(action.group())
                                        .replaceAll(call -> Matcher.quoteReplacement(
                                                call.group(1) == null ? call.group() : strict(call.group(), prefix)))));
    }

    private static String strict(String call, String prefix) {
        String valid = "include \"" + prefix + ".validYaml\"";
        if (call.startsWith("fromYaml ")) {
            return "fromYaml (" + valid + call.substring("fromYaml".length()) + ")";
        }
        return switch (call) {
            case "fromJson", "fromJsonArray" -> "mustFromJson";
            case "| fromYaml" -> "| " + valid + " | fromYaml";
            case "toYaml" -> "include \"" + prefix + ".yaml\"";
            default -> throw new IllegalStateException("a template ignores the errors of " + call + ". Write \"| fromYaml\"");
        };
    }
}
