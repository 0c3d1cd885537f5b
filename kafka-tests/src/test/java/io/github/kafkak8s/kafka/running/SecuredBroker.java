package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.kafka.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A broker with ACLs, whose clients log in with SCRAM over TLS; its super user needs no login. */
final class SecuredBroker implements AutoCloseable {
    private final LocalPorts ports = new LocalPorts();
    private final LocalCertificate certificate;
    private final Object server;

    SecuredBroker(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        Path store = folder.resolve("broker.p12");
        certificate = LocalCertificate.generate(store, "CN=broker");
        Map<String, String> settings = new TreeMap<>(KafkaNode.SMALL);
        settings.put(KafkaNode.REGISTRATION, Patience.EXPECTED.millis());
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", "0");
        settings.put("log.dirs", folder.resolve("data").toString());
        settings.put("controller.quorum.voters", "0@" + address("controller"));
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("inter.broker.listener.name", "ADMIN");
        settings.put(
                "listeners",
                "CONTROLLER://" + address("controller") + ",ADMIN://" + admin() + ",CLIENT://" + clients()
                        + ",CERTIFIED://" + certified());
        settings.put(
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT,ADMIN:PLAINTEXT,CLIENT:SASL_SSL,CERTIFIED:SSL");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512");
        for (String bits : new String[] {"256", "512"}) {
            settings.put(
                    "listener.name.client.scram-sha-" + bits + ".sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        }
        for (String use : new String[] {"ssl.keystore.", "ssl.truststore."}) {
            settings.put(use + "location", store.toString());
            settings.put(use + "type", "PKCS12");
            settings.put(use + "password", LocalCertificate.PASSWORD);
        }
        settings.put("listener.name.certified.ssl.client.auth", "required");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS");
        settings.put("group.initial.rebalance.delay.ms", "0");
        // Tests write records with old timestamps, which a check of the retention would delete at a random step.
        settings.put(
                "log.initial.task.delay.ms", Long.toString(Duration.ofDays(1).toMillis()));
        for (String topic : new String[] {"offsets.topic", "share.coordinator.state.topic", "transaction.state.log"}) {
            settings.put(topic + ".num.partitions", "1");
            settings.put(topic + ".replication.factor", "1");
        }
        settings.put("share.coordinator.state.topic.min.isr", "1");
        settings.put("transaction.state.log.min.isr", "1");
        Path config = folder.resolve("server.properties");
        Files.write(
                config,
                settings.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
        KafkaJars.storageTool(
                List.of("format", "--cluster-id", "MkU3OEVBNTcwNTJENDM2Qg", "--config", config.toString()));
        KafkaServers.keepRunning(end -> {});
        server = KafkaServers.of(settings);
        Reflection.call(server, "startup");
    }

    String admin() {
        return address("admin");
    }

    String clients() {
        return address("clients");
    }

    /** The address where clients log in with a certificate. The listener accepts only the broker's own certificate. */
    String certified() {
        return address("certified");
    }

    /** The CA that clients trust, as PEM: the broker's own certificate. */
    String authority() {
        return certificate.chain();
    }

    /** The private key of the broker's certificate, as PEM. */
    String key() {
        return certificate.key();
    }

    @Override
    public void close() {
        Reflection.call(server, "shutdown");
        Reflection.call(server, "awaitShutdown");
    }

    private String address(String listener) {
        return "localhost:" + ports.of("broker", listener);
    }
}
