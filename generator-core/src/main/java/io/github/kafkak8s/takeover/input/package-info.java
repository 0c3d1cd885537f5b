/** The files that people give to an import, field by field, and what becomes of each field. */
package io.github.kafkak8s.takeover.input;
