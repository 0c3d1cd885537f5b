package io.github.kafkak8s.check.provisioning;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.KeyComparison;
import io.github.kafkak8s.check.settings.TieredStorageRules;
import io.github.kafkak8s.check.settings.TopicKeys;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.RetentionTime;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.TieredStorage;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks settings of a topic against each other, and against those of the brokers. */
final class TopicSettingRules {
    private static final String TIERED = "remote.storage.enable";
    private static final String NO_COPIES = "remote.log.copy.disable";
    private static final String LOCAL_BYTES = "local.retention.bytes";
    private static final String RETENTION = "retention.ms";
    private static final String MINIMUM = "min.insync.replicas";

    private final Layout layout;
    private final Problems problems;
    private final Topic topic;
    private final BrokerKeys keys;

    /** The topic's own settings, with those that follow from its diskShare. */
    private final Map<String, String> withShare;

    /** What holds for the topic, by the brokers' keys. */
    private final Map<String, String> settings;

    private TopicSettingRules(Layout layout, Problems problems, Topic topic) {
        this.layout = layout;
        this.problems = problems;
        this.topic = topic;
        this.keys = BrokerKeys.of(layout.cluster().version());
        this.withShare = TopicFiles.config(layout, topic);
        this.settings = new HashMap<>(EffectiveConfig.settings(layout.brokers()));
        topic.config().forEach((key, value) -> settings.put(ofBrokers(key), value));
        // A diskShare sets the topic's size limit.
        Optional.ofNullable(withShare.get(TopicFiles.SHARED))
                .ifPresent(bytes -> settings.put(ofBrokers(TopicFiles.SHARED), bytes));
    }

    static void check(Layout layout, Problems problems, Topic topic) {
        TopicSettingRules rules = new TopicSettingRules(layout, problems, topic);
        rules.comparisons();
        rules.retention();
        rules.policy();
        rules.tieredStorage();
        rules.copies();
        rules.size();
        rules.localSize();
    }

    private static String ofBrokers(String key) {
        return TopicKeys.brokerKey(key).orElse(key);
    }

    private static String path(String key) {
        return ".config[" + key + "]";
    }

    /** Kafka compares these when it creates the topic, or no record passes. */
    private void comparisons() {
        Map<String, String> own = new HashMap<>();
        topic.config().keySet().forEach(key -> own.put(ofBrokers(key), key));
        KeyComparison.check(problems, layout.cluster(), own, settings);
    }

    private void retention() {
        String retention = topic.config().getOrDefault(RETENTION, "");
        problems.addIf(
                retention.matches("[+]?0*[1-9][0-9]{0,2}"),
                path(RETENTION),
                retention + " deletes every record after less than a second, because the unit is milliseconds. Use e.g."
                        + " retention(Duration.ofDays(" + retention + ")).");
    }

    /** What a topic may keep has no effect on records that Kafka never deletes. */
    private void policy() {
        // Clusters run with topics that have compaction from the brokers, so only the topic's own is refused.
        boolean isCompacted = "compact".equals(topic.config().get("cleanup.policy"));
        if (!isCompacted
                && !settings.getOrDefault(RetentionTime.POLICY, "delete").isEmpty()) {
            return;
        }
        String use = isCompacted ? "COMPACT_AND_DELETE" : "CleanupPolicy.DELETE";
        problems.addIf(
                topic.diskShare().isPresent(),
                ".diskShare",
                "has no effect, because "
                        + (isCompacted
                                ? "compaction alone keeps every key forever"
                                : "Kafka keeps all records of a topic without a cleanup policy")
                        + ". Use " + use + ", or remove it.");
        layout.cluster()
                .provisioning()
                .limits()
                .retention()
                .ifPresent(most -> problems.add(
                        ".cleanupPolicy",
                        "keeps " + (isCompacted ? "the newest record of each key" : "all records")
                                + " forever, but this cluster limits retention to " + most.toMillis() + " ms. Use "
                                + use
                                + "."));
    }

    private void tieredStorage() {
        boolean isTiered = "true".equals(topic.config().get(TIERED));
        problems.addIf(
                isTiered && !TieredStorage.isOn(settings),
                path(TIERED),
                "requires the broker setting remote.log.storage.system.enable=true."
                        + " Otherwise, Kafka rejects the topic. Add the broker setting, or remove this topic setting.");
        problems.addIf(
                isTiered && settings.getOrDefault(RetentionTime.POLICY, "").contains("compact"),
                path(TIERED),
                "does not work with compaction, so Kafka would reject the topic."
                        + " Use CleanupPolicy.DELETE, or remove this setting.");
        if (isTiered && TieredStorage.isOn(settings)) {
            onDisks(LOCAL_BYTES, TopicFiles.SHARED, TieredStorageRules.bytes(keys, settings));
            onDisks("local.retention.ms", RETENTION, TieredStorageRules.millis(keys, settings));
        }
    }

    /** What brokers keep on their disks of a topic in remote storage. */
    private void onDisks(String key, String ofAll, Optional<BigDecimal> most) {
        Optional<BigDecimal> kept = keys.number(settings, ofBrokers(key));
        boolean isOwn = topic.config().containsKey(key);
        if ((isOwn || withShare.containsKey(ofAll))
                && kept.isPresent()
                && most.isPresent()
                && TieredStorageRules.isMore(kept.get(), most.get())) {
            problems.add(
                    path(isOwn ? key : ofAll),
                    "the local retention (" + key + "="
                            + kept.get().toPlainString() + ") exceeds the total retention (" + ofAll + "="
                            + most.get().toPlainString() + "), so Kafka would reject the topic. Set the topic's " + key
                            + " to at most " + most.get().toPlainString() + ".");
        }
        problems.at(path(NO_COPIES))
                .adviseIf(
                        isOn(NO_COPIES)
                                && kept.filter(local -> local.signum() >= 0 && !most.equals(kept))
                                        .isPresent(),
                        "requires that " + key + " equals " + ofAll
                                + ", so Kafka can reject the topic's settings. Set the topic's " + key
                                + " to -2. The disks then need room for all new records until " + ofAll
                                + " deletes them.");
    }

    private boolean isOn(String key) {
        return "true".equalsIgnoreCase(topic.config().get(key));
    }

    /** The size limit on the disks, for the topics that {@link #size} skips. Only advice, because clusters run with such topics. */
    private void localSize() {
        Optional<Size> disk = TopicFiles.leastDisk(layout);
        if (!settings.containsKey(TIERED) || disk.isEmpty() || topic.diskShare().isPresent()) {
            return;
        }
        boolean isCopied = isOn(TIERED) && !isOn(NO_COPIES);
        String key = isCopied && limit(LOCAL_BYTES).isPresent() ? LOCAL_BYTES : TopicFiles.SHARED;
        if (isCopied && !key.equals(LOCAL_BYTES) && limit("local.retention.ms").isPresent()) {
            // Segments leave the disks by their age, so the total size is meant for remote storage.
            return;
        }
        BigDecimal segment = limit(TopicFiles.SEGMENT).orElse(BigDecimal.ZERO);
        limit(key)
                .ifPresent(kept -> problems.at(path(key))
                        .adviseIf(
                                kept.add(segment)
                                                .compareTo(BigDecimal.valueOf(
                                                        disk.get().bytes()))
                                        > 0,
                                kept.toPlainString() + " plus one segment of " + segment.toPlainString()
                                        + " bytes exceeds the disk size of " + disk.get()
                                        + ". The disk can fill up, which stops the broker. Set a smaller "
                                        + (isCopied ? LOCAL_BYTES : key) + "."));
    }

    /** The value of a topic setting, or the brokers' default; empty if the value is negative, and so sets no limit of its own. */
    private Optional<BigDecimal> limit(String key) {
        return keys.number(settings, ofBrokers(key)).filter(value -> value.signum() >= 0);
    }

    /** Kafka never waits for more copies than there are: a single one is always enough. */
    private void copies() {
        int copies = TopicFiles.copies(layout, topic);
        String minimum = topic.config()
                .getOrDefault(
                        MINIMUM, ServerProperties.replication(layout.cluster()).get(MINIMUM));
        boolean isTooMany = minimum.matches("[0-9]{1,5}") && Integer.parseInt(minimum) >= Math.max(2, copies);
        if (topic.config().containsKey(MINIMUM)) {
            problems.addIf(
                    isTooMany && copies > 0,
                    path(MINIMUM),
                    minimum + " must be less than the replication factor, which is " + copies
                            + ". Otherwise, producers with acks=all cannot write while one broker is down. Use a smaller value.");
        } else {
            problems.addIf(
                    isTooMany && copies > 1 && topic.replicationFactor().isPresent(),
                    ".replicationFactor",
                    copies + " must be more than the brokers' min.insync.replicas, which is " + minimum
                            + ". Otherwise, producers with acks=all cannot write while one broker is down. Add minInsyncReplicas("
                            + (copies - 1)
                            + "), or raise the replication factor.");
        }
    }

    private void size() {
        String kept = topic.config().getOrDefault(TopicFiles.SHARED, "");
        Optional<BigDecimal> segment = keys.number(settings, "log.segment.bytes");
        TopicFiles.leastDisk(layout)
                .filter(disk -> kept.matches("[0-9]{1,18}") && segment.isPresent() && !settings.containsKey(TIERED))
                .ifPresent(
                        disk -> problems.addIf(
                                new BigDecimal(kept).add(segment.get()).compareTo(BigDecimal.valueOf(disk.bytes())) > 0,
                                path(TopicFiles.SHARED),
                                kept + " plus one segment of " + segment.get().toPlainString()
                                        + " bytes exceeds the disk size of " + disk
                                        + ". The disk would fill up before Kafka deletes any records. Use a smaller value, or use diskShare."));
        problems.addIf(
                topic.diskShare().isPresent() && TopicFiles.isLargerThanShare(layout, topic),
                path(TopicFiles.SEGMENT),
                topic.config().get(TopicFiles.SEGMENT)
                        + " exceeds each partition's share of the disk (diskShare), and Kafka deletes only whole"
                        + " segments. Use a smaller value, or remove this setting.");
    }
}
