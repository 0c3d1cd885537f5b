package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * A change to the generated Kubernetes objects.
 *
 * <p>The generator calls a decoration several hundred times for one chart, each time with new copies of the objects. The same
 * objects must always give the same result, so do not use the time, random values or state from earlier calls.
 */
@FunctionalInterface
public interface Decoration {

    /**
     * Modifies or replaces objects in the list, or adds your own objects. Do not remove or rename generated objects.
     *
     * @param objects a mutable list, in the order in which the objects are applied
     */
    void decorate(List<HasMetadata> objects);
}
