package io.github.kafkak8s.pages;

import java.util.List;
import java.util.stream.Collectors;

/** Writes a Markdown page from top to bottom. The page inserts the blank lines between paragraphs, lists, tables and code. */
final class Page {
    private final StringBuilder text = new StringBuilder();
    /** The first character of the list or table that the next line can continue; otherwise a blank. */
    private char open = ' ';

    Page title(String title) {
        return add("# " + title);
    }

    Page section(String title) {
        return add("## " + title);
    }

    /** A paragraph, or several with blank lines between them. */
    Page text(String text) {
        return add(text.stripTrailing());
    }

    /** Commands for a shell. */
    Page commands(List<String> lines) {
        return code("sh", lines);
    }

    Page commands(String... lines) {
        return commands(List.of(lines));
    }

    Page code(String language, List<String> lines) {
        return add("```" + language + "\n" + String.join("\n", lines) + "\n```");
    }

    /** An item of a list. An item with paragraphs of its own indents them by two spaces. */
    Page item(String item) {
        add("- " + item);
        open = item.contains("\n\n") ? ' ' : open;
        return this;
    }

    Page itemIf(boolean condition, String item) {
        return condition ? item(item) : this;
    }

    Page table(String... columns) {
        open = ' ';
        return add(cells(columns).replace("|  |", "| |")).add("|" + "---|".repeat(columns.length));
    }

    Page row(String... cells) {
        return add(cells(cells));
    }

    /** Formats each name as code, and separates the names with commas. */
    static String names(List<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String cells(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private Page add(String lines) {
        char first = lines.charAt(0);
        if (!text.isEmpty() && first != open) {
            text.append('\n');
        }
        text.append(lines).append('\n');
        open = first == '-' || first == '|' ? first : ' ';
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
