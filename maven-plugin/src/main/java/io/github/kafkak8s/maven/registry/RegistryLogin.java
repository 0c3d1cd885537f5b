package io.github.kafkak8s.maven.registry;

/**
 * A login for a registry.
 *
 * @param source the origin of the login, for messages
 */
public record RegistryLogin(String user, String password, String source) {

    @Override
    public String toString() {
        return source;
    }
}
