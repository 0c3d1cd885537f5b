/**
 * Internal helpers for records and enums. Do not use them in your programs, because only {@code model} and its
 * subpackages are a stable API.
 */
package io.github.kafkak8s.records;
