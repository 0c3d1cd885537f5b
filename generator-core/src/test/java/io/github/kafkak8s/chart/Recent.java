package io.github.kafkak8s.chart;

import java.util.LinkedHashMap;
import java.util.Map;

/** Caches of a fixed size. A thorough run renders gigabytes, which do not fit into the heap. */
final class Recent {
    private Recent() {}

    /** A map that keeps only the entries that were used last. */
    static <K, V> Map<K, V> entries(int most) {
        return new LinkedHashMap<>(most, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > most;
            }
        };
    }
}
