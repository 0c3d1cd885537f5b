package io.github.kafkak8s.changes.settings;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.yaml.Part;
import java.util.List;

/** Replication factors of existing topics, which only the Job that moves replicas changes. */
final class FactorChanges {
    private static final String KEY = "replication.factor";
    private static final String OFFSETS = "offsets.topic.replication.factor";

    private FactorChanges() {}

    /**
     * Says what happens to the replicas.
     *
     * @param old the settings of each topic before
     * @param now the same afterwards
     */
    static void check(RunningCluster before, RunningCluster after, Part old, Part now, Findings findings) {
        int standard = before.brokers().map(RunningSet::copies).orElse(1);
        List<String> described =
                now.keys().stream().filter(topic -> factor(now, topic) > 0).toList();
        for (String topic : described) {
            boolean existed =
                    old.keys().contains(topic) && old.at(topic, "deleted").isEmpty();
            int was = factor(old, topic);
            int is = factor(now, topic);
            String path = "topics[" + topic + "].replicationFactor: ";
            if (was > 0 && was != is) {
                change(path + "changes from " + was + " to " + is + ". ", was, is, after, findings);
            } else if (was == 0 && existed && standard != is) {
                change(
                        path + "changes from the default, " + standard + ", to " + is + ". ",
                        standard,
                        is,
                        after,
                        findings);
            } else if (was == 0 && follows(before) && follows(after) && (existed || is < standard)) {
                // The topic may be older than its description, or than the default.
                findings.note(
                        Effect.DATA_MOVE,
                        path + "is now " + is
                                + ". If the topic exists with another factor, a Job adds or deletes replicas.");
            }
        }
        if (follows(after) && !follows(before)) {
            findings.note(
                    Effect.DATA_MOVE,
                    "provisioning.rebalancing: the Job raises the replication factors of Kafka's internal topics to the"
                            + " brokers' settings, if they are lower."
                            + (described.isEmpty()
                                    ? ""
                                    : " It also gives each topic its described replicationFactor, and removes replicas"
                                            + " that you added manually."));
        }
        int next = after.brokers().map(RunningSet::copies).orElse(1);
        List<String> kept = now.keys().stream()
                .filter(topic -> old.keys().contains(topic) && !described.contains(topic))
                .filter(topic -> now.at(topic, "deleted").isEmpty())
                .toList();
        if (next > standard && !kept.isEmpty()) {
            findings.note(
                    Effect.NONE,
                    "topics: these topics keep their replication factor, although the default rises to " + next + ": "
                            + String.join(", ", kept) + ". To copy them, set replicationFactor(" + next + ")"
                            + (after.mover().isPresent() ? "." : " and add " + Replicas.OPTION + "."));
        }
    }

    private static void change(String start, int was, int is, RunningCluster after, Findings findings) {
        if (after.mover().isEmpty()) {
            findings.first(
                    Effect.DYNAMIC,
                    start + "Without rebalancing, the Job cannot change the replication factor, and will fail. Add "
                            + Replicas.OPTION + ", or use " + was + ".");
            return;
        }
        String loss = is == 1
                ? "The topic is then offline whenever a broker restarts, and a lost disk loses its records."
                : "The topic then survives fewer broker failures.";
        findings.note(
                is == 1 ? Effect.ONE_WAY : Effect.DATA_MOVE,
                start
                        + (is > was
                                ? "A Job copies the topic to more brokers, which need the disk space."
                                        + " A higher min.insync.replicas takes effect afterwards."
                                : "A Job deletes replicas. " + loss));
        findings.afterwards(
                Effect.DATA_MOVE,
                "Wait for the Job that changes replication factors.",
                Replicas.await(after).toArray(String[]::new));
    }

    /** Whether a rendering has a Job that changes replication factors. The Job of an older kafka-k8s does not. */
    static boolean follows(RunningCluster cluster) {
        return cluster.objects()
                .ofKind("ConfigMap")
                .anyMatch(files ->
                        files.at("data", RenderedKeys.REBALANCING).properties().containsKey(OFFSETS));
    }

    /** 0 if the topic has none. */
    private static int factor(Part topics, String topic) {
        String factor = topics.at(topic, KEY).text();
        return factor.matches("[0-9]{1,5}") ? Integer.parseInt(factor) : 0;
    }
}
