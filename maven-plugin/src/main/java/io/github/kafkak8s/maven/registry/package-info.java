/**
 * Charts in an OCI registry. Only {@code JibRegistry} uses {@code jib-core}. {@code helm-java} can also push, but it writes each login to the
 * user's own files.
 */
package io.github.kafkak8s.maven.registry;
