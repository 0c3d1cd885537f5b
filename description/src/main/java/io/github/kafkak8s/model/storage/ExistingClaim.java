package io.github.kafkak8s.model.storage;

/** An existing PersistentVolumeClaim, for a single pod only. Writes a {@code persistentVolumeClaim} volume. */
public record ExistingClaim(String claimName) implements Volume {}
