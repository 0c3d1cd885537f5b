package io.github.kafkak8s.provisioner.replicas;

import static io.github.kafkak8s.admin.Answers.get;
import static io.github.kafkak8s.provisioner.replicas.Factor.MINIMUM;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.provisioner.Report;
import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Keeps producers writing while a topic gets more replicas. Kafka limits {@code min.insync.replicas} to the number of replicas, and counts
 * new replicas before they have any records. So a partition with one replica and a minimum of 2 would reject writes until its copy is done.
 */
final class Minimums {
    private final Admin admin;
    private final Report report;

    Minimums(Admin admin, Report report) {
        this.admin = admin;
        this.report = report;
    }

    /**
     * Pins the effective minimum of the topics that gain replicas. The brokers' default may rise during the move, when the brokers restart.
     */
    void hold(Map<String, Partition> before, List<Partition> plan) {
        Map<String, Integer> fewest = new TreeMap<>();
        for (Partition partition : plan) {
            int now = before.get(partition.toString()).replicas().size();
            if (now < partition.replicas().size()) {
                fewest.merge(partition.topic(), now, Math::min);
            }
        }
        each(fewest.keySet(), (topic, config) -> {
            ConfigEntry found = config.get(MINIMUM);
            int held = Math.min(fewest.get(topic), Integer.parseInt(found.value()));
            set(topic, found, held, " until the new replicas are in sync");
        });
    }

    /**
     * Sets the described minimum when all topics have their factor. The throttle marks the topics that moved, so a later run finds them, too.
     * Kafka's own topics keep a minimum that somebody set by hand, unless they have grown.
     */
    void release(Map<String, Factor> factors) {
        each(factors.keySet(), (topic, config) -> {
            Factor factor = factors.get(topic);
            ConfigEntry found = config.get(MINIMUM);
            // The Job for topics also leaves a described minimum to this Job while somebody else adds the replicas.
            boolean isDue = factor.isInternal()
                    ? Throttle.hadFewer(config, factor.replicas()) && !isStricter(found, factor.minimum())
                    : Throttle.isOn(config) || factor.minimum() != null;
            if (isDue) {
                set(topic, found, factor.minimum(), "");
            }
        });
    }

    /** Whether somebody gave a topic a higher minimum than the described minimum or, without one, than the brokers' default. */
    private static boolean isStricter(ConfigEntry found, Integer described) {
        int standard = found.synonyms().stream()
                .filter(synonym -> synonym.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(synonym -> Integer.valueOf(synonym.value().strip()))
                .findFirst()
                .orElse(1);
        return Integer.parseInt(found.value()) > Objects.requireNonNullElse(described, standard);
    }

    /** @param value null for the brokers' default */
    private void set(String topic, ConfigEntry found, Integer value, String until) {
        String old = found.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG ? found.value() : "default";
        String next = Objects.toString(value, "default");
        if (!old.equals(next)) {
            List<String> key = List.of(MINIMUM);
            get(admin.incrementalAlterConfigs(Map.of(
                            ConfigChanges.topic(topic),
                            value == null ? ConfigChanges.delete(key) : ConfigChanges.set(key, next)))
                    .all());
            report.change("topic " + topic + ": " + MINIMUM + " " + old + " -> " + next + until);
        }
    }

    private void each(Collection<String> topics, BiConsumer<String, Config> action) {
        for (List<String> some : Answers.chunksOfTopics(topics)) {
            var answers = admin.describeConfigs(
                            some.stream().map(ConfigChanges::topic).toList(),
                            new DescribeConfigsOptions().includeSynonyms(true))
                    .values();
            for (String topic : some) {
                try {
                    action.accept(topic, get(answers.get(ConfigChanges.topic(topic))));
                } catch (UnknownTopicOrPartitionException missing) {
                    // The topic has been deleted, or will be created as described.
                }
            }
        }
    }
}
