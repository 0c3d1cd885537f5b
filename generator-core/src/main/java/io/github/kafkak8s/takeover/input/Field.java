package io.github.kafkak8s.takeover.input;

import io.github.kafkak8s.yaml.ForeignYaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A field of the input with its line and its outcome. A field that is missing, or has another type, is empty and never an error.
 */
public final class Field {
    private final String path;
    private final int line;
    private final String text;
    private final Map<String, Field> entries = new LinkedHashMap<>();
    private final List<Field> items = new ArrayList<>();
    private Optional<Outcome> outcome = Optional.empty();
    private String reason = "";

    private Field(String path, int line, String text) {
        this.path = path;
        this.line = line;
        this.text = text;
    }

    static Field of(String path, ForeignYaml.Part part) {
        Field field = new Field(path, part.line(), part.text());
        part.entries().forEach((key, value) -> {
            // Names of labels have dots.
            String name = key.contains(".") ? "[" + key + "]" : "." + key;
            field.entries.put(key, of(path + name, value));
        });
        for (ForeignYaml.Part item : part.items()) {
            // Items of Kubernetes' lists have names, which say more than a number.
            String name = item.at("name").text();
            field.items.add(of(path + "[" + (name.isEmpty() ? field.items.size() : name) + "]", item));
        }
        return field;
    }

    public static Field missing(String path) {
        return new Field(path, 0, "");
    }

    /** Adds a part that the text of this field has, such as a line of a file. */
    public Field part(String key, int line, String text) {
        return entries.computeIfAbsent(key, same -> new Field(path + " " + key, line, text));
    }

    /** Where it is, for people: {@code StatefulSet mine-kafka spec.replicas}. */
    public String path() {
        return path;
    }

    /** From 1; 0 for what is missing. */
    public int line() {
        return line;
    }

    /** What is below these keys. */
    public Field at(String... keys) {
        Field inner = this;
        for (String key : keys) {
            Field next = inner.entries.get(key);
            inner = next == null ? missing(inner.path + "." + key) : next;
        }
        return inner;
    }

    /** Whether it has a value. */
    public boolean isPresent() {
        return !text.isEmpty() || !entries.isEmpty() || !items.isEmpty();
    }

    /** The text of this field, or of what is below these keys. */
    public String text(String... keys) {
        return at(keys).text;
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
        return at(keys).entries;
    }

    /** The items of this field, or of what is below these keys. */
    public List<Field> items(String... keys) {
        return at(keys).items;
    }

    /** The first item with this name. */
    public Field named(String name) {
        return items.stream()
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
        List<Field> below = Stream.concat(entries.values().stream(), items.stream())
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
        return path + (line > 0 ? " (line " + line + ")" : "");
    }
}
