package io.github.kafkak8s.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in a script, a settings file or a page that is a resource next to a class.
 *
 * <ul>
 *   <li><code>&#64;NAME&#64;</code> is a placeholder. Values are inserted as they are, even if they look like placeholders.
 *   <li>A placeholder that is a whole line stands for any number of lines, so an empty value leaves no blank line.
 *   <li>The lines <code>#&#64;if NAME</code>, <code>#&#64;else</code> and <code>#&#64;end</code> enclose optional lines.
 *   <li>A line that begins with <code>#&#64;</code> and a blank is a comment that is not rendered.
 * </ul>
 *
 * <p>A missing value in a rendered line is an error, and so is a value whose name the file lacks.
 */
public final class TextFile {
    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z][A-Z0-9_]*)@");
    private static final String IF = "#@if ";

    /** A chart renders each script hundreds of times, so each file is parsed only once. */
    private static final Map<String, Parsed> FILES = new ConcurrentHashMap<>();

    private final Parsed file;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Boolean> conditions = new HashMap<>();

    private record Parsed(String name, List<Line> lines, Set<String> placeholders, Set<String> conditions) {}

    /** The parts are fixed texts at even positions, and names of placeholders between them. */
    private record Line(List<Branch> branches, List<String> parts, boolean isOnlyPlaceholder) {}

    private record Branch(String condition, boolean expected) {}

    private TextFile(Parsed file) {
        this.file = file;
    }

    /** Starts to fill in the resource {@code name} in the package of {@code neighbour}. */
    public static TextFile of(Class<?> neighbour, String name) {
        return new TextFile(FILES.computeIfAbsent(
                neighbour.getPackageName() + "/" + name, key -> parse(name, read(neighbour, name))));
    }

    static TextFile ofText(String name, String text) {
        return new TextFile(parse(name, text));
    }

    /** Sets the value of a placeholder. */
    public TextFile with(String placeholder, Object value) {
        if (!file.placeholders().contains(placeholder)) {
            throw new IllegalArgumentException(file.name() + " has no placeholder " + placeholder);
        }
        values.put(placeholder, value.toString());
        return this;
    }

    /** Sets a condition of optional lines. */
    public TextFile when(String condition, boolean holds) {
        if (!file.conditions().contains(condition)) {
            throw new IllegalArgumentException(file.name() + " has no condition " + condition);
        }
        conditions.put(condition, holds);
        return this;
    }

    /** Returns the text. Each line ends with {@code \n}, whichever line endings the resource has. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (Line line : file.lines()) {
            if (!isRendered(line)) {
                continue;
            }
            for (int i = 0; i < line.parts().size(); i++) {
                String part = line.parts().get(i);
                text.append(i % 2 == 0 ? part : given(values, part));
            }
            if (!line.isOnlyPlaceholder() || (!text.isEmpty() && text.charAt(text.length() - 1) != '\n')) {
                text.append('\n');
            }
        }
        return text.toString();
    }

    /** Returns the text without its last line break, for a command that is an argument or a part of another command. */
    public String inline() {
        return text().stripTrailing();
    }

    private boolean isRendered(Line line) {
        for (Branch branch : line.branches()) {
            if (given(conditions, branch.condition()) != branch.expected()) {
                return false;
            }
        }
        return true;
    }

    private <T> T given(Map<String, T> given, String name) {
        T value = given.get(name);
        if (value == null) {
            throw new IllegalStateException(file.name() + " needs a value for " + name);
        }
        return value;
    }

    private static Parsed parse(String name, String text) {
        Parsed file = new Parsed(name, new ArrayList<>(), new HashSet<>(), new HashSet<>());
        List<Branch> open = new ArrayList<>();
        for (String line : text.lines().toList()) {
            int last = open.size() - 1;
            if (line.startsWith(IF)) {
                open.add(new Branch(line.substring(IF.length()), true));
                file.conditions().add(line.substring(IF.length()));
            } else if (line.equals("#@else") && last >= 0 && open.get(last).expected()) {
                open.set(last, new Branch(open.get(last).condition(), false));
            } else if (line.equals("#@end") && last >= 0) {
                open.remove(last);
            } else if (!line.stripLeading().startsWith("#@")) {
                List<String> parts = split(line, file.placeholders());
                file.lines()
                        .add(new Line(
                                List.copyOf(open),
                                parts,
                                PLACEHOLDER.matcher(line).matches()));
            } else if (!line.startsWith("#@ ")) {
                throw new IllegalArgumentException(name + " has an unexpected line: " + line);
            }
        }
        if (!open.isEmpty()) {
            throw new IllegalArgumentException(
                    name + " lacks the #@end of " + open.get(0).condition());
        }
        return file;
    }

    private static List<String> split(String line, Set<String> placeholders) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (Matcher found = PLACEHOLDER.matcher(line); found.find(); from = found.end()) {
            parts.add(line.substring(from, found.start()));
            parts.add(found.group(1));
            placeholders.add(found.group(1));
        }
        parts.add(line.substring(from));
        return parts;
    }

    private static String read(Class<?> neighbour, String name) {
        try (InputStream resource = neighbour.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IllegalArgumentException(neighbour.getPackageName() + " has no resource " + name);
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
