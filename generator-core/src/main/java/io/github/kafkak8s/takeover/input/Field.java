package io.github.kafkak8s.takeover.input;

import io.github.kafkak8s.yaml.ForeignYaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A field of the input with its line and its outcome. A field that is missing, or has another type, is empty and never an error.
 */
public final class Field {
    private final String path;
    private final ForeignYaml.Part source;
    private Optional<Outcome> outcome = Optional.empty();
    private String reason = "";
    private boolean isDifferent;

    // Most of a large input is never looked at, so the children are made when somebody asks for them.
    private Map<String, Field> entries;
    private List<Field> items;

    private Field(String path, ForeignYaml.Part source) {
        this.path = path;
        this.source = source;
    }

    static Field of(String path, ForeignYaml.Part part) {
        return new Field(path, part);
    }

    public static Field missing(String path) {
        return new Field(path, ForeignYaml.Part.of(0, ""));
    }

    /** A stand-in that names this field in a message, so that the message does not become the field's outcome. */
    public Field withoutOutcome() {
        return missing(toString());
    }

    /** Adds a part that the text of this field has, such as a line of a file. */
    public Field part(String key, int line, String text) {
        return children().computeIfAbsent(key, same -> new Field(path + " " + key, ForeignYaml.Part.of(line, text)));
    }

    private Map<String, Field> children() {
        if (entries == null) {
            entries = new LinkedHashMap<>();
            // Names of labels have dots.
            source.entries()
                    .forEach((key, value) ->
                            entries.put(key, of(path + (key.contains(".") ? "[" + key + "]" : "." + key), value)));
        }
        return entries;
    }

    private List<Field> elements() {
        if (items == null) {
            items = new ArrayList<>();
            for (ForeignYaml.Part item : source.items()) {
                // Items of Kubernetes' lists have names, which say more than a number.
                String name = item.at("name").text();
                items.add(of(path + "[" + (name.isEmpty() ? items.size() : name) + "]", item));
            }
        }
        return items;
    }

    /** A copy as maps, lists and values of their own types. */
    public Object tree() {
        return source.tree();
    }

    /** Where it is, for people: {@code StatefulSet mine-kafka spec.replicas}. */
    public String path() {
        return path;
    }

    /** From 1; 0 for what is missing. */
    public int line() {
        return source.line();
    }

    /** What is below these keys. */
    public Field at(String... keys) {
        Field inner = this;
        for (String key : keys) {
            Field next = inner.children().get(key);
            inner = next == null ? missing(inner.path + "." + key) : next;
        }
        return inner;
    }

    /** Whether it has a value. */
    public boolean isPresent() {
        return !source.text().isEmpty()
                || !source.entries().isEmpty()
                || !source.items().isEmpty();
    }

    /** The text of this field, or of what the input has below these keys. */
    public String text(String... keys) {
        ForeignYaml.Part inner = source;
        for (String key : keys) {
            inner = inner.at(key);
        }
        return inner.text();
    }

    /** The same text, unless it is empty. */
    public Optional<String> given(String... keys) {
        return Optional.of(text(keys)).filter(value -> !value.isEmpty());
    }

    /** The name of an object, or of an item of a list. */
    public String name() {
        return given("metadata", "name").orElse(text("name"));
    }

    /** What this field, or what is below these keys, has by key. */
    public Map<String, Field> entries(String... keys) {
        return at(keys).children();
    }

    /** The texts below these keys, such as labels. */
    public SortedMap<String, String> texts(String... keys) {
        SortedMap<String, String> texts = new TreeMap<>();
        entries(keys).forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    /** The items of this field, or of what is below these keys. */
    public List<Field> items(String... keys) {
        return at(keys).elements();
    }

    /** The first item with this name. */
    public Field named(String name) {
        return elements().stream()
                .filter(item -> item.name().equals(name))
                .findFirst()
                .orElse(missing(path + "[" + name + "]"));
    }

    /** Sets the outcome of this field, and of children without an outcome of their own. */
    public Field became(Outcome outcome, String reason) {
        this.outcome = Optional.of(outcome);
        this.reason = reason;
        return this;
    }

    /** Says that the description has this field, or what is below these keys, and returns that. */
    public Field keep(String... keys) {
        return at(keys).became(Outcome.KEPT, "");
    }

    /** Sets the outcome of a field whose value differs in the rendered objects. */
    public void differs(Outcome outcome, String reason) {
        became(outcome, reason);
        isDifferent = true;
    }

    public boolean isDifferent() {
        return isDifferent;
    }

    /** Calls the field kept, unless its value differs for other pods: several StatefulSets can share one ConfigMap. */
    public void confirm(String reason) {
        if (!isDifferent) {
            became(Outcome.KEPT, reason);
        }
    }

    /** Sets the outcome, unless this field already has one. */
    public void otherwise(Outcome outcome, String reason) {
        if (this.outcome.isEmpty()) {
            became(outcome, reason);
        }
    }

    /** The outcome of this field; empty if none was set. */
    public Optional<Outcome> outcome() {
        return outcome;
    }

    public String reason() {
        return reason;
    }

    /**
     * The rows of a table that covers all fields: each field with an outcome of its own, and of the others the topmost, whose children have no
     * outcome either.
     */
    public List<Field> decided() {
        List<Field> below = Stream.concat(children().values().stream(), elements().stream())
                .flatMap(part -> part.decided().stream())
                .toList();
        List<Field> withOutcome =
                below.stream().filter(part -> part.outcome.isPresent()).toList();
        if (outcome.isPresent()) {
            return Stream.concat(Stream.of(this), withOutcome.stream()).toList();
        }
        return withOutcome.isEmpty() ? List.of(this) : below;
    }

    @Override
    public String toString() {
        return path + (line() > 0 ? " (line " + line() + ")" : "");
    }
}
