package io.github.kafkak8s.model;

import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.SchedulingClasses;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Jvm;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The options that brokers, controllers and ZooKeeper servers have in common, which you set with the methods of
 * {@link PodGroup}.
 */
public record PodSettings(
        Names names,
        Optional<Image> image,
        Resources resources,
        Jvm jvm,
        Placement placement,
        SchedulingClasses classes,
        Metadata metadata,
        SortedMap<String, String> serviceAccountAnnotations,
        Timing timing,
        Environment environment,
        Additions additions,
        PodSecurity security,
        ClaimRetention claimRetention) {
    public PodSettings {
        serviceAccountAnnotations = Copy.of(serviceAccountAnnotations);
    }

    /** Custom names for the StatefulSet, its headless Service, and the ServiceAccount, which may already exist. */
    public record Names(
            Optional<String> statefulSet,
            Optional<String> service,
            Optional<String> serviceAccount,
            boolean serviceAccountExists) {
        /** Names with the default ServiceAccount. */
        public Names(Optional<String> statefulSet, Optional<String> service) {
            this(statefulSet, service, Optional.empty(), false);
        }
    }

    /** Additional labels and annotations, sorted by key. */
    public record Metadata(SortedMap<String, String> labels, SortedMap<String, String> annotations) {
        public Metadata {
            labels = Copy.of(labels);
            annotations = Copy.of(annotations);
        }

        static Metadata none() {
            return new Metadata(Collections.emptySortedMap(), Collections.emptySortedMap());
        }

        Metadata label(String key, String value) {
            return Copy.with(this, Metadata::labels, Copy.plus("label", labels, key, value));
        }

        Metadata annotation(String key, String value) {
            return Copy.with(this, Metadata::annotations, Copy.plus("annotation", annotations, key, value));
        }
    }

    /** The time limits for a clean shutdown and for a start. */
    public record Timing(Duration shutdownGrace, Duration startupTimeout) {}

    /** Pods on different hosts where possible, spread over zones. */
    static PodSettings of(Resources resources, Duration shutdownGrace, Duration startupTimeout) {
        return new PodSettings(
                new Names(Optional.empty(), Optional.empty()),
                Optional.empty(),
                resources,
                Jvm.standard(),
                Placement.preferSeparate(Topology.HOST).spread(Topology.ZONE),
                SchedulingClasses.standard(),
                Metadata.none(),
                Collections.emptySortedMap(),
                new Timing(shutdownGrace, startupTimeout),
                Environment.empty(),
                Additions.none(),
                PodSecurity.standard(),
                ClaimRetention.KEPT);
    }

    PodSettings names(Names names) {
        return Copy.with(this, PodSettings::names, names);
    }

    /** Replaces the settings of the Java virtual machine. */
    public PodSettings jvm(Jvm jvm) {
        return Copy.with(this, PodSettings::jvm, jvm);
    }

    /** Replaces the PriorityClass, the scheduler and the RuntimeClass. */
    public PodSettings classes(SchedulingClasses classes) {
        return Copy.with(this, PodSettings::classes, classes);
    }

    /** Replaces all additional labels and annotations. */
    public PodSettings metadata(Metadata metadata) {
        return Copy.with(this, PodSettings::metadata, metadata);
    }

    PodSettings serviceAccount(String name, boolean exists) {
        return names(
                Copy.with(Copy.withPresent(names, Names::serviceAccount, name), Names::serviceAccountExists, exists));
    }

    PodSettings timing(Timing timing) {
        return Copy.with(this, PodSettings::timing, timing);
    }

    /** Replaces all additional environment variables. */
    public PodSettings environment(Environment environment) {
        return Copy.with(this, PodSettings::environment, environment);
    }

    /** Replaces all additional containers, volumes, mounts, ports and host names. */
    public PodSettings additions(Additions additions) {
        return Copy.with(this, PodSettings::additions, additions);
    }

    /** Replaces the user and the group of the pods. */
    public PodSettings security(PodSecurity security) {
        return Copy.with(this, PodSettings::security, security);
    }

    /** Replaces the annotations of the ServiceAccount. */
    public PodSettings serviceAccountAnnotations(SortedMap<String, String> annotations) {
        return Copy.with(this, PodSettings::serviceAccountAnnotations, annotations);
    }

    PodSettings serviceAccountAnnotation(String key, String value) {
        return serviceAccountAnnotations(Copy.plus("serviceAccountAnnotation", serviceAccountAnnotations, key, value));
    }
}
