package io.github.kafkak8s.mirror;

/**
 * The offsets of a partition.
 *
 * @param start of the first record that retention has left
 * @param stable where the first open transaction starts; otherwise the end
 * @param end of the next record
 */
record Span(long start, long stable, long end) {}
