package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Yaml;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The descriptions whose charts each build tests, because a chart takes a second. Together, they have most of what any
 * description has: fields of objects, settings, lines of scripts, and chart values. A new description that adds much is chosen
 * without a change here. {@code mvn verify -Pthorough} tests the charts of all descriptions.
 */
final class TriedBases {
    private static final Pattern VALUE = Pattern.compile("([:=]) ?\\S.*|[0-9]+");
    /** Each further description costs seconds, and adds few new lines. */
    private static final int ENOUGH = 3;

    private static final Set<String> NAMES = Thorough.ALL ? ChartBases.all().keySet() : choose();

    private TriedBases() {}

    static Set<String> names() {
        return NAMES;
    }

    /** Each time the description that adds most. The tests take turns with the chart values. */
    private static Set<String> choose() {
        Map<String, Set<String>> features = new TreeMap<>();
        ChartBases.all().forEach((name, cluster) -> features.put(name, features(name, cluster)));
        Set<String> chosen = new TreeSet<>();
        Set<String> covered = new HashSet<>();
        while (chosen.size() < ENOUGH) {
            String next = features.keySet().stream()
                    .max(Comparator.comparingLong(name -> features.get(name).stream()
                            .filter(feature -> !covered.contains(feature))
                            .count()))
                    .orElseThrow();
            covered.addAll(features.get(next));
            chosen.add(next);
        }
        return chosen;
    }

    /** Lines of the manifests without their values, and the paths of the chart's values. */
    private static Set<String> features(String name, KafkaCluster cluster) {
        Stream<String> lines = ChartBases.resources(name).apply(cluster).objects().stream()
                .flatMap(object -> Yaml.write(object).lines().map(line -> object.getKind() + line));
        Stream<String> values = OfferedValues.of(cluster).stream().map(ChartValue::path);
        return Stream.concat(lines, values)
                .map(line -> VALUE.matcher(line.replace(cluster.name(), "")).replaceAll("$1"))
                .collect(Collectors.toSet());
    }
}
