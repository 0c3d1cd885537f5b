package io.github.kafkak8s.maven;

import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Compiles the module, renders the chart of each cluster with Helm, and shows how each object differs from the manifests. Use it to
 * see the effect of a values file: with the default values, nothing differs. Writes nothing.
 */
@Mojo(name = "template", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_CLASSES)
public class TemplateMojo extends TemplateNoForkMojo {}
