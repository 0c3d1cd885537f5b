package io.github.kafkak8s.maven.registry;

import io.github.kafkak8s.maven.library.LibraryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A chart on its way to a registry.
 *
 * @param title how messages name it
 * @param reference where it goes
 * @param chart what goes there
 */
public record ChartPush(String title, ChartReference reference, ChartArtifact chart) {

    /**
     * Pushes charts: all of them, or none if one may not go there. What is there already stays.
     *
     * @return a reference with the digest for each, by its title
     * @throws LibraryException if the registry does not take them, or has another chart under the version of a release
     */
    public static Map<String, String> all(Registry registry, List<ChartPush> charts) throws LibraryException {
        Set<String> problems = new LinkedHashSet<>();
        List<ChartPush> missing = new ArrayList<>();
        Map<String, String> references = new LinkedHashMap<>();
        for (ChartPush push : charts) {
            try {
                Optional<StoredChart> stored = registry.find(push.reference);
                Optional<String> same =
                        stored.filter(there -> there.isSame(push.chart)).map(StoredChart::digest);
                references.put(push.title, push.reference + "@" + same.orElseGet(push.chart::digest));
                if (same.isEmpty()) {
                    missing.add(push);
                }
                if (same.isEmpty() && stored.isPresent() && !push.reference.isSnapshot()) {
                    problems.add(push.title + ": " + push.reference + " already exists in the registry with different"
                            + " content, and may be in use. Give the project a new version.");
                }
            } catch (LibraryException e) {
                problems.add(e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new LibraryException(String.join("\n", problems));
        }
        for (ChartPush push : missing) {
            registry.push(push.reference, push.chart);
        }
        return references;
    }
}
