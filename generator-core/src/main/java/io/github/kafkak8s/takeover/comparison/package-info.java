/** Compares the effective values of the old installation with the rendered objects of the imported description. */
package io.github.kafkak8s.takeover.comparison;
