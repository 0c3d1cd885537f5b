package io.github.kafkak8s.maven.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.maven.library.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryAccessTest {

    @ParameterizedTest
    @CsvSource({
        "docker.io, registry-1.docker.io",
        "registry-1.docker.io, registry-1.docker.io",
        "registry.example.com:5000, registry.example.com:5000"
    })
    void requestsGoToTheHostOfTheRegistry(String registry, String host) {
        assertThat(new RegistryAccess(registry, false, Optional.empty(), List.of()).host())
                .isEqualTo(host);
    }

    /** As {@code docker login} and {@code helm registry login docker.io} store it. */
    @Test
    void theLoginOfDockerHubIsFound(@TempDir Path folder) throws IOException, LibraryException {
        Path file = Files.writeString(
                folder.resolve("config.json"),
                "{\"auths\": {\"https://index.docker.io/v1/\": {\"auth\": \"YW5uOnNlY3JldA==\"}}}");

        assertThat(JibRegistry.storedLogin(new RegistryAccess("docker.io", false, Optional.empty(), List.of(file))))
                .contains(new RegistryLogin("ann", "secret", "the credentials in " + file));
    }
}
