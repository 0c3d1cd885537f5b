package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** Settings of topics, which Kafka keeps as text. */
final class TopicConfigs {
    private static final Set<String> OTHERS = Set.of("partitions", "replication.factor", "deleted");
    /** The suffix of the settings that Kafka's tools set while they move partitions. */
    private static final String THROTTLED = ".replication.throttled.replicas";

    private final Admin admin;
    private final Topics topics;
    private final Set<String> growing;
    private final RetentionMarkers markers;
    private KeptRecords kept;

    /** @param growing topics that keep their minimum of in-sync replicas, because their new replicas are not in sync yet */
    TopicConfigs(Admin admin, Topics topics, Set<String> growing, RetentionMarkers markers) {
        this.admin = admin;
        this.topics = topics;
        this.growing = growing;
        this.markers = markers;
    }

    static Map<String, String> described(Description topic) {
        Map<String, String> settings = new TreeMap<>(topic.lines());
        settings.keySet().removeAll(OTHERS);
        return settings;
    }

    void provision(Map<String, Description> described) {
        Map<String, Collection<AlterConfigOp>> changes = new TreeMap<>();
        Map<String, String> lines = new TreeMap<>();
        for (List<String> chunk : Answers.chunksOfTopics(described.keySet())) {
            List<ConfigResource> request = new ArrayList<>();
            for (String name : chunk) {
                request.add(resource(name));
            }
            for (var answer : admin.describeConfigs(request).values().entrySet()) {
                String name = answer.getKey().name();
                if (topics.succeeded(name, answer.getValue())) {
                    List<String> texts = new ArrayList<>();
                    changes.put(
                            name, changes(name, described(described.get(name)), Answers.get(answer.getValue()), texts));
                    lines.put(name, String.join("\n", texts));
                }
            }
        }
        changes.values().removeIf(Collection::isEmpty);
        for (List<String> chunk :
                Answers.chunks(changes.keySet(), name -> changes.get(name).size())) {
            topics.report(chunk, lines, topics.isReadOnly() ? null : alter(chunk, changes));
        }
    }

    private Map<String, KafkaFuture<Void>> alter(List<String> names, Map<String, Collection<AlterConfigOp>> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        for (String name : names) {
            request.put(resource(name), changes.get(name));
        }
        Map<String, KafkaFuture<Void>> answers = new HashMap<>();
        for (var answer : admin.incrementalAlterConfigs(request).values().entrySet()) {
            answers.put(answer.getKey().name(), answer.getValue());
        }
        return answers;
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private List<AlterConfigOp> changes(String topic, Map<String, String> described, Config found, List<String> lines) {
        List<AlterConfigOp> changes = new ArrayList<>();
        markers.forget(topic);
        for (var setting : described.entrySet()) {
            String key = setting.getKey();
            String value = setting.getValue();
            ConfigEntry entry = found.get(key);
            boolean own = entry != null && isOwn(entry);
            if (!isHeld(topic, key)
                    && (!own || (!isSame(entry.type(), entry.value(), value) && mayReplace(topic, entry, value)))) {
                changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
                lines.add(key + " " + (own ? entry.value() : "default") + " -> " + value);
            }
        }
        for (ConfigEntry entry : found.entries()) {
            String key = entry.name();
            if (isOwn(entry)
                    && !described.containsKey(key)
                    && !key.endsWith(THROTTLED)
                    && !isHeld(topic, key)
                    && isHarmless(topic, entry)) {
                changes.add(new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE));
                lines.add(key + " " + entry.value() + " -> default");
            }
        }
        return changes;
    }

    /** Whether a setting is left to the Job that moves replicas, which sets it later. */
    private boolean isHeld(String topic, String key) {
        return key.equals("min.insync.replicas") && growing.contains(topic);
    }

    /** Whether a setting can return to its default without deleting records. Somebody may have set it before the topic was described. */
    private boolean isHarmless(String topic, ConfigEntry entry) {
        if (!KeptRecords.KEYS.contains(entry.name())) {
            return true;
        }
        kept = kept == null ? new KeptRecords(topics.metadata()) : kept;
        String less = kept.lessThan(entry.name(), entry.value());
        if (less != null) {
            markers.keep(topic, entry.name());
            topics.problem(
                    topic,
                    entry.name() + " is " + entry.value() + ", but is missing from the description. The default, "
                            + less
                            + ", would delete records. Add the setting to the description, or remove it with "
                            + command(topic, "--delete-config " + entry.name()));
        }
        return less == null;
    }

    /** Whether a value can replace a setting without deleting records of which no plan could warn. */
    private boolean mayReplace(String topic, ConfigEntry entry, String value) {
        String key = entry.name();
        if (!markers.wasKept(topic, key) || !KeptRecords.keepsLess(key, value, entry.value())) {
            return true;
        }
        markers.keep(topic, key);
        topics.problem(
                topic,
                key + " is still " + entry.value() + ", because an earlier Job kept it. The described value, " + value
                        + ", would delete records. To keep them, describe " + entry.value() + ". To delete them, run "
                        + command(topic, "--add-config " + AclCommand.quote(key + "=[" + value + "]")));
        return false;
    }

    private static String command(String topic, String change) {
        return AclCommand.TOOL.replace("%s", "configs") + " --alter --entity-type topics --entity-name " + topic + " "
                + change;
    }

    private static boolean isOwn(ConfigEntry entry) {
        return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    /** Whether both texts are the same value for Kafka. */
    static boolean isSame(ConfigEntry.ConfigType type, String one, String other) {
        String first = String.valueOf(one).strip();
        String second = other.strip();
        if (first.equals(second)) {
            return true;
        }
        if (type == ConfigEntry.ConfigType.BOOLEAN) {
            return first.equalsIgnoreCase(second);
        } else if (type == ConfigEntry.ConfigType.LIST) {
            return items(first).equals(items(second));
        }
        return type != ConfigEntry.ConfigType.STRING && isSameNumber(first, second);
    }

    /** Newer versions of Kafka drop repeated items. */
    private static List<String> items(String list) {
        return Stream.of(list.split("\\s*,\\s*", -1)).distinct().toList();
    }

    private static boolean isSameNumber(String one, String other) {
        try {
            return new BigDecimal(one).compareTo(new BigDecimal(other)) == 0;
        } catch (NumberFormatException e) {
            // The value is then sent to Kafka, which reports the error.
            return false;
        }
    }
}
