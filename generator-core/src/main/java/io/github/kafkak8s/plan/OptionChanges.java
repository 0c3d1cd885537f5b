package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.options.Units;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the options of two renderings. */
final class OptionChanges {
    private static final Pattern SETTING = Pattern.compile("(.+)[.]config\\[([^\\]]+)]");
    private static final String DEFAULT = " (default)";

    private OptionChanges() {}

    /** The options of one rendering, and its objects, which know the defaults. */
    private record Side(SortedMap<String, String> options, RunningCluster cluster) {
        /** Whether there is an option at this path or below it. */
        boolean has(String entry) {
            SortedMap<String, String> below = options.tailMap(entry);
            return !below.isEmpty() && below.firstKey().startsWith(entry);
        }

        /** The value of an option, also if it has no entry. A flag without an entry is off, but a setting may default to true. */
        String value(String path, String other) {
            return options.containsKey(path)
                    ? options.get(path)
                    : standard(path)
                            .map(value -> value + DEFAULT)
                            .orElse(other.equals("true") && !path.endsWith("]") ? "false" : "unset");
        }

        private Optional<String> standard(String path) {
            Matcher setting = SETTING.matcher(path);
            if (!setting.matches()) {
                return Optional.empty();
            }
            String key = setting.group(2);
            if (path.startsWith("topics[")) {
                return Optional.ofNullable(options.get(Options.RETENTION)).filter(any -> key.equals("retention.ms"));
            }
            return cluster.sets().values().stream()
                    .filter(set -> set.path().equals(setting.group(1)))
                    .findFirst()
                    .flatMap(set -> Optional.ofNullable(set.settings().get(key))
                            .or(() -> cluster.version()
                                    .flatMap(version -> BrokerKeys.of(version).find(key))
                                    .map(BrokerKey::standard)))
                    .filter(value -> !value.isEmpty())
                    .map(value -> Units.of(key, value));
        }
    }

    /** In the order of the paths. If a rendering lacks its list of options, the objects tell the most important ones. */
    static List<OptionChange> between(
            Map<String, String> oldFiles, RunningCluster old, Map<String, String> newFiles, RunningCluster now) {
        if (old.sets().isEmpty() || now.sets().isEmpty()) {
            return List.of();
        }
        Optional<Side> before = Options.in(oldFiles).map(options -> new Side(options, old));
        Optional<Side> after = Options.in(newFiles).map(options -> new Side(options, now));
        return before.isPresent() && after.isPresent()
                ? between(before.get(), after.get())
                : between(new Side(RenderedOptions.of(old), old), new Side(RenderedOptions.of(now), now));
    }

    private static List<OptionChange> between(Side before, Side after) {
        Set<String> paths = new TreeSet<>(before.options.keySet());
        paths.addAll(after.options.keySet());
        Map<String, OptionChange> changes = new TreeMap<>();
        for (String path : paths) {
            String was = before.options.get(path);
            String is = after.options.get(path);
            if (Objects.equals(was, is)) {
                continue;
            }
            Optional<String> entry = missingEntry(path, was == null ? before : after);
            if (entry.isPresent()) {
                changes.computeIfAbsent(
                        entry.get(),
                        whole -> was == null
                                ? new OptionChange(whole, null, content(whole, after))
                                : new OptionChange(whole, content(whole, before), null));
            } else {
                String other = was == null ? is : was;
                changes.put(path, new OptionChange(path, before.value(path, other), after.value(path, other)));
            }
        }
        return List.copyOf(changes.values());
    }

    /** The outermost entry of a list or map that contains the option, and that one side lacks. A setting is no entry, as it has a default. */
    private static Optional<String> missingEntry(String path, Side side) {
        return IntStream.range(0, path.length())
                .filter(index -> path.charAt(index) == ']')
                .mapToObj(index -> path.substring(0, index + 1))
                .filter(entry -> !side.has(entry) && !SETTING.matcher(entry).matches())
                .findFirst();
    }

    /** All options of an entry, such as {@code partitions: 6; replicationFactor: 3}. */
    private static String content(String entry, Side side) {
        return side.options.subMap(entry, entry + Character.MAX_VALUE).entrySet().stream()
                .map(option -> option.getKey().equals(entry)
                        ? option.getValue()
                        : option.getKey().substring(entry.length()).replaceFirst("^[.]", "") + ": " + option.getValue())
                .collect(Collectors.joining("; "));
    }
}
