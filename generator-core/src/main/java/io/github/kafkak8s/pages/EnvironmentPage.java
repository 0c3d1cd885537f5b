package io.github.kafkak8s.pages;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.options.Options;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The part of the review page that lists the options that differ between the environments of a cluster. */
final class EnvironmentPage {
    private EnvironmentPage() {}

    static void section(Page page, SortedMap<String, KafkaCluster> environments) {
        if (environments.size() < 2) {
            return;
        }
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        environments.forEach((environment, cluster) -> Options.of(cluster)
                .forEach((path, value) ->
                        rows.computeIfAbsent(path, any -> new TreeMap<>()).put(environment, value)));
        page.section("Differences between environments").table(cells("", environments.keySet()));
        rows.forEach((path, values) -> {
            if (values.size() < environments.size()
                    || values.values().stream().distinct().count() > 1) {
                page.row(cells(
                        "`" + path + "`",
                        environments.keySet().stream()
                                .map(environment -> values.getOrDefault(environment, "")
                                        .replace("|", "\\|")
                                        .replace("\n", " "))
                                .toList()));
            }
        });
    }

    private static String[] cells(String first, Collection<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toArray(String[]::new);
    }
}
