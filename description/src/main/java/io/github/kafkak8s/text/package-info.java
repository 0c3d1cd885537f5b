/**
 * Fills in the scripts, settings and pages that are resources of kafka-k8s. Do not use this package in your programs,
 * because only {@code model} and its subpackages are a stable API.
 */
package io.github.kafkak8s.text;
