package io.github.kafkak8s.check.provisioning;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.TopicKeys;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.provisioning.TopicLimits;
import io.github.kafkak8s.records.Spelling;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks topics against Kafka's rules and the limits of the description. */
public final class TopicRules {
    /** What both Kafka and the key of a ConfigMap take. */
    public static final String NAME =
            "[A-Za-z0-9_-]([A-Za-z0-9._-]{0,247}[A-Za-z0-9._-])?|[.][A-Za-z0-9_-][A-Za-z0-9._-]{0,247}";

    private static final Pattern VALID = Pattern.compile(NAME);
    /** KRaft creates 10,000 records at once: one for the topic, and one for each of its partitions and settings. */
    public static final int MOST_PARTITIONS = 9_999;

    /** In percent: a disk also holds other topics. */
    public static final int MOST_SHARE = 90;

    /** With what follows in the names of a Job and a CronJob, which have at most 63 and 52 characters. */
    public static final int LONGEST_CLUSTER = 45;

    public static final int MOST_TEXT = 900_000;

    private TopicRules() {}

    public static void check(Layout layout, Problems problems) {
        Map<String, String> names = new HashMap<>();
        int shares = 0;
        for (Topic topic : layout.cluster().provisioning().topics()) {
            Problems here = problems.at("topics[" + topic.name() + "]");
            name(here, topic.name());
            // Kafka's metrics have "_" for ".", so it refuses the second.
            String other = names.putIfAbsent(topic.name().replace('.', '_'), topic.name());
            here.addIf(topic.name().equals(other), "is listed twice. Remove one.");
            here.addIf(
                    other != null && !topic.name().equals(other),
                    "differs from \"" + other
                            + "\" only in \".\" and \"_\", so Kafka would reject it. Use a different name.");
            here.addIf(
                    topic.isDeleted() && !topic.equals(Topic.named(topic.name()).deleted()),
                    "is marked as deleted, but also has settings. To keep the topic, remove deleted()."
                            + " To delete it, remove the settings.");
            here.addIf(
                    topic.isDeleted()
                            && "false"
                                    .equals(EffectiveConfig.settings(layout.brokers())
                                            .get("delete.topic.enable")),
                    "cannot be deleted, because the brokers have topicDeletion(false)."
                            + " Remove either deleted() or topicDeletion(false).");
            if (!topic.isDeleted()) {
                size(layout, here, topic);
                share(layout, here, topic);
                topic.config().forEach((key, value) -> setting(layout, here, key, value));
                TopicSettingRules.check(layout, here, topic);
                limits(layout, here, topic);
                shares += topic.diskShare().orElse(0);
            }
        }
        problems.addIf(
                shares > 100,
                "topics",
                "their diskShare values add up to " + shares
                        + " % of each disk. Stay within 100 %, and leave room for other topics.");
        int excess = layout.cluster().name().length() - LONGEST_CLUSTER;
        problems.addIf(
                layout.hasJobs() && excess > 0,
                "name",
                "is too long. With "
                        + (layout.generatesCertificates() ? "generated certificates" : "topics or applications")
                        + ", it becomes part of Job names and may have at most " + LONGEST_CLUSTER
                        + " characters. Shorten it by " + excess + ".");
        int size =
                TopicFiles.of(layout).values().stream().mapToInt(String::length).sum();
        problems.addIf(
                size > MOST_TEXT,
                "topics",
                "have " + size
                        + " characters of settings, but a ConfigMap holds at most 1 MiB. Set defaults on the brokers instead.");
    }

    private static void name(Problems problems, String name) {
        problems.addIf(
                !VALID.matcher(name).matches(),
                "is not a valid topic name. Use 1 to 249 letters, digits, \".\", \"_\" and \"-\", e.g. \"orders\"."
                        + " The name must not be \".\" or start with \"..\".");
        problems.addIf(
                name.startsWith("__"),
                "begins with \"__\", which is reserved for Kafka's internal topics. Use a different name.");
    }

    private static void size(Layout layout, Problems problems, Topic topic) {
        int partitions = topic.partitions().orElse(1);
        int most = MOST_PARTITIONS - TopicFiles.config(layout, topic).size();
        problems.addIf(
                partitions < 1 || partitions > most,
                ".partitions",
                partitions + " must be from 1 to " + most
                        + ", the most partitions that Kafka can create at once. Use e.g. 12.");
        int copies = topic.replicationFactor().orElse(1);
        problems.addIf(copies < 1, ".replicationFactor", copies + " is less than 1. Use at least 1.");
        problems.addIf(
                copies > Math.max(1, layout.stayingCount()),
                ".replicationFactor",
                copies + " exceeds the number of brokers, " + layout.stayingCount() + ". Use at most "
                        + layout.stayingCount() + ", or leave it out: the default follows the number of brokers.");
    }

    private static void share(Layout layout, Problems problems, Topic topic) {
        if (topic.diskShare().isEmpty()) {
            return;
        }
        int share = topic.diskShare().get();
        Problems here = problems.at(".diskShare");
        here.addIf(
                share < 1 || share > MOST_SHARE, share + " must be from 1 to " + MOST_SHARE + " percent. Use e.g. 20.");
        here.addIf(
                topic.partitions().isEmpty(),
                "is divided among the partitions, but their number is not set. Add partitions(…).");
        here.addIf(
                topic.config().containsKey(TopicFiles.SHARED),
                "conflicts with retentionPerPartition, because both set " + TopicFiles.SHARED
                        + ". Remove one of the two.");
        here.addIf(
                TopicFiles.leastDisk(layout).isEmpty(),
                "cannot be calculated, because the size of the disks is unknown. Use retentionPerPartition.");
        here.adviseIf(
                "true".equalsIgnoreCase(topic.config().get("remote.storage.enable")),
                "also deletes records from remote storage when the topic exceeds its share."
                        + " To limit only local disk usage, set local.retention.bytes instead.");
    }

    private static void setting(Layout layout, Problems problems, String key, String value) {
        KafkaVersion version = layout.cluster().version();
        Problems here = problems.at(".config[" + key + "]");
        Optional<BrokerKey> known = TopicKeys.find(key, version);
        if (known.isEmpty()) {
            here.add(
                    TopicKeys.isOfTools(key)
                            ? "is managed by the tools that move replicas. Remove it."
                            : "is not a topic setting in Kafka " + version + "."
                                    + option(key)
                                            .or(() -> TopicKeys.inOwnUnit(key, value, version))
                                            .map(setting -> " Use " + setting + ".")
                                            .or(() -> TopicKeys.nearest(key, version)
                                                    .map(nearest -> " Did you mean " + nearest + "?"))
                                            .orElse(" Remove it."));
        } else {
            known.get().complaint(value).ifPresent(complaint -> here.add("\"" + value + "\" " + complaint + "."));
        }
    }

    /** The option of a topic for what people take for a setting. */
    private static Optional<String> option(String key) {
        if (key.matches("(num[.])?partitions")) {
            return Optional.of("partitions(…)");
        }
        return key.matches("(?i)(default[.])?replication[._-]?factor|replicas")
                ? Optional.of("replicationFactor(…)")
                : Optional.empty();
    }

    private static void limits(Layout layout, Problems problems, Topic topic) {
        TopicLimits limits = layout.cluster().provisioning().limits();
        exceeds(problems.at(".partitions"), TopicFiles.partitions(layout, topic), limits.partitions());
        exceeds(problems.at(".replicationFactor"), TopicFiles.copies(layout, topic), limits.replicationFactor());
        if (limits.retention().isEmpty()) {
            return;
        }
        long most = limits.retention().get().toMillis();
        String retention = topic.config().getOrDefault("retention.ms", "");
        problems.addIf(
                retention.isEmpty(),
                "has no retention, but this cluster limits retention to " + most + " ms. Add retention(…).");
        problems.addIf(
                retention.matches("[+-]?[0-9]+")
                        && (new BigDecimal(retention).signum() < 0
                                || new BigDecimal(retention).compareTo(BigDecimal.valueOf(most)) > 0),
                ".config[retention.ms]",
                retention + (retention.startsWith("-") ? " (forever)" : " ms") + " exceeds this cluster's limit of "
                        + most + " ms (" + Spelling.duration(limits.retention().get()) + "). Use a shorter retention.");
    }

    private static void exceeds(Problems problems, int number, Optional<Integer> limit) {
        limit.filter(most -> number > most)
                .ifPresent(most ->
                        problems.add(number + " exceeds this cluster's limit of " + most + ". Use a smaller value."));
    }
}
