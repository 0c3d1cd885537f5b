/** The descriptions of one project: what their classes return, and whether they can be applied together. */
package io.github.kafkak8s.definitions;
