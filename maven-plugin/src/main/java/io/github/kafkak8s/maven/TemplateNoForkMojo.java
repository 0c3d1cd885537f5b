package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.maven.helm.ChartComparison;
import io.github.kafkak8s.maven.library.LibraryException;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Same as {@code template}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code verify}. */
@Mojo(
        name = "template-no-fork",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class TemplateNoForkMojo extends AbstractHelmMojo {

    /** The name of the release to render. Default: the cluster's name. */
    @Parameter(property = "kafka-k8s.releaseName")
    private String releaseName;

    /** The namespace of the release. Default: the cluster's namespace. */
    @Parameter(property = "kafka-k8s.releaseNamespace")
    private String releaseNamespace;

    @Override
    void run(List<Definition> found) throws MojoExecutionException, MojoFailureException {
        Optional<String> values = values();
        boolean standard = values.isEmpty() && releaseName == null && releaseNamespace == null;
        for (Definition definition : found) {
            ChartComparison comparison = compare(definition, values);
            if (comparison.diff().isEmpty()) {
                getLog().info(definition.title() + ": the chart" + withValues() + " matches the manifests in all "
                        + comparison.objects() + " objects.");
            } else if (standard) {
                getLog().error(definition.title() + ": the manifests (a) differ from the chart (b):\n"
                        + comparison.diff());
                throw new MojoFailureException(
                        definition.title() + ": with its default values, the chart does not match the"
                                + " manifests. This is a bug in kafka-k8s. Please report it with the diff above.");
            } else {
                getLog().info(definition.title() + ": the manifests (a) differ from the " + comparison.objects()
                        + " objects of the chart" + withValues() + " (b):\n" + comparison.diff());
            }
        }
    }

    private ChartComparison compare(Definition definition, Optional<String> values)
            throws MojoExecutionException, MojoFailureException {
        String name = releaseName == null ? definition.cluster().name() : releaseName;
        String namespace =
                releaseNamespace == null ? definition.cluster().namespace().name() : releaseNamespace;
        try {
            return ChartComparison.of(
                    definition.manifests(List.of()),
                    chart(definition, name, namespace).render(values));
        } catch (LibraryException | IllegalArgumentException e) {
            throw new MojoFailureException(
                    definition.title() + ": the chart" + withValues() + " does not render: " + e.getMessage(), e);
        }
    }
}
