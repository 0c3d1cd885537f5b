package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Changes to the Kubernetes objects of one cluster, applied in the order in which you add them. Immutable: each method returns a
 * modified copy, so chain the calls.
 */
public final class Decorations {
    private static final Decorations NONE = new Decorations(List.of(), false);

    private final List<Decoration> steps;
    private final boolean unrestrictedAccepted;

    private Decorations(List<Decoration> steps, boolean unrestrictedAccepted) {
        this.steps = steps;
        this.unrestrictedAccepted = unrestrictedAccepted;
    }

    /** No decorations. Start a chain of calls here. */
    public static Decorations none() {
        return NONE;
    }

    /**
     * Changes every object of a type, including objects that earlier decorations added.
     *
     * @param type e.g. {@code StatefulSet.class}
     * @param change sets fields on a copy of the object; its maps and lists are mutable
     */
    public <T extends HasMetadata> Decorations each(Class<T> type, Consumer<? super T> change) {
        return with(new ObjectDecoration<>(type, Optional.empty(), change));
    }

    /**
     * Changes the object with this type and name.
     *
     * @param name the name of the object. Derive it from the cluster's name, e.g. {@code cluster.name() + "-broker"}, because each
     *     release of the chart has a different name
     * @param change sets fields on a copy of the object; its maps and lists are mutable
     */
    public <T extends HasMetadata> Decorations named(Class<T> type, String name, Consumer<? super T> change) {
        return with(new ObjectDecoration<>(type, Optional.of(name), change));
    }

    /**
     * Adds an object, e.g. a PriorityClass, or a {@code GenericKubernetesResource} of any kind. If an object of a namespaced type
     * has no namespace, it gets the cluster's namespace. A {@code GenericKubernetesResource} is added unchanged.
     *
     * <p>Start the object's name with the cluster's name, so that two releases of the chart do not create the same object.
     */
    public Decorations add(HasMetadata object) {
        return with(new Addition(object));
    }

    /** Adds a decoration that receives the list of all objects. */
    public Decorations with(Decoration decoration) {
        Objects.requireNonNull(decoration, "decoration is null");
        List<Decoration> more = new ArrayList<>(steps);
        more.add(decoration);
        return new Decorations(List.copyOf(more), unrestrictedAccepted);
    }

    /**
     * Allows decorated pods to violate the Pod Security level {@code restricted}. A generated Namespace then enforces the strictest
     * level that allows all pods. If you use an existing Namespace, make sure that it allows these pods.
     */
    public Decorations acceptUnrestricted() {
        return new Decorations(steps, true);
    }

    List<Decoration> steps() {
        return steps;
    }

    boolean unrestrictedAccepted() {
        return unrestrictedAccepted;
    }
}
