package io.github.kafkak8s.maven;

import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Compiles the module and pushes the Helm chart of each cluster to an OCI registry, like {@code helm push}. If the registry already
 * contains this version with different content, the goal fails. Only snapshot versions are replaced.
 */
@Mojo(name = "push", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_CLASSES)
public class PushMojo extends PushNoForkMojo {}
