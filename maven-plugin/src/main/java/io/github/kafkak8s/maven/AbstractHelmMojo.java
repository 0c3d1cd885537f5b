package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.maven.helm.HelmChart;
import io.github.kafkak8s.maven.helm.HelmLoader;
import io.github.kafkak8s.maven.helm.Release;
import io.github.kafkak8s.maven.library.LibraryException;
import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.TextFiles;
import java.io.File;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;

/** Base of the goals that run Helm on the charts. */
abstract class AbstractHelmMojo extends AbstractKafkaMojo {

    /** A values file, as for {@code helm install --values}. Default: the chart's default values. */
    @Parameter(property = "kafka-k8s.values")
    private File values;

    /** A cluster's chart, for a release of it. */
    final HelmChart chart(Definition definition, String name, String namespace)
            throws LibraryException, MojoExecutionException {
        return new HelmChart(
                HelmLoader.load(libraries()),
                new Release(name, namespace, definition.cluster().kubernetes() + ".0"),
                module.chart(definition));
    }

    /** The text of the values file, if one is given. */
    final Optional<String> values() throws MojoExecutionException {
        if (values == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(TextFiles.read(values.toPath()));
        } catch (OutputException e) {
            throw new MojoExecutionException("kafka-k8s.values: " + e.getMessage(), e);
        }
    }

    /** How messages name what the chart was given. */
    final String withValues() {
        return values == null ? "" : " with " + values.getName();
    }
}
