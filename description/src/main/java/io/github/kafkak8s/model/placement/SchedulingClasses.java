package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.records.Copy;
import java.util.Optional;

/**
 * The PriorityClass, scheduler and RuntimeClass of the pods.
 *
 * @param priority {@code priorityClassName}
 * @param scheduler {@code schedulerName}
 * @param runtime {@code runtimeClassName}
 */
public record SchedulingClasses(Optional<String> priority, Optional<String> scheduler, Optional<String> runtime) {
    /** Uses the defaults of the Kubernetes cluster. */
    public static SchedulingClasses standard() {
        return new SchedulingClasses(Optional.empty(), Optional.empty(), Optional.empty());
    }

    public SchedulingClasses priority(Optional<String> priority) {
        return Copy.with(this, SchedulingClasses::priority, priority);
    }

    public SchedulingClasses scheduler(Optional<String> scheduler) {
        return Copy.with(this, SchedulingClasses::scheduler, scheduler);
    }

    public SchedulingClasses runtime(Optional<String> runtime) {
        return Copy.with(this, SchedulingClasses::runtime, runtime);
    }
}
