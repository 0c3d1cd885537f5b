package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.ChartArchive;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Same as {@code package}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code package}. */
@Mojo(
        name = "package-no-fork",
        defaultPhase = LifecyclePhase.PACKAGE,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class PackageNoForkMojo extends AbstractKafkaMojo {

    /**
     * The folder for the packaged charts: {@code <chartArchiveDirectory>/<cluster>-<version>.tgz}. Each environment gets a
     * subfolder.
     */
    @Parameter(property = "kafka-k8s.chartArchiveDirectory", defaultValue = "${project.build.directory}")
    File chartArchiveDirectory;

    @Override
    void run(List<Definition> found) throws MojoExecutionException, MojoFailureException {
        for (Definition definition : found) {
            var files = module.chart(definition);
            getLog().info(definition.title() + ": " + files.size() + " files in " + pack(definition, files));
        }
    }

    /** Packs the files of a cluster's chart. */
    final Path pack(Definition definition, SortedMap<String, String> files) throws MojoExecutionException {
        return ChartArchive.write(
                chartArchiveDirectory.toPath().resolve(definition.target().environment()),
                definition.cluster().name(),
                chartInfo().version(),
                files);
    }
}
