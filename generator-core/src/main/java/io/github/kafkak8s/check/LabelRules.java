package io.github.kafkak8s.check;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Labels and annotations that Kubernetes accepts.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set">
 *     Kubernetes: Labels</a>
 */
public final class LabelRules {
    private static final Pattern NAME = Pattern.compile(Grammar.LABEL_NAME);
    private static final Pattern SUBDOMAIN = Pattern.compile("(?=.{1,253}$)" + Grammar.SUBDOMAIN);

    /** Of an object, with their keys. */
    public static final int MOST_ANNOTATIONS = 262_144;

    private LabelRules() {}

    /** All annotations of an object that are described in one place. */
    public static void annotations(Problems problems, Map<String, String> annotations) {
        annotations.forEach((key, value) -> {
            key(problems.at("[" + key + "]"), key);
            text(problems.at("[" + key + "]"), value);
            problems.addIf(
                    SecretPatterns.isIn(value),
                    "[" + key + "]",
                    "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and refer to"
                            + " that Secret if your tool supports it. Anyone who can view an object can read its annotations.");
        });
        int bytes = annotations.entrySet().stream()
                .mapToInt(entry -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
        problems.addIf(
                bytes > MOST_ANNOTATIONS,
                "the annotations total " + bytes + " bytes, but Kubernetes allows at most " + MOST_ANNOTATIONS
                        + " per object. Move large values into a ConfigMap.");
    }

    /** Any text that UTF-8 can hold. */
    public static void text(Problems problems, String value) {
        problems.addIf(
                !StandardCharsets.UTF_8.newEncoder().canEncode(value),
                "the value contains half of a Unicode surrogate pair, which is not a valid character. Remove it.");
    }

    public static void labels(Problems problems, Map<String, String> labels) {
        labels.forEach((key, value) -> {
            key(problems.at("[" + key + "]"), key);
            value(problems.at("[" + key + "]"), value);
        });
    }

    /** Kubernetes' qualified name: a name with an optional DNS prefix. */
    public static boolean isKey(String key) {
        int slash = key.indexOf('/');
        return NAME.matcher(key.substring(slash + 1)).matches()
                && (slash < 0 || isDnsSubdomain(key.substring(0, slash)));
    }

    public static void key(Problems problems, String key) {
        problems.addIf(
                !isKey(key),
                "the key is not a valid label key. Use at most 63 letters, digits, \"-\", \"_\" and \".\","
                        + " starting and ending with a letter or digit. A DNS prefix is optional, e.g. \"example.com/tier\".");
    }

    public static void value(Problems problems, String value) {
        problems.addIf(
                !value.isEmpty() && !NAME.matcher(value).matches(),
                "\"" + value + "\" is not a valid label value. Use at most 63 letters, digits, \"-\", \"_\" and \".\","
                        + " starting and ending with a letter or digit. Use an annotation for other text.");
    }

    public static boolean isDnsSubdomain(String text) {
        return SUBDOMAIN.matcher(text).matches();
    }
}
