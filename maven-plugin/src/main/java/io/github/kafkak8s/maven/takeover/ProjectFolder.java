package io.github.kafkak8s.maven.takeover;

import java.io.File;
import java.nio.file.Path;
import org.apache.maven.project.MavenProject;

/**
 * The project into which {@code import} writes.
 *
 * @param sources the folder of the Java sources, within the project
 * @param output the folder into which {@code generate} writes, within the project
 */
record ProjectFolder(Path root, String sources, String output) {
    static ProjectFolder of(MavenProject project, Path output) {
        Path root = project.getBasedir().toPath();
        return new ProjectFolder(
                root, within(root, Path.of(project.getBuild().getSourceDirectory())), within(root, output));
    }

    /** A project that gets the POM of the archetype. */
    static ProjectFolder created(Path root) {
        return new ProjectFolder(root, "src/main/java", "deploy");
    }

    private static String within(Path root, Path folder) {
        return root.relativize(folder).toString().replace(File.separatorChar, '/');
    }
}
