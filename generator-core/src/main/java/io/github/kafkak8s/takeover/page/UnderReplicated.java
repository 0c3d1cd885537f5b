package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.text.TextFile;
import java.util.Optional;

/** Renders the command that lists the old cluster's under-replicated partitions, and the partitions that cannot lose another replica. */
final class UnderReplicated {
    private UnderReplicated() {}

    static String command(Installation installation) {
        KafkaSet brokers = installation.brokers().get(0);
        Optional<Inherited> logins = installation
                .cluster()
                .security()
                .inherited()
                .filter(one -> one.passwords().or(one::jaas).isPresent() && one.brokerLogin() != Inherited.Login.NONE);
        boolean listsAtMinIsr = !brokers.version().orElseThrow().isBefore(2, 4);
        TextFile command = TextFile.of(UnderReplicated.class, "under-replicated.sh")
                .with("NAMESPACE", installation.namespace())
                .with("POD", brokers.pods().get(0))
                .with("CONTAINER", Shell.word(brokers.container().name()))
                .with("LISTS", listsAtMinIsr ? "under-replicated at-min-isr" : "under-replicated")
                .with("SERVER_OPTION", servers(installation, brokers))
                .when("LOGIN", logins.isPresent());
        if (logins.isPresent()) {
            Inherited inherited = logins.get();
            Inherited.Login login = inherited.brokerLogin();
            command.with(
                            "SECRET",
                            Shell.word(inherited.jaas().or(inherited::passwords).orElseThrow()))
                    .with("KEY", inherited.jaas().isPresent() ? "broker" : "inter-broker-password")
                    .with("MECHANISM", login)
                    .when("JAAS_ENTRY", inherited.jaas().isPresent())
                    .with(
                            "MODULE",
                            login == Inherited.Login.PLAIN ? "plain.PlainLoginModule" : "scram.ScramLoginModule")
                    .with("USER", inherited.brokerUser());
        }
        return command.text();
    }

    /** Before Kafka 2.2, {@code kafka-topics} could connect only to ZooKeeper. */
    private static String servers(Installation installation, KafkaSet brokers) {
        if (brokers.version().orElseThrow().isBefore(2, 2)) {
            return "--zookeeper " + brokers.setting("zookeeper.connect").orElseThrow();
        }
        int port = Layout.of(installation.cluster()).replication().get(0).port().number();
        KafkaListeners listeners = brokers.listeners();
        boolean isLocal = listeners.isAtLocalhost(listeners.betweenBrokers());
        return "--bootstrap-server " + (isLocal ? "localhost" : "\"$(hostname -i)\"") + ":" + port;
    }
}
