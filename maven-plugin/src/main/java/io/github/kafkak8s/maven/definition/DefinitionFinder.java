package io.github.kafkak8s.maven.definition;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionCall;
import io.github.kafkak8s.definitions.DefinitionException;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds and calls the definitions of one module. Their classes can be loaded until it is closed: decorations run after the
 * search.
 */
public final class DefinitionFinder implements AutoCloseable {
    private static final String SUFFIX = ".class";
    /** Class files of Java N have the version N + 44. */
    private static final int CLASS_FILE_OFFSET = 44;

    private static final Pattern CLASS_FILE_VERSION = Pattern.compile("class file version (\\d+)");

    private final Path classes;
    private final List<String> named;
    private final URLClassLoader loader;

    /**
     * @param classes output folder of the module, which is searched
     * @param named classes to use instead of searching; may be anywhere on the class path
     * @param classpath elements of the module's class path
     */
    public DefinitionFinder(Path classes, List<String> named, List<String> classpath) {
        this.classes = classes;
        this.named = named.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        this.loader = new URLClassLoader(
                classpath.stream().map(DefinitionFinder::url).toArray(URL[]::new),
                new ApiClassLoader(getClass().getClassLoader()));
    }

    private static URL url(String element) {
        try {
            return new File(element).toURI().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("class path element " + element + ": " + e.getMessage(), e);
        }
    }

    /**
     * Calls every definition; sorted by class name. Empty if there is none.
     *
     * @param failures gets one for each class that cannot be used
     */
    public List<Definition> find(List<DefinitionException> failures) throws DefinitionException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(loader);
            List<Definition> definitions = new ArrayList<>();
            for (String name : named.isEmpty() ? classNames() : named) {
                try {
                    Class<?> type = load(name);
                    lostResults(name).forEach(lost -> failures.add(new DefinitionException(lost)));
                    if (DefinitionCall.isDefinition(type)) {
                        definitions.add(DefinitionCall.of(type, failures));
                    } else if (!named.isEmpty()) {
                        throw new DefinitionException(name + " is not a public, concrete class that implements "
                                + KafkaClusterDefinition.class.getName() + ".");
                    }
                } catch (DefinitionException e) {
                    failures.add(e);
                }
            }
            return definitions;
        } catch (IOException e) {
            throw new DefinitionException("cannot read " + classes + ": " + e.getMessage(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void close() throws DefinitionException {
        try {
            loader.close();
        } catch (IOException e) {
            throw new DefinitionException("cannot close the class path of " + classes + ": " + e.getMessage(), e);
        }
    }

    private List<String> classNames() throws IOException {
        if (!Files.isDirectory(classes)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(file ->
                            file.endsWith(SUFFIX) && !file.endsWith("-info.class") && !file.startsWith("META-INF"))
                    .map(file ->
                            file.substring(0, file.length() - SUFFIX.length()).replace(File.separatorChar, '.'))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Class<?> load(String name) throws DefinitionException {
        try {
            return Class.forName(name, false, loader);
        } catch (UnsupportedClassVersionError e) {
            throw new DefinitionException(newerJava(name, e), e);
        } catch (ClassNotFoundException e) {
            throw new DefinitionException(name + " is not on the module's class path.", e);
        } catch (LinkageError e) {
            throw new DefinitionException(name + " cannot be loaded: " + e, e);
        }
    }

    private List<String> lostResults(String name) throws IOException {
        try (InputStream type = loader.getResourceAsStream(name.replace('.', '/') + SUFFIX)) {
            return type == null ? List.of() : LostResults.in(type.readAllBytes());
        }
    }

    private static String newerJava(String name, UnsupportedClassVersionError e) {
        int running = Runtime.version().feature();
        Matcher version = CLASS_FILE_VERSION.matcher(e.getMessage());
        String needed =
                version.find() ? "Java " + (Integer.parseInt(version.group(1)) - CLASS_FILE_OFFSET) : "a newer Java";
        return name + " was compiled for " + needed + ", but Maven runs on Java " + running + ". Run Maven on " + needed
                + " or newer, or set maven.compiler.release to " + running + ".";
    }
}
