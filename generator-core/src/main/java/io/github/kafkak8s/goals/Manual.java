package io.github.kafkak8s.goals;

import io.github.kafkak8s.folders.Log;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the pages that messages name, such as {@code docs/scaling.md}, reachable from a user's project. The jar contains the manual of its
 * own version, and copies a page to the build folder when a message names it.
 *
 * @param build the project's folder for files that nobody commits
 * @param command how the build was started
 */
public record Manual(Path build, Command command) {
    private static final Pattern MENTION = Pattern.compile("(?<![\\w./-])docs/([a-z][a-z/-]*[.](?:md|sh))\\b");
    private static final Pattern LINK = Pattern.compile("]\\(([a-z./-]+[.](?:md|sh))[#)]");

    /** The message with paths that exist. */
    public String linked(String message) {
        Path folder = build.resolve("kafka-k8s-docs");
        return MENTION.matcher(message)
                .replaceAll(page -> Matcher.quoteReplacement(
                        copy(page.group(1), folder) ? command.name(folder.resolve(page.group(1))) : page.group()));
    }

    /** A log whose messages are {@link #linked}. */
    public Log linking(Consumer<String> info, Consumer<String> warn, Consumer<String> error) {
        return new Log() {
            @Override
            public void info(String message) {
                info.accept(linked(message));
            }

            @Override
            public void warn(String message) {
                warn.accept(linked(message));
            }

            @Override
            public void error(String message) {
                error.accept(linked(message));
            }
        };
    }

    /** Copies a page with all pages to which it leads. Returns whether the page is there now. */
    private static boolean copy(String page, Path folder) {
        try {
            Map<String, String> pages = new TreeMap<>();
            collect(page, pages);
            for (Map.Entry<String, String> one : pages.entrySet()) {
                Path file = folder.resolve(one.getKey());
                Files.createDirectories(file.getParent());
                Files.writeString(file, one.getValue());
            }
            return !pages.isEmpty();
        } catch (IOException unwritable) {
            return false;
        }
    }

    private static void collect(String page, Map<String, String> pages) throws IOException {
        if (pages.containsKey(page) || page.startsWith(".") || page.startsWith("/")) {
            return;
        }
        try (InputStream stream = Manual.class.getResourceAsStream("docs/" + page)) {
            if (stream == null) {
                return;
            }
            pages.put(page, new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        }
        for (MatchResult link : LINK.matcher(pages.get(page)).results().toList()) {
            collect(URI.create(page).resolve(link.group(1)).toString(), pages);
        }
    }
}
