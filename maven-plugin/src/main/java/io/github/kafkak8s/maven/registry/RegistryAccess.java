package io.github.kafkak8s.maven.registry;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How to reach a registry.
 *
 * @param registry its name: the host, with a port if it has one
 * @param insecure whether plain HTTP and untrusted certificates will do
 * @param login the login, if one is given
 * @param loginFiles where to look for one otherwise, in the format of Docker's {@code config.json}; any may be missing
 */
public record RegistryAccess(String registry, boolean insecure, Optional<RegistryLogin> login, List<Path> loginFiles) {

    /** Where requests go. Docker Hub's registry has another host than its name says, which Helm and Docker know, too. */
    public String host() {
        return registry.equals("docker.io") ? "registry-1.docker.io" : registry;
    }
}
