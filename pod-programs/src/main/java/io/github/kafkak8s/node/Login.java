package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The settings with which a pod connects to Kafka as the cluster itself. They are those of Kafka's tools in that pod. */
final class Login {
    private final Properties settings;
    private Optional<SSLContext> tls = Optional.empty();

    private Login(Properties settings) {
        this.settings = settings;
    }

    /** @param file absent if Kafka needs neither TLS nor a login */
    static Login read(Optional<String> file) throws IOException {
        Properties settings = new Properties();
        settings.put("request.timeout.ms", "15000");
        settings.put("default.api.timeout.ms", "30000");
        // Kafka's own certificate may be older than the pod, and lack its name. The CA is still checked.
        settings.put("ssl.endpoint.identification.algorithm", "");
        settings.put("metric.reporters", "");
        if (file.isPresent()) {
            try (InputStream text = Files.newInputStream(Path.of(file.get()))) {
                settings.load(text);
            }
        }
        return new Login(settings);
    }

    /** A client of brokers or of controllers. */
    Admin admin(boolean areBrokers, List<String> addresses) {
        Properties all = new Properties();
        all.putAll(settings);
        all.put(areBrokers ? "bootstrap.servers" : "bootstrap.controllers", String.join(",", addresses));
        return Admin.create(all);
    }

    /** The cluster's certificate and CA, if connections are encrypted. */
    Optional<SSLContext> tls() {
        if (tls.isEmpty() && protocol().endsWith("SSL")) {
            DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
            factory.configure(new AdminClientConfig(settings).values());
            tls = Optional.of(factory.sslContext());
        }
        return tls;
    }

    boolean needsPassword() {
        return protocol().startsWith("SASL");
    }

    private String protocol() {
        return settings.getProperty("security.protocol", "PLAINTEXT");
    }
}
