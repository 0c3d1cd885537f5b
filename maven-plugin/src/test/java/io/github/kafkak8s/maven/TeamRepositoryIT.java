package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/team-repository.md, with a folder as the team's repository. It also shows that a lean build generates the golden files. */
@Tag("thorough")
class TeamRepositoryIT {
    private static final String ADDRESS = "https://maven.example.com/snapshots";

    @TempDir
    Path folder;

    @Test
    void aColleagueNeedsNoClone() throws IOException, InterruptedException {
        String page = Files.readString(MavenRun.root().resolve("docs/team-repository.md"))
                .replace(ADDRESS, folder.resolve("team").toUri().toString());
        Releaser owner = new Releaser(folder.resolve("owner"), folder, "022", "-XX:TieredStopAtLevel=1");
        owner.checkOut(System.getProperty("projectVersion"));
        owner.maven(owner.sources(), block("sh", page).strip().replaceFirst("^mvn ", ""));

        Path project = SampleProject.copy("kraft-production", folder.resolve("colleague/project"));
        Path pom = project.resolve("pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom).replace("</project>", block("xml", page).replace("<project>", "")));
        owner.maven(project, "kafka-k8s:generate");

        Map<String, String> generated = SampleProject.read(project.resolve("target/kafka-k8s"));
        generated.keySet().removeIf(file -> file.endsWith("inventory.sha256"));
        assertThat(generated).isEqualTo(SampleProject.read(MavenRun.root().resolve("golden/kraft-production")));
    }

    private static String block(String language, String page) {
        return Pattern.compile("(?s)```" + language + "\n(.+?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
