package io.github.kafkak8s.records;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Creates modified copies of immutable records and collections. */
public final class Copy {
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<RecordComponent> all = List.of(type.getRecordComponents());
            Class<?>[] types = all.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            try {
                return new Shape(
                        type.getConstructor(types),
                        all.stream().map(RecordComponent::getAccessor).toList());
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(type + " is not public", e);
            }
        }
    };

    private Copy() {}

    /** A component of a record: {@code Brokers::count}. */
    @FunctionalInterface
    public interface Component<R, T> extends Function<R, T>, Serializable {}

    /** The canonical constructor of a record, and its components in the same order. */
    private record Shape(Constructor<?> constructor, List<Method> accessors) {}

    /**
     * Returns a copy of a record with one component changed, such as {@code Copy.with(this, Brokers::count, 5)}. The
     * value must not be null.
     */
    @SuppressWarnings("unchecked") // The constructor is that of the original.
    public static <R extends Record, T> R with(R original, Component<R, T> component, T value) {
        String name = MethodReference.of(component).name();
        Objects.requireNonNull(value, () -> name + " is null");
        if (value instanceof Collection<?> all) {
            all.forEach(each -> Objects.requireNonNull(each, () -> name + " contains null"));
        }
        Shape shape = SHAPES.get(original.getClass());
        Object[] components = new Object[shape.accessors.size()];
        try {
            for (int i = 0; i < components.length; i++) {
                Method accessor = shape.accessors.get(i);
                components[i] = accessor.getName().equals(name) ? value : accessor.invoke(original);
            }
            return (R) shape.constructor.newInstance(components);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException refused ? refused : new IllegalStateException(e);
        }
    }

    /** Returns a copy of a record in which an optional component has the given value. */
    public static <R extends Record, T> R withPresent(R original, Component<R, Optional<T>> component, T value) {
        return with(original, component, value == null ? null : Optional.of(value));
    }

    /** The components of a public record by name, in the order of its constructor. */
    public static Map<String, Object> components(Record of) {
        Map<String, Object> components = new LinkedHashMap<>();
        for (Method accessor : SHAPES.get(of.getClass()).accessors) {
            try {
                components.put(accessor.getName(), accessor.invoke(of));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return components;
    }

    /** An unmodifiable copy of a map, like {@link List#copyOf} for lists. */
    public static <K, V> SortedMap<K, V> of(SortedMap<K, V> original) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(original));
    }

    /** An unmodifiable copy of a list. Unlike {@link List#copyOf}, it accepts null, which {@code generate} reports with its path. */
    public static <T> List<T> of(List<T> original) {
        return Collections.unmodifiableList(new ArrayList<>(original));
    }

    /** Returns a copy of a list with one element appended. */
    public static <T> List<T> plus(List<T> original, T element) {
        List<T> copy = new ArrayList<>(original);
        copy.add(element);
        return copy;
    }

    /** Returns a copy of a list with several elements appended. */
    public static <T> List<T> plusAll(List<T> original, T[] elements) {
        List<T> copy = new ArrayList<>(original);
        copy.addAll(Arrays.asList(elements));
        return copy;
    }

    /**
     * Returns a copy of a list in which the element with this name is changed.
     *
     * @param noun what the elements are, for the error message
     * @throws IllegalArgumentException if no element has the name
     */
    public static <T> List<T> changing(
            List<T> original, String noun, Function<T, String> nameOf, String name, UnaryOperator<T> change) {
        Objects.requireNonNull(name, () -> "the name of the " + noun + " is null");
        List<String> names = original.stream().map(nameOf).toList();
        if (!names.contains(name)) {
            String question = Spelling.didYouMean(name, names.stream());
            throw new IllegalArgumentException("the description has no " + noun + " " + Spelling.literal(name) + "."
                    + (question.isEmpty() ? " Correct the name, or add the " + noun + " first." : question));
        }
        List<T> copy = new ArrayList<>(original);
        int index = names.indexOf(name);
        copy.set(
                index,
                Objects.requireNonNull(
                        change.apply(copy.get(index)),
                        () -> "the change of the " + noun + " " + name + " returned null"));
        return copy;
    }

    /**
     * Returns a copy of a map with one entry added or replaced.
     *
     * @param what the map's name in the error message for a null key or value
     */
    public static <K, V> SortedMap<K, V> plus(String what, SortedMap<K, V> original, K key, V value) {
        Objects.requireNonNull(key, () -> "a key of " + what + " is null");
        SortedMap<K, V> copy = new TreeMap<>(original);
        copy.put(key, Objects.requireNonNull(value, () -> what + "[" + key + "] is null"));
        return copy;
    }
}
