package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.maven.library.LibraryException;
import io.github.kafkak8s.maven.registry.ChartArtifact;
import io.github.kafkak8s.maven.registry.ChartPush;
import io.github.kafkak8s.maven.registry.JibRegistry;
import io.github.kafkak8s.maven.registry.LoginFiles;
import io.github.kafkak8s.maven.registry.Registry;
import io.github.kafkak8s.maven.registry.RegistryAccess;
import io.github.kafkak8s.maven.registry.RegistryFolder;
import io.github.kafkak8s.maven.registry.RegistryLogin;
import io.github.kafkak8s.output.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.repository.AuthenticationContext;
import org.eclipse.aether.repository.RemoteRepository;

/** Same as {@code push}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code deploy}. */
@Mojo(
        name = "push-no-fork",
        defaultPhase = LifecyclePhase.DEPLOY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class PushNoForkMojo extends PackageNoForkMojo {

    /**
     * The OCI registry and path to push the charts to, as for {@code helm push}: {@code oci://registry.example.com/charts}. The URL
     * must not contain credentials.
     */
    @Parameter(property = "kafka-k8s.registry")
    private String registry;

    /**
     * The id of the {@code <server>} in Maven's settings.xml that contains the credentials for the registry. Default: the registry's
     * host, with its port if it has one. If that default server does not exist, the plugin uses the credentials from
     * {@code helm registry login} or {@code docker login}.
     */
    @Parameter(property = "kafka-k8s.registryServer")
    private String registryServer;

    /**
     * Allows a registry that uses plain HTTP or an untrusted certificate. Your credentials can then be intercepted, so use this only
     * for tests.
     */
    @Parameter(property = "kafka-k8s.insecureRegistry", defaultValue = "false")
    private boolean insecureRegistry;

    @Override
    void run(List<Definition> found) throws MojoExecutionException, MojoFailureException {
        RegistryFolder folder = folder();
        RegistryAccess access = new RegistryAccess(
                folder.registry(),
                insecureRegistry,
                login(folder.registry()),
                LoginFiles.of(
                        System.getenv(), Path.of(System.getProperty("user.home")), System.getProperty("os.name")));
        try {
            // Before the charts are rendered, which takes longer than to find out that it does not answer.
            Registry client = (Registry)
                    libraries().create(JibRegistry.class, "com.google.cloud.tools", List.of("jib-core"), access);
            List<ChartPush> charts = new ArrayList<>();
            for (Definition definition : found) {
                var files = module.chart(definition);
                charts.add(new ChartPush(
                        definition.title(),
                        folder.chart(definition.folder(), chartInfo().version()),
                        ChartArtifact.of(pack(definition, files), files.get("Chart.yaml"))));
            }
            Map<String, String> pushed = ChartPush.all(client, charts);
            pushed.forEach((title, reference) -> getLog().info(title + ": in the registry as " + reference));
            TextFiles.replace(
                    chartArchiveDirectory.toPath().resolve("pushed-charts.txt"),
                    String.join("\n", pushed.values()) + "\n");
        } catch (LibraryException | IOException e) {
            throw new MojoFailureException(e.getMessage(), e);
        }
    }

    private RegistryFolder folder() throws MojoExecutionException {
        if (registry == null) {
            throw new MojoExecutionException(
                    "kafka-k8s.registry is not set. Set it to the registry for the charts, e.g."
                            + " -Dkafka-k8s.registry=oci://registry.example.com/charts.");
        }
        try {
            return RegistryFolder.of(registry.strip());
        } catch (IllegalArgumentException e) {
            throw new MojoExecutionException("kafka-k8s.registry: " + e.getMessage(), e);
        }
    }

    /** Maven's own way to a server, which also decrypts its password. */
    private Optional<RegistryLogin> login(String host) throws MojoExecutionException {
        String id = registryServer == null ? host : registryServer;
        RepositorySystemSession repositories = session.getRepositorySession();
        RemoteRepository server = repositorySystem.newDeploymentRepository(
                repositories, new RemoteRepository.Builder(id, "default", "https://" + host).build());
        try (AuthenticationContext login = AuthenticationContext.forRepository(repositories, server)) {
            if (login != null && login.get(AuthenticationContext.USERNAME) != null) {
                return Optional.of(new RegistryLogin(
                        login.get(AuthenticationContext.USERNAME),
                        login.get(AuthenticationContext.PASSWORD),
                        "the credentials of the server " + id + " in Maven's settings.xml"));
            }
        }
        if (registryServer != null) {
            throw new MojoExecutionException(
                    "kafka-k8s.registryServer: Maven's settings.xml has no server \"" + id + "\" with a user name.");
        }
        return Optional.empty();
    }
}
