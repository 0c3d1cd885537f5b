/** Derives an equivalent description from a running installation. */
package io.github.kafkak8s.takeover.description;
