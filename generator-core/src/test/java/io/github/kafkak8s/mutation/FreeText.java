package io.github.kafkak8s.mutation;

import io.github.kafkak8s.model.KafkaCluster;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A text that a description has, or may have: also one of a list, a set or a map, and the key of a map.
 *
 * @param name of the record's component
 * @param path where it is, as in {@link Place}
 * @param with the same description with another text there
 */
public record FreeText(String name, String path, Function<String, KafkaCluster> with) {
    /** As the name of a variable, and the key of a label. */
    private static final String KEY = "other";

    /** Kafka takes any text for it. */
    private static final String SETTING = "metrics.context.other";

    /** All of a description, always in the same order. */
    public static List<FreeText> in(KafkaCluster cluster) {
        return Place.in(cluster).stream()
                .flatMap(place -> in(place.type(), filled(place), "", place.with())
                        .map(text -> new FreeText(place.name(), place.path() + text.path(), text.with())))
                .toList();
    }

    /** The settings of brokers have a table of their keys, and types for most values. */
    private static Object filled(Place place) {
        return place.name().equals("BrokerConfig.settings") ? new TreeMap<>(Map.of(SETTING, "")) : place.value();
    }

    /** Whether a component holds texts at all. */
    static boolean isIn(Type type) {
        return type == String.class
                || (type instanceof ParameterizedType generic
                        && Stream.of(generic.getActualTypeArguments()).anyMatch(FreeText::isIn));
    }

    private static Stream<FreeText> in(Type type, Object value, String path, UnaryOperator<Object> with) {
        if (type == String.class) {
            return Stream.of(new FreeText("", path, text -> (KafkaCluster) with.apply(text)));
        }
        if (value == null || !isIn(type)) {
            return Stream.empty();
        }
        Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        if (value instanceof Optional<?> optional) {
            return in(arguments[0], optional.orElse(null), path, text -> with.apply(Optional.of(text)));
        }
        if (value instanceof List<?> list) {
            return in(
                    arguments[0],
                    null,
                    path,
                    text -> with.apply(list.isEmpty() ? List.of(text) : Place.replaced(list, 0, text)));
        }
        if (value instanceof SortedSet<?>) {
            return in(arguments[0], null, path, text -> with.apply(new TreeSet<>(List.of(text))));
        }
        return inMap(arguments, (Map<?, ?>) value, path, with);
    }

    private static Stream<FreeText> inMap(Type[] types, Map<?, ?> map, String path, UnaryOperator<Object> with) {
        Optional<? extends Map.Entry<?, ?>> first = map.entrySet().stream().findFirst();
        Object key = first.<Object>map(Map.Entry::getKey).orElseGet(() -> any(types[0]));
        Object value = first.<Object>map(Map.Entry::getValue).orElseGet(() -> any(types[1]));
        return Stream.concat(
                in(types[0], key, path + "{key}", text -> with.apply(with(map, text, value))),
                in(types[1], value, path + "{" + key + "}", text -> with.apply(with(map, key, text))));
    }

    private static Object any(Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType() == List.class) {
            return List.of("{id}");
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == SortedSet.class) {
            return new TreeSet<>(List.of(KEY));
        }
        return type instanceof Class<?> words && words.isEnum() ? words.getEnumConstants()[0] : KEY;
    }

    private static SortedMap<Object, Object> with(Map<?, ?> map, Object key, Object value) {
        SortedMap<Object, Object> copy = new TreeMap<>(map);
        copy.put(key, value);
        return copy;
    }
}
