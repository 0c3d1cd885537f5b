package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Something a chart's user may set, seen as a change of the model.
 *
 * @param helm the expression that yields the setting, from the root {@code $}, e.g. {@code $.Values.replicaCount}
 * @param says what it is, in a few words, for the comment at a guard
 * @param type what the expression yields
 * @param standard the setting that leaves the model as it is; integers are {@code Long}
 * @param set the model with another setting
 * @param probes other settings to try, the first of which switches most on
 * @param isSwitch whether it decides which parts the model has, so that other lenses tune only what is there
 * @param needs the expression of another lens; while that one is off, this one must have its standard setting
 * @param <M> type of the model
 */
public record Lens<M>(
        String helm,
        String says,
        Type type,
        Object standard,
        BiFunction<M, Object, M> set,
        List<Object> probes,
        boolean isSwitch,
        Optional<String> needs) {

    private static final Set<Object> OFF = Set.of(false, 0L, "", List.of(), Map.of());

    public Lens {
        Objects.requireNonNull(standard, () -> helm + ": no standard setting");
        Object unchanged = standard;
        probes = probes.stream().filter(probe -> !probe.equals(unchanged)).toList();
        if (probes.isEmpty()) {
            throw new IllegalArgumentException(helm + ": no probe differs from the standard setting, " + standard);
        }
    }

    /** A lens that does not depend on others. */
    public Lens(
            String helm, String says, Type type, Object standard, BiFunction<M, Object, M> set, List<Object> probes) {
        this(helm, says, type, standard, set, probes, false, Optional.empty());
    }

    /** Whether Helm takes a setting for false. */
    public static boolean isOff(Object setting) {
        return OFF.contains(setting);
    }

    /** The setting that switches most on. */
    Object mostOn() {
        return type == Type.FLAG ? true : probes.get(0);
    }

    /** The setting that switches it off, if there is one. */
    Optional<Object> off() {
        return settings().stream().filter(OFF::contains).findFirst();
    }

    /** Whether each setting may lead to another branch. */
    boolean decides() {
        return type == Type.FLAG || type == Type.CHOICE;
    }

    /** The standard setting and the probes. */
    List<Object> settings() {
        return Stream.concat(Stream.of(standard), probes.stream()).distinct().toList();
    }

    /** The other settings that are on if the given one is on; none if it is off. */
    List<Object> likewise(Object setting) {
        return settings().stream()
                .filter(other -> !OFF.contains(setting) && !OFF.contains(other) && !other.equals(setting))
                .toList();
    }
}
