package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Somebody who releases this project from a copy of it, with a local repository that has none of its artifacts.
 *
 * @param home everything of this person but the key
 * @param key the folder of GnuPG
 * @param umask the permissions that new files do not get
 * @param options of every JVM
 */
record Releaser(Path home, Path key, String umask, String options) {
    static final String REPOSITORY_URL = "https://git.example.com/kafka-k8s";

    Path sources() {
        return home.resolve("sources");
    }

    /** What an upload has. */
    Path staged() {
        return sources().resolve("target/central-staging");
    }

    /** Copies the work tree, also what is not committed yet, and sets the version and the address as docs/reference/publishing.md says. */
    void checkOut(String version) throws IOException, InterruptedException {
        Files.createDirectories(sources());
        run(
                MavenRun.root(),
                "git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C '%s'"
                        .formatted(sources()));
        run(
                sources(),
                "git init -q && git add . && git grep -lz %1$s | xargs -0 perl -pi -e 's/\\Q%1$s/%2$s/g'"
                        .formatted(System.getProperty("projectVersion"), version));
        run(
                sources(),
                "perl -pi -e 's|<repository.url.*|<repository.url>%s</repository.url>|' pom.xml"
                        .formatted(REPOSITORY_URL));
    }

    void maven(Path project, String arguments) throws IOException, InterruptedException {
        Path repository = project.resolveSibling("repository");
        IsolatedRepository.withoutOurs(repository, Path.of(System.getProperty("localRepository")));
        run(
                project,
                "'%s/bin/mvn' -B -ntp '-Dmaven.repo.local=%s' %s"
                        .formatted(System.getProperty("mavenHome"), repository, arguments));
    }

    void run(Path directory, String command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("bash", "-o", "pipefail", "-c", "umask " + umask + "\n" + command);
        shell.environment().put("GNUPGHOME", key.toString());
        shell.environment().put("JAVA_TOOL_OPTIONS", options);
        shell.environment().remove("MAVEN_OPTS");
        Process process =
                shell.directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s\n%s", command, output).isZero();
    }
}
