package io.github.kafkak8s.maven.library;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.maven.repository.internal.MavenRepositorySystemUtils;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.DependencyResult;
import org.junit.jupiter.api.Test;

/** A Maven that cannot download a library says what to do. */
class LibrariesTest {
    private final DefaultRepositorySystemSession session = MavenRepositorySystemUtils.newSession();

    @Test
    void offline() {
        session.setOffline(true);

        assertThatThrownBy(this::load)
                .isInstanceOf(LibraryException.class)
                .hasMessageMatching(
                        "this goal needs com\\.marcnuri\\.helm-java:linux-amd64:[0-9.]+, and Maven cannot download it: not"
                                + " there\\. Run the goal once without -o\\. After that, it works offline\\.");
    }

    @Test
    void online() {
        assertThatThrownBy(this::load)
                .isInstanceOf(LibraryException.class)
                .hasMessageEndingWith(
                        ": not there. Make this artifact and its dependencies available in a plugin repository.");
    }

    private void load() throws LibraryException {
        RepositorySystem system = (RepositorySystem) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RepositorySystem.class}, (proxy, method, arguments) -> {
                    var result = new DependencyResult((DependencyRequest) arguments[1]);
                    throw new DependencyResolutionException(result, "not there.", null);
                });
        new Libraries(system, session, List.of())
                .create(Object.class, "com.marcnuri.helm-java", List.of("helm-java", "linux-amd64"));
    }
}
