package io.github.kafkak8s.model.pod;

/** An environment variable whose value comes from a pod field, a ConfigMap or a Secret. Writes an {@code env} entry with {@code valueFrom}. */
public record EnvironmentReference(String name, EnvironmentSource source) {}
