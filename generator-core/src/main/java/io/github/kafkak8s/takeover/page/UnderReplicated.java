package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.Optional;

/**
 * Prints partitions that lack a copy, and those that stand still as soon as they lack one: with the old image, whose tools may be anywhere, and
 * with its password, which no list of processes shows.
 */
final class UnderReplicated {
    /** Variables that are for brokers: two programs cannot have one port for metrics, nor all of the memory. */
    private static final String TOOL =
            "unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS; export KAFKA_HEAP_OPTS=-Xmx256m; PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin; "
                    + "tool=$(command -v kafka-topics.sh || command -v kafka-topics || echo kafka-topics.sh); ";

    private UnderReplicated() {}

    static String command(Installation installation, String namespace) {
        KafkaSet brokers = installation.brokers().get(0);
        String describe = "\"$tool\" " + servers(installation, brokers) + " --describe --$which-partitions";
        // The second option is of Kafka 2.4.
        String each = "for which in under-replicated"
                + (brokers.version().orElseThrow().isBefore(2, 4) ? "" : " at-min-isr")
                + "; do\n    echo \"$which:\"\n    ";
        String exec = "kubectl exec" + namespace + " " + brokers.pods().get(0) + " -c "
                + Shell.word(brokers.container().name());
        Optional<Inherited> logins = installation
                .cluster()
                .security()
                .inherited()
                .filter(one -> one.passwords().or(one::jaas).isPresent() && one.brokerLogin() != Inherited.Login.NONE);
        if (logins.isEmpty()) {
            return exec + " -- sh -c '" + TOOL + each + describe + "\n  done'";
        }
        Inherited.Login login = logins.get().brokerLogin();
        Optional<String> jaas = logins.get().jaas();
        String entry = jaas.isPresent()
                ? "%s\\n\" \"$(printf %s \"$secret\" | sed \"s/[\\\\]/&&/g\")\""
                : "org.apache.kafka.common.security." + (login == Inherited.Login.PLAIN ? "plain.Plain" : "scram.Scram")
                        + "LoginModule required username=\\\"%s\\\" password=\\\"%s\\\";\\n\" "
                        + logins.get().brokerUser() + " \"$secret\"";
        return "kubectl get secret" + namespace + " "
                + Shell.word(jaas.or(logins.get()::passwords).orElseThrow())
                + " -o 'jsonpath={.data." + (jaas.isPresent() ? "broker" : "inter-broker-password")
                + "}' | base64 -d |\n  "
                + exec.replace("kubectl exec", "kubectl exec -i")
                + " -- sh -c '" + TOOL + "read -r secret\n  "
                + each + "printf \"security.protocol=SASL_PLAINTEXT\\nsasl.mechanism=" + login + "\\nsasl.jaas.config="
                + entry + " |\n      "
                + describe.replace(" --describe", " --command-config /dev/stdin --describe")
                + "\n  done'";
    }

    /** Before Kafka 2.2, this tool knew ZooKeeper only. */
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
