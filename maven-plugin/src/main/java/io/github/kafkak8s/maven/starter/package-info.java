/** The files of a new project, which are those of the archetype. */
package io.github.kafkak8s.maven.starter;
