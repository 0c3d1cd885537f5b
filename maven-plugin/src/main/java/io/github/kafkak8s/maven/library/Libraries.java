package io.github.kafkak8s.maven.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;

/**
 * Downloads libraries from the repositories of Maven's plugins. If they were dependencies of the plugin, every goal would
 * download them.
 */
public record Libraries(RepositorySystem system, RepositorySystemSession session, List<RemoteRepository> repositories) {
    private static final Properties VERSIONS = versions();
    /** Each class once for the life of the plugin, by its name. */
    private static final Map<String, Class<?>> LOADED = new ConcurrentHashMap<>();

    /**
     * Creates an object of a class that uses libraries. The class is loaded a second time, where it sees them.
     *
     * @param type a class of the plugin with one constructor. Callers know the object by an interface
     * @param group of the libraries
     * @param artifacts of the libraries; all have the version of the first
     * @param arguments of the constructor
     * @throws LibraryException if a library cannot be downloaded or loaded, or if the constructor throws one
     */
    public Object create(Class<?> type, String group, List<String> artifacts, Object... arguments)
            throws LibraryException {
        String name = type.getName();
        try {
            if (!LOADED.containsKey(name)) {
                LOADED.put(name, new IsolatedLoader(resolve(group, artifacts), type).loadClass(name));
            }
            return LOADED.get(name).getConstructors()[0].newInstance(arguments);
        } catch (ReflectiveOperationException | LinkageError e) {
            if (e.getCause() instanceof LibraryException reason) {
                throw reason;
            }
            throw new LibraryException(group + ":" + artifacts.get(0) + " cannot be loaded: " + e, e);
        }
    }

    private List<URL> resolve(String group, List<String> artifacts) throws LibraryException {
        CollectRequest request = new CollectRequest();
        String last = "";
        for (String artifact : artifacts) {
            last = group + ":" + artifact + ":" + VERSIONS.getProperty(artifacts.get(0));
            request.addDependency(new Dependency(new DefaultArtifact(last), "runtime"));
        }
        request.setRepositories(repositories);
        try {
            List<URL> urls = new ArrayList<>();
            for (ArtifactResult result : system.resolveDependencies(session, new DependencyRequest(request, null))
                    .getArtifactResults()) {
                urls.add(result.getArtifact().getFile().toURI().toURL());
            }
            return urls;
        } catch (DependencyResolutionException e) {
            throw new LibraryException(
                    "this goal needs " + last + ", and Maven cannot download it: "
                            + e.getMessage().replaceFirst("\\.$", "")
                            + (session.isOffline()
                                    ? ". Run the goal once without -o. After that, it works offline."
                                    : ". Make this artifact and its dependencies available in a plugin repository."),
                    e);
        } catch (MalformedURLException e) {
            throw new LibraryException(last + " cannot be loaded: " + e, e);
        }
    }

    private static Properties versions() {
        Properties properties = new Properties();
        try (InputStream stream = Libraries.class.getResourceAsStream("versions.properties")) {
            properties.load(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /** Defines one class of the plugin again, with its nested classes. It shares all others with the plugin, and no library. */
    private static final class IsolatedLoader extends URLClassLoader {
        private final String type;

        IsolatedLoader(List<URL> libraries, Class<?> type) {
            super(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            addURL(type.getProtectionDomain().getCodeSource().getLocation());
            this.type = type.getName();
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("io.github.kafkak8s.") && !name.startsWith(type)
                    ? Libraries.class.getClassLoader().loadClass(name)
                    : super.findClass(name);
        }
    }
}
