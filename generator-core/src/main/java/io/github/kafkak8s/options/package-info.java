/** The options of a description as paths and values, for comparisons that people read. */
package io.github.kafkak8s.options;
