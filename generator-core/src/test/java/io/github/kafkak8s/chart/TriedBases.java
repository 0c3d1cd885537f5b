package io.github.kafkak8s.chart;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The descriptions whose charts each build tests. A chart takes seconds, so these are charts that other tests need anyway. {@code mvn
 * verify -Pthorough} tests the charts of all descriptions.
 */
final class TriedBases {
    private TriedBases() {}

    static Set<String> names() {
        return Thorough.ALL
                ? ChartBases.all().keySet()
                : new TreeSet<>(List.of("kraft-production", "zookeeper-production"));
    }
}
