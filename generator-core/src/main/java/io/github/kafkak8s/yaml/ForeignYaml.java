package io.github.kafkak8s.yaml;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** YAML of somebody else, as tools print it: without aliases, tags and duplicate keys, of limited size, and each part with its line. */
public final class ForeignYaml {
    /** A namespace full of ConfigMaps, which have at most 1 MiB each, prints less. */
    public static final int MOST_CHARACTERS = 32 * 1024 * 1024;

    private static final int MOST_LEVELS = 100;

    private ForeignYaml() {}

    /**
     * A part of a document: a text, entries by key, or items. The other two are empty.
     *
     * @param line from 1; 0 for a part that is missing
     */
    public record Part(int line, String text, Map<String, Part> entries, List<Part> items) {
        /** What is below a key. */
        public Part at(String key) {
            return entries.getOrDefault(key, new Part(0, "", Map.of(), List.of()));
        }
    }

    /**
     * The documents that are not empty.
     *
     * @throws IllegalArgumentException if it is no such YAML, with the line
     */
    public static List<Part> read(String text) {
        if (text.length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException("has more than " + MOST_CHARACTERS + " characters");
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MOST_CHARACTERS);
        options.setNestingDepthLimit(MOST_LEVELS);
        org.yaml.snakeyaml.Yaml yaml = new org.yaml.snakeyaml.Yaml(options);
        List<Part> documents = new ArrayList<>();
        try {
            for (Event event : yaml.parse(new StringReader(text))) {
                refuse(event);
            }
            for (Node document : yaml.composeAll(new StringReader(text))) {
                if (!document.getTag().equals(Tag.NULL)) {
                    documents.add(part(document));
                }
            }
        } catch (YAMLException e) {
            throw new IllegalArgumentException("is not valid YAML: " + e.getMessage(), e);
        }
        return documents;
    }

    private static void refuse(Event event) {
        boolean tagged = (event instanceof ScalarEvent scalar && scalar.getTag() != null)
                || (event instanceof CollectionStartEvent collection && collection.getTag() != null);
        if (event instanceof AliasEvent || tagged || (event instanceof NodeEvent node && node.getAnchor() != null)) {
            throw at(event.getStartMark(), "has an anchor, an alias or a tag, which kubectl never prints");
        }
    }

    private static Part part(Node node) {
        int line = node.getStartMark().getLine() + 1;
        if (node.getTag().equals(Tag.MERGE)) {
            throw at(node.getStartMark(), "has << without quotes, which kubectl never prints");
        }
        if (node instanceof MappingNode mapping) {
            Map<String, Part> parts = new LinkedHashMap<>();
            for (NodeTuple tuple : mapping.getValue()) {
                if (!(tuple.getKeyNode() instanceof ScalarNode key)
                        || !key.getTag().equals(Tag.STR)) {
                    throw at(tuple.getKeyNode().getStartMark(), "has a key that is not a string");
                }
                if (parts.putIfAbsent(key.getValue(), part(tuple.getValueNode())) != null) {
                    throw at(key.getStartMark(), "repeats the key " + key.getValue());
                }
            }
            return new Part(line, "", parts, List.of());
        }
        if (node instanceof SequenceNode sequence) {
            List<Part> items =
                    sequence.getValue().stream().map(ForeignYaml::part).toList();
            return new Part(line, "", Map.of(), items);
        }
        String text = node.getTag().equals(Tag.NULL) ? "" : ((ScalarNode) node).getValue();
        if (node.getTag().equals(Tag.BOOL)) {
            // Kubernetes reads YAML 1.1, which has many spellings of the two.
            text = Boolean.toString(text.matches("(?i)true|yes|on"));
        }
        return new Part(line, text, Map.of(), List.of());
    }

    private static IllegalArgumentException at(Mark mark, String what) {
        return new IllegalArgumentException("line " + (mark.getLine() + 1) + " " + what);
    }
}
