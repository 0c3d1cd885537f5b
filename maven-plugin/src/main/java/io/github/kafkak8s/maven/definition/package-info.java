/**
 * Finds, loads and calls the definitions of a module. Nothing of Maven is known here. {@code ApiClassLoader} lists the classes that
 * definitions share with the plugin. Dekorate is loaded from the project's class path.
 */
package io.github.kafkak8s.maven.definition;
