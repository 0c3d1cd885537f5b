package io.github.kafkak8s.goals;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Parameters as people type them, in a POM or after {@code -D}. */
public final class Parameters {
    private Parameters() {}

    /** The names in a list. Maven keeps the white space after a comma, and passes null for an empty element. */
    public static List<String> names(List<String> given) {
        return given.stream()
                .filter(Objects::nonNull)
                .flatMap(text -> Stream.of(text.split("[,\\s]+", -1)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The files in a list, whose names may contain blanks. Relative paths start at the base folder. */
    public static List<Path> files(List<String> given, Path base) {
        return given.stream()
                .filter(name -> name != null && !name.isBlank())
                .map(name -> base.resolve(name.strip().replace('\\', '/')).normalize())
                .toList();
    }

    /** A flag. As a {@code boolean}, Maven would read {@code yes} and {@code 1} as false. */
    public static boolean flag(String name, String given) {
        if (!given.strip().matches("(?i)true|false|no?|off|0|")) {
            throw new GoalException(
                    "kafka-k8s." + name + ": \"" + given + "\" is neither true nor false. Write true or false.");
        }
        return Boolean.parseBoolean(given.strip());
    }
}
