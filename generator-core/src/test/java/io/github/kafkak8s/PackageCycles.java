package io.github.kafkak8s;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds dependency cycles through packages, at every depth. Within a package, each subpackage counts as one part, and so does each file.
 * So {@code Check} may call {@code check.pods}, which uses {@code Problems}, but {@code check.pods} may not call {@code Check}.
 */
final class PackageCycles {
    private PackageCycles() {}

    static SortedSet<String> of(JavaClasses classes) {
        Map<String, Set<String>> files = new HashMap<>();
        for (JavaClass type : classes) {
            Set<String> used = files.computeIfAbsent(file(type), name -> new HashSet<>());
            type.getDirectDependenciesFromSelf().forEach(dependency -> used.add(file(dependency.getTargetClass())));
        }
        return of(files);
    }

    /**
     * Each dependency of a subpackage that leads back to the subpackage.
     *
     * @param files the top-level classes that each top-level class uses
     */
    static SortedSet<String> of(Map<String, Set<String>> files) {
        Map<String, Set<String>> uses = new HashMap<>();
        files.forEach((file, used) -> used.stream()
                .filter(other -> files.containsKey(other) && !other.equals(file))
                .forEach(other -> uses.computeIfAbsent(part(file, other), name -> new HashSet<>())
                        .add(part(other, file))));
        SortedSet<String> cycles = new TreeSet<>();
        uses.forEach((part, used) -> used.stream()
                .filter(other ->
                        !files.containsKey(part) && reachable(other, uses).contains(part))
                .forEach(other -> cycles.add(part + " uses " + other)));
        return cycles;
    }

    private static String file(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("[$].*", "");
    }

    /** The file or subpackage that contains a file, within the innermost package that also contains the other file. */
    private static String part(String file, String other) {
        List<String> names = List.of(file.split("[.]", -1));
        List<String> others = List.of(other.split("[.]", -1));
        int shared = 0;
        while (names.get(shared).equals(others.get(shared))) {
            shared++;
        }
        return String.join(".", names.subList(0, shared + 1));
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            uses.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::push);
        }
        return reached;
    }
}
