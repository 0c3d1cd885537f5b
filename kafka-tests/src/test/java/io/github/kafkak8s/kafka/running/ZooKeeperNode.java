package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.Reflection;
import io.github.kafkak8s.products.PodFiles;
import io.github.kafkak8s.products.PodStart;
import io.github.kafkak8s.products.PropertiesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** A pod of ZooKeeper as a server in this JVM. */
record ZooKeeperNode(String name, Object server) implements Node {
    private static final String PACKAGE = "org.apache.zookeeper.server.embedded.";
    private static final String EMBEDDED = PACKAGE + "ZooKeeperServerEmbedded";

    static ZooKeeperNode prepare(PodFiles files, String pod, Path folder, Map<String, Path> volumes, LocalPorts ports)
            throws IOException, InterruptedException {
        PodStart.Result start = PodStart.run(files, pod, folder, Map.of(), volumes);
        Properties settings = new Properties();
        settings.putAll(PropertiesFile.parse(ports.moved(start.server().config(), pod)));
        settings.put("clientPortAddress", "localhost");
        settings.put("clientPort", ports.of(pod, "2181"));
        settings.remove("quorumListenOnAllIPs");
        Object builder = Reflection.callStatic(EMBEDDED, "builder");
        Reflection.call(builder, "baseDir", folder);
        Reflection.call(builder, "configuration", settings);
        Reflection.call(builder, "exitHandler", Reflection.constant(PACKAGE + "ExitHandler", "LOG_ONLY"));
        return new ZooKeeperNode(pod, Reflection.call(builder, "build"));
    }

    @Override
    public void start() {
        Reflection.callAs(EMBEDDED, server, "start", 30_000L);
    }

    @Override
    public void stop() {
        Reflection.callAs(EMBEDDED, server, "close");
    }
}
