/** The shell scripts that run in pods. Each script is a {@code .sh} resource, and a class fills in its placeholders. */
package io.github.kafkak8s.scripts;
