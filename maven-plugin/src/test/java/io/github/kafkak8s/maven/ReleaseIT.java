package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A release up to its upload, made twice: in other folders and by users with other habits. */
@Tag("thorough")
class ReleaseIT {
    private static final String VERSION = "1.2.3";
    private static final List<String> MODULES = List.of(
            "archetype", "chart-templates", "description", "generator-core", "maven-plugin", "parent", "pod-programs");

    /** Stays, to be looked at. */
    private static final Path FOLDER = MavenRun.root().resolve("maven-plugin/target/release");

    private static Releaser one;
    private static Releaser other;

    @BeforeAll
    static void release() throws IOException, InterruptedException {
        Path key = FOLDER.resolve("key");
        one = new Releaser(FOLDER.resolve("one"), key, "022", "-Duser.language=en -Duser.timezone=UTC");
        other = new Releaser(
                FOLDER.resolve("of another/user"),
                key,
                "002",
                "-Duser.language=de -Duser.country=DE -Duser.timezone=Asia/Kolkata -Duser.name=other");
        one.run(MavenRun.root(), "rm -rf '%1$s' && mkdir -p -m 700 '%1$s' '%2$s'".formatted(FOLDER, key));
        one.run(key, "gpg --batch --passphrase '' --quick-gen-key releaser@example.com ed25519 sign never");
        one.checkOut(VERSION);
        other.checkOut(VERSION);
        for (Releaser releaser : List.of(one, other)) {
            releaser.maven(releaser.sources(), "-q -Pquick,release deploy");
        }
    }

    @AfterAll
    static void stopTheAgentOfGnuPg() throws IOException, InterruptedException {
        one.run(FOLDER, "gpgconf --kill all");
    }

    @Test
    void centralGetsAllThatItRequires() throws IOException, InterruptedException, GeneralSecurityException {
        Path group = one.staged().resolve("io/github/kafkak8s");
        Model parent = pom(group, "parent");
        assertThat(parent.getUrl()).isEqualTo("${repository.url}");
        assertThat(parent.getProperties()).containsEntry("repository.url", Releaser.REPOSITORY_URL);
        assertThat(parent.getLicenses()).extracting("name").containsExactly("Apache-2.0");
        assertThat(parent.getDevelopers())
                .extracting("name")
                .doesNotContainNull()
                .isNotEmpty();
        assertThat(parent.getScm())
                .extracting("connection", "developerConnection", "url")
                .doesNotContainNull();
        for (String module : MODULES) {
            Model pom = pom(group, module);
            assertThat(List.of(pom.getName(), pom.getDescription())).doesNotContain("");
            String name = "kafka-k8s-" + module;
            List<String> kinds = module.equals("parent")
                    ? List.of(".pom")
                    : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json");
            for (String kind : kinds) {
                Path file = group.resolve(name).resolve(VERSION).resolve(name + "-" + VERSION + kind);
                one.run(group, "gpg --verify '" + file + ".asc' '" + file + "'");
                for (String hash : List.of("md5", "sha1")) {
                    MessageDigest digest = MessageDigest.getInstance(hash);
                    assertThat(Path.of(file + "." + hash))
                            .hasContent(HexFormat.of().formatHex(digest.digest(Files.readAllBytes(file))));
                }
            }
        }
        assertThat(group.toFile().list()).hasSameSizeAs(MODULES);
    }

    @Test
    void itHasTheSameBytesWhoeverMakesIt() throws IOException {
        assertThat(hashes(other.staged())).containsExactlyEntriesOf(hashes(one.staged()));
    }

    @Test
    void aNewProjectNeedsNothingElse() throws IOException, InterruptedException {
        for (Releaser releaser : List.of(one, other)) {
            Path user = Files.createDirectory(releaser.sources().resolveSibling("user"));
            Path settings = Files.writeString(user.resolve("settings.xml"), """
                    <settings><profiles><profile>
                      <id>staged</id><activation><activeByDefault>true</activeByDefault></activation>
                      <repositories>%1$s</repositories>
                      <pluginRepositories>%2$s</pluginRepositories>
                    </profile></profiles></settings>
                    """.formatted(
                    repository("repository", releaser.staged()), repository("pluginRepository", releaser.staged())));
            releaser.maven(
                    user,
                    "-s '" + settings + "' archetype:generate -DarchetypeGroupId=io.github.kafkak8s"
                            + " -DarchetypeArtifactId=kafka-k8s-archetype -DarchetypeVersion=" + VERSION);
            releaser.maven(
                    user.resolve("my-kafka"), "-s '" + settings + "' kafka-k8s:generate kafka-k8s:package verify");
        }

        Path archive = Path.of("../user/my-kafka/target/my-kafka-1.0.0.tgz");
        assertThat(other.sources().resolve(archive))
                .hasSameBinaryContentAs(one.sources().resolve(archive));
    }

    /** The archetype plugin looks only into a repository of this name, and Central. */
    private static String repository(String element, Path staged) {
        return "<%1$s><id>archetype</id><url>%2$s</url><releases><checksumPolicy>fail</checksumPolicy></releases></%1$s>"
                .formatted(element, staged.toUri());
    }

    private static Model pom(Path group, String module) throws IOException {
        String name = "kafka-k8s-" + module;
        String pom = Files.readString(group.resolve(name).resolve(VERSION).resolve(name + "-" + VERSION + ".pom"));
        assertThat(pom).doesNotContain("SNAPSHOT");
        try {
            return new MavenXpp3Reader().read(new StringReader(pom));
        } catch (XmlPullParserException e) {
            throw new IOException(name, e);
        }
    }

    /** Hashes of all files but the signatures, which hold their time. */
    private static SortedMap<String, String> hashes(Path staged) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(staged)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".sha1")).toList()) {
                if (!file.toString().contains(".asc")) {
                    hashes.put(staged.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        return hashes;
    }
}
