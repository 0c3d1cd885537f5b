package io.github.kafkak8s.sidecar;

import java.io.File;
import java.io.IOException;
import java.util.jar.JarFile;

/** Serves the MBeans of another JVM with the classes of the JMX exporter's agent, which has no standalone program for that. */
public final class JmxSidecar {
    private JmxSidecar() {}

    /**
     * Serves until the JVM ends.
     *
     * @param arguments the agent's jar, which is also on the class path, the port, and the exporter's configuration
     */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException, InterruptedException {
        try (JarFile agent = new JarFile(arguments[0])) {
            Class<?> collector = type(agent, "io/prometheus/jmx/JmxCollector.class");
            collector
                    .getMethod("register")
                    .invoke(collector.getConstructor(File.class).newInstance(new File(arguments[2])));
            Object server = type(agent, "io/prometheus/metrics/exporter/httpserver/HTTPServer.class")
                    .getMethod("builder")
                    .invoke(null);
            server.getClass().getMethod("port", int.class).invoke(server, Integer.valueOf(arguments[1]));
            server.getClass().getMethod("buildAndStart").invoke(server);
        }
        // All threads of the server are daemons.
        Thread.currentThread().join();
    }

    /** Finds a class by the end of its path, because each release of the agent puts its classes under a different parent package. */
    private static Class<?> type(JarFile agent, String file) throws ClassNotFoundException {
        String found = agent.stream()
                .map(Object::toString)
                .filter(name -> name.endsWith(file))
                .findFirst()
                .orElseThrow(() -> new ClassNotFoundException(file + " in " + agent.getName()));
        return Class.forName(found.substring(0, found.lastIndexOf('.')).replace('/', '.'));
    }
}
