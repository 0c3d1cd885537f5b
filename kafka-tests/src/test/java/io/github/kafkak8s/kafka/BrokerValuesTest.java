package io.github.kafkak8s.kafka;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.products.Complaint;
import io.github.kafkak8s.products.PropertiesFile;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rules accept exactly the settings that Kafka starts with. Each broker key is tried with values at the limits of its type, at the
 * limits in its table, and at the defaults of other keys.
 */
@Tag("settings")
class BrokerValuesTest {
    private static final KafkaVersion VERSION = KafkaVersion.of(KafkaJars.version());
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    /**
     * The settings that Kafka accepts but the rules reject, each with the reason. A key is the start of a setting or a part of the message.
     */
    private static final Map<String, String> HARMFUL = Map.ofEntries(
            entry("default.replication.factor=", "there are fewer brokers than copies"),
            entry("group.max.session.timeout.ms=", "consumers by default ask for more"),
            entry("group.min.session.timeout.ms=", "no consumer could join"),
            entry("initial.broker.registration.timeout.ms=", "the broker exits before it is registered"),
            entry("log cleaner alone takes", "the heap is too small for such a buffer"),
            entry("log.dirs=", "records must be on a volume"),
            entry("log.index.size.max.bytes=", "nothing could be written"),
            entry("log.message.timestamp.before.max.ms=", "records are refused when they arrive"),
            entry("log.retention.bytes=", "a unit was forgotten, and only the newest records would stay"),
            entry("log.retention.ms=", "hours were meant"),
            entry("log.roll.ms=", "hours were meant"),
            entry("message.max.bytes=", "no request may be as large, or no record as small"),
            entry("min.insync.replicas=", "one broker down would stop all writers"),
            entry("offset.metadata.max.bytes=", "no group could commit"),
            entry("offsets.topic.num.partitions=", "Kafka does not create so many at once"),
            entry("offsets.topic.replication.factor=", "there are fewer brokers than copies"),
            entry("queued.max.requests=", "no JVM has room for such a queue"),
            entry("remote.log.storage.system.enable=", "without a storage manager, the broker does not start"),
            entry("socket.request.max.bytes=", "a record may be larger"),
            entry("transaction.max.timeout.ms=", "producers by default ask for more"),
            entry("transaction.state.log.", "there are fewer brokers than copies, or none may be down"));

    private static final Map<String, String> HARMFUL_BEFORE_4_2 = Map.of(
            "an empty list item", "Kafka passes over what is missing, and 4.2 does not start",
            "group.consumer.assignors=", "Kafka takes none, and then has no such groups",
            "log.cleanup.policy=:", "with tiered storage, Kafka refuses topics without a policy, or fills the disks");

    private static final Map<String, String> HARMFUL_WITH_ZOOKEEPER =
            Map.of("reserved.broker.max.id=", "Kafka would make up ids that pods have");

    private static final Map<String, String> HARMFUL_WITH_KRAFT = Map.of(
            "broker.heartbeat.interval.ms=", "the controllers would never count the broker",
            "broker.session.timeout.ms=", "the controllers would never count the broker",
            "share.coordinator.state.topic.", "there are fewer brokers than copies, or none may be down");

    /** Matches complaints about missing classes, which are ignored because the classes are in the users' images. */
    private static final Pattern CLASS =
            Pattern.compile("(?s).*(could not|cannot) be found.*|.*is not an instance of.*");

    @Test
    @Tag("thorough")
    void rulesAndKafkaAgree() {
        List<String> refusedByKafkaOnly = new ArrayList<>();
        Set<String> refusedByRulesOnly = new TreeSet<>();
        Map<String, String> rows = KafkaJars.keys();
        SettableKeys.of(Layout.of(KafkaCluster.named("a").version(VERSION))).forEach((key, setting) -> {
            // No description contains a secret, so secret keys are not tried.
            for (String value :
                    setting.isSecret() ? Set.<String>of() : values((rows.get(key) + "\t\t").split("\t", -1))) {
                KafkaCluster cluster = cluster(key, value);
                boolean accepted = Check.problems(cluster).isEmpty();
                String complaint = Complaint.of(() -> KafkaJars.readConfig(settings(cluster)));
                if (accepted
                        && !complaint.isEmpty()
                        && !CLASS.matcher(complaint).matches()) {
                    refusedByKafkaOnly.add(key + "=" + value + ": " + complaint);
                } else if (!accepted && complaint.isEmpty()) {
                    refusedByRulesOnly.add(key + "=" + value + ": " + Check.problems(cluster));
                }
            }
        });

        assertThat(refusedByKafkaOnly).isEmpty();
        Set<String> harmful = new TreeSet<>(HARMFUL.keySet());
        harmful.addAll((VERSION.supportsZooKeeper() ? HARMFUL_WITH_ZOOKEEPER : HARMFUL_WITH_KRAFT).keySet());
        if (Set.of("3.9", "4.0", "4.1").contains(VERSION.line())) {
            harmful.addAll(HARMFUL_BEFORE_4_2.keySet());
        }
        assertThat(refusedByRulesOnly).allSatisfy(found -> assertThat(harmful).anyMatch(part -> isAbout(part, found)));
        assertThat(harmful)
                .as("settings that the rules refuse and Kafka takes")
                .allSatisfy(part -> assertThat(refusedByRulesOnly).anyMatch(found -> isAbout(part, found)));
    }

    private static boolean isAbout(String part, String found) {
        return part.contains(" ") ? found.contains(part) : found.startsWith(part);
    }

    private static KafkaCluster cluster(String key, String value) {
        KafkaCluster cluster = KafkaCluster.named("a")
                .version(VERSION)
                .brokers(Brokers.of(3).config(config -> config.set(key, value)));
        return VERSION.supportsZooKeeper() ? cluster.coordination(ZooKeeper.external("zk:2181")) : cluster;
    }

    private static Map<String, String> settings(KafkaCluster cluster) {
        Map<String, String> settings =
                PropertiesFile.parse(ServerProperties.of(Layout.of(cluster).brokers()));
        settings.put(VERSION.supportsZooKeeper() ? "broker.id" : "node.id", "0");
        settings.put("advertised.listeners", "REPLICATION://a:9091,CLIENT://a:9092");
        return settings;
    }

    /** The values to try for a row of the table, which consists of key, type, valid values and default. */
    private static Set<String> values(String... row) {
        Set<String> values = new TreeSet<>(Set.of("", "x", "0"));
        switch (row[1]) {
            case "BOOLEAN" -> values.addAll(Set.of("true", "yes"));
            case "SHORT", "INT", "LONG", "DOUBLE" -> {
                values.addAll(Set.of(
                        "-1",
                        "1",
                        "50",
                        "5000",
                        "400000",
                        "1.5",
                        "32768",
                        "2147483647",
                        "2147483648",
                        "9223372036854775808"));
                for (String column : List.of(row).subList(2, row.length)) {
                    NUMBER.matcher(column)
                            .results()
                            .map(found -> new BigDecimal(found.group()))
                            .forEach(edge -> values.addAll(Set.of(
                                    edge.toString(),
                                    edge.subtract(BigDecimal.ONE).toString(),
                                    edge.add(BigDecimal.ONE).toString())));
                }
            }
            default -> {
                values.addAll(Set.of(",", "a,,b", "a,b", "a:5"));
                values.addAll(List.of(row[2].replaceAll("[\\[\\]]", "").split(", ")));
            }
        }
        return values;
    }
}
