package io.github.kafkak8s.config;

import java.util.regex.Pattern;

/**
 * Marks lines of a pod's files that its checksum leaves out. An update can then add such a line without a restart, and each pod uses the
 * line from its next start on.
 */
public final class NoRestart {
    /** The comment above such a line. */
    public static final String MARK = "# The next line restarts no pod when it changes.";

    /** Matches the comment and its line, in Java and in Helm. */
    public static final String LINES = "(?m)^# The next line restarts no pod.*\\n.*\\n";

    private static final Pattern PATTERN = Pattern.compile(LINES, Pattern.UNIX_LINES);

    private NoRestart() {}

    /** The part of a file whose change restarts the pods. */
    public static String without(String file) {
        return PATTERN.matcher(file).replaceAll("");
    }
}
