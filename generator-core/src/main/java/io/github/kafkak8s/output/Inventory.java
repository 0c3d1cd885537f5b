package io.github.kafkak8s.output;

import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The list of generated files with their hashes, in the format of {@code sha256sum}: what is listed and unchanged may be
 * replaced, everything else is somebody's own.
 */
final class Inventory {
    static final String FILE = "inventory.sha256";

    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64})  ((?!.*[.][.])[A-Za-z0-9_.][A-Za-z0-9._/-]*)");

    /** What git leaves between the two sides of a conflict. */
    private static final Pattern MARKER = Pattern.compile("(<{7}|[|]{7}|={7}|>{7})( .*)?");
    /** Files that {@code kustomization.yaml} names, of both sides of a merge. */
    private static final Pattern RESOURCE = Pattern.compile("(?m)^ *- ([0-9]{2}-[a-z]+-[A-Za-z0-9._-]+[.]yaml)$");

    private Inventory() {}

    /** The text of the inventory. */
    static String of(KafkaCluster cluster, Optional<Origin> origin, SortedMap<String, String> files) {
        StringBuilder text = new StringBuilder("# Written by kafka-k8s " + GeneratorVersion.get()
                + " for Kubernetes " + cluster.kubernetes() + ".\n"
                + origin.map(Origin::line).orElse("")
                + RenderedFormat.line()
                + "# Verify with: sha256sum -c " + FILE + "\n");
        files.forEach((name, content) ->
                text.append(Sha256.hex(content)).append("  ").append(name).append('\n'));
        return text.toString();
    }

    /** The hashes by file name, whatever else is in the text: after a merge, those of both sides. */
    static SortedMap<String, Set<String>> hashes(String text) {
        return text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.groupingBy(
                        line -> line.group(2),
                        TreeMap::new,
                        Collectors.mapping(line -> line.group(1), Collectors.toSet())));
    }

    /**
     * The same of the inventory in a folder, which nobody may have damaged.
     *
     * @throws OutputException if a line is no comment, no hash with a file name and no marker of a merge
     */
    static SortedMap<String, Set<String>> parse(Path folder, String text) {
        List<String> lines = text.lines().toList();
        for (String line : lines) {
            if (!line.isEmpty()
                    && !line.startsWith("#")
                    && !LINE.matcher(line).matches()
                    && !MARKER.matcher(line).matches()) {
                throw new OutputException("in " + folder + ", " + FILE + ", line " + (lines.indexOf(line) + 1) + ": \""
                        + line + "\" is not a hash followed by a file name. Restore the file from Git.");
            }
        }
        return hashes(text);
    }

    /** The names of the manifests that a {@code kustomization.yaml} lists. */
    static Set<String> resources(String kustomization) {
        return RESOURCE.matcher(kustomization)
                .results()
                .map(line -> line.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether both sides of a merge are in the text, of which nobody chose one. */
    static boolean isMerge(String text) {
        return text.lines().anyMatch(line -> MARKER.matcher(line).matches());
    }

    /** Whether an inventory is of two renderings: with markers between them, or both hashes of a file. */
    static boolean isMerged(String inventory) {
        return isMerge(inventory) || hashes(inventory).values().stream().anyMatch(hashes -> hashes.size() > 1);
    }
}
