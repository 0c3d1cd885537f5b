package io.github.kafkak8s.model.pod;

/**
 * An additional TCP port of a container. Writes an entry of {@code ports}.
 *
 * @param name at most 15 lower-case letters, digits and {@code -}
 * @param number 1–65535
 */
public record NamedPort(String name, int number) {}
