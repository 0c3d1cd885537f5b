package io.github.kafkak8s.check;

import io.github.kafkak8s.records.Masking;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Something in a description that cannot work.
 *
 * @param path where, as in the DSL, e.g. {@code brokers.resources.memory}
 * @param message the value, the rule and the fix
 */
public record Problem(String path, String message) {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");
    /** Of each part; the longest message of a rule without values is half as long. */
    private static final int LONGEST = 1000;

    public Problem {
        path = readable(Masking.mask(path));
        message = readable(Masking.mask(message));
    }

    /** One line, whatever the description holds; of a long one the start, with the place or the value, and the end, with the fix. */
    private static String readable(String text) {
        String shortened = text.length() <= LONGEST
                ? text
                : text.substring(0, LONGEST / 2) + " … " + text.substring(text.length() - LONGEST / 2);
        return CONTROL.matcher(shortened)
                .replaceAll(found -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
    }

    @Override
    public String toString() {
        return path + ": " + message;
    }
}
