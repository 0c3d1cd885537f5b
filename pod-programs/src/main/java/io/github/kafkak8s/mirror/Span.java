package io.github.kafkak8s.mirror;

/**
 * The offsets of a partition.
 *
 * @param start the offset of the first record that retention has left
 * @param stable the offset at which the first open transaction starts, or {@code end} if no transaction is open
 * @param end the offset of the next record
 */
record Span(long start, long stable, long end) {}
