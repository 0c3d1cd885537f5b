package io.github.kafkak8s.model.pod;

/** The path at which a container mounts a volume. Writes an entry of {@code volumeMounts}. */
public record Mount(String volume, String path, boolean readOnly) {}
