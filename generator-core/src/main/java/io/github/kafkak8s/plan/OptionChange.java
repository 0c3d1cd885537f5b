package io.github.kafkak8s.plan;

import java.util.List;

/**
 * An option of the description that changes, or an entry such as a topic that is added or removed as a whole.
 *
 * @param path such as {@code brokers.memory} or {@code topics[orders]}
 * @param before the old value; null for an added entry
 * @param after the new value; null for a removed entry
 */
public record OptionChange(String path, String before, String after) {
    /** The sign of a line in a diff. */
    String sign() {
        return before == null ? "+" : after == null ? "-" : "~";
    }

    /** The values in one line. Of a text with several lines, it has only those from the first to the last change. */
    String values() {
        if (before == null || after == null) {
            return line(List.of(before == null ? after : before));
        }
        List<String> old = List.of(before.split("\n", -1));
        List<String> now = List.of(after.split("\n", -1));
        while (old.size() > 1 && now.size() > 1 && old.get(0).equals(now.get(0))) {
            old = old.subList(1, old.size());
            now = now.subList(1, now.size());
        }
        while (old.size() > 1 && now.size() > 1 && old.get(old.size() - 1).equals(now.get(now.size() - 1))) {
            old = old.subList(0, old.size() - 1);
            now = now.subList(0, now.size() - 1);
        }
        return line(old) + " -> " + line(now);
    }

    /** Control characters could move the cursor of a terminal, or reverse the text. */
    private static String line(List<String> lines) {
        String text = String.join("\n", lines).replace("\n", "\\n").replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return text.isEmpty() || !text.equals(text.strip()) ? '"' + text + '"' : text;
    }
}
