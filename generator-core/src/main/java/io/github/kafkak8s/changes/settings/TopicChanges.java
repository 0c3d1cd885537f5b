package io.github.kafkak8s.changes.settings;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.check.settings.TopicKeys;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What the next run of the Job does that clients notice, or refuses to do. */
public final class TopicChanges {
    private static final String REMOTE = "remote.storage.enable";
    private static final String REMOTE_DELETE = "remote.log.delete.on.disable";

    /** The Job does not reset these settings to a default that deletes records. */
    private static final List<String> KEPT = List.of("cleanup.policy", "retention.bytes", "retention.ms");

    private TopicChanges() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        Part old = files(before, "topics");
        Part now = files(after, "topics");
        var common = before.commonBrokers(after);
        Map<String, String> brokers =
                common.map(sets -> sets.getKey().settings()).orElseGet(Collections::emptySortedMap);
        Map<String, String> next =
                common.map(sets -> sets.getValue().settings()).orElseGet(Collections::emptySortedMap);
        for (String topic : now.keys()) {
            String path = "topics[" + topic + "]";
            topic(path, old.at(topic), now.at(topic), findings);
            if (!old.at(topic).isEmpty() && now.at(topic, "deleted").isEmpty()) {
                losses(path, old.at(topic).texts(), now.at(topic).texts(), brokers, next, findings);
                ClientLimits.ofTopic(after, path, old.at(topic), now.at(topic), brokers, next, findings);
            }
        }
        FactorChanges.check(before, after, old, now, findings);
        if (hasMoreBrokers(before, after)) {
            now.keys().forEach(topic -> growth("topics[" + topic + "]", old.at(topic), now.at(topic), findings));
        }
        for (String topic : old.keys()) {
            if (now.at(topic).isEmpty() && old.at(topic, "deleted").isEmpty()) {
                findings.note(
                        Effect.NONE,
                        "topics[" + topic
                                + "]: is no longer in the description, but stays in the cluster"
                                + " unchanged. To delete the topic, add it again with deleted().");
            }
        }
        Part clients = files(before, "applications");
        Part applications = files(after, "applications");
        boolean isLast = after.topicsJob().isEmpty();
        for (String application : clients.keys()) {
            if (applications.at(application).isEmpty()) {
                findings.note(
                        isLast ? Effect.DYNAMIC : Effect.ONE_WAY,
                        Login.path(application) + ": "
                                + (isLast
                                        ? "keeps its user and its ACLs, because no Job runs for a description without"
                                                + " topics and applications. Keep one topic until the Job has removed the user."
                                        : "loses its user and its ACLs. Stop the application first. If"
                                                + " you are renaming it, keep both names in the description for now."));
            } else if (!clients.at(application, "user").isEmpty()) {
                rights(Login.path(application), clients.at(application), applications.at(application), findings);
            }
        }
        secrets(before, after, findings);
        if (!old.equals(now)
                || !clients.equals(applications)
                || !before.finalizedVersion().equals(after.finalizedVersion())) {
            again(before, after, findings);
        }
    }

    /** The settings of each file; none without a ConfigMap. Whoever damaged one finds out by the diff. */
    public static Part files(RunningCluster cluster, String kind) {
        Map<String, Object> files = new TreeMap<>();
        cluster.objects()
                .find("ConfigMap", cluster.namespace(), cluster.name() + "-" + kind)
                .at("data")
                .texts()
                .forEach((name, text) -> files.put(name, new Part(text).properties()));
        return new Part(files);
    }

    private static void topic(String path, Part old, Part now, Findings findings) {
        if (!now.at("deleted").isEmpty()) {
            if (old.at("deleted").isEmpty()) {
                findings.note(
                        Effect.ONE_WAY,
                        path + ": the Job deletes this topic and all its records. You cannot undo this.");
            }
            return;
        }
        changed("partitions", old, now, (was, is) -> {
            String change = path + ".partitions: changes from " + was + " to " + is + ". ";
            if (is > was) {
                findings.note(
                        Effect.ONE_WAY,
                        change + "New records may then go to a different partition than older"
                                + " records with the same key, and be consumed out of order.");
            } else {
                findings.first(
                        Effect.ONE_WAY,
                        change + "Kafka cannot remove partitions, so the Job will fail. Use " + was + ".");
            }
        });
        if (isTrue(old, REMOTE) && !isTrue(now, REMOTE)) {
            String change = path + ": without " + REMOTE + ", ";
            if (isTrue(now, REMOTE_DELETE)) {
                findings.note(Effect.ONE_WAY, change + "Kafka deletes the records that are only in remote storage.");
            } else {
                findings.first(
                        Effect.ONE_WAY,
                        change + "the Job will fail. To delete the records in remote storage, set " + REMOTE_DELETE
                                + "=true.");
            }
        }
    }

    /** The Job runs while the pods restart, so it finds the defaults of either the running brokers or the next ones. */
    private static void losses(
            String path,
            Map<String, String> old,
            Map<String, String> now,
            Map<String, String> brokers,
            Map<String, String> next,
            Findings findings) {
        Map<String, String> applied = new HashMap<>(now);
        for (String key : KEPT) {
            String value = old.get(key);
            if (value == null || now.containsKey(key)) {
                continue;
            }
            String change = path + ": without its own " + key + ", the topic could lose records";
            boolean isKept = keepsMore(key, value, brokers);
            boolean losesLater = keepsMore(key, value, next);
            if (isKept && losesLater) {
                applied.put(key, value);
                findings.first(
                        Effect.ONE_WAY,
                        change + ", so the Job will keep " + (value.isEmpty() ? "the empty value" : value)
                                + ", and fail. Set the value that you want in this update, because later plans"
                                + " compare only with the default.");
            } else if (losesLater) {
                findings.first(
                        Effect.ONE_WAY,
                        change
                                + " as soon as the brokers have their new default. To keep the records, restore the topic's "
                                + key + ".");
            } else if (isKept) {
                applied.put(key, value);
                findings.first(
                        Effect.DYNAMIC,
                        change
                                + " until all brokers have their new default. Remove the topic's value in a later update.");
            }
        }
        LossySettings.effects(effective(brokers, old), effective(brokers, applied))
                .forEach(effect -> findings.note(
                        Effect.ONE_WAY, path + ": " + effect.says().replaceFirst(" log\\.(cleaner\\.)?", " ") + "."));
    }

    private static boolean keepsMore(String key, String value, Map<String, String> brokers) {
        Map<String, String> defaults = new HashMap<>(brokers);
        // The Job compares the limits under every cleanup policy.
        if (key.startsWith("retention.")) {
            defaults.remove("log.cleanup.policy");
        }
        return !LossySettings.effects(effective(defaults, Map.of(key, value)), defaults)
                .isEmpty();
    }

    private static boolean isTrue(Part topic, String key) {
        return topic.at(key).text().equalsIgnoreCase("true");
    }

    /** Calls it with both numbers, if they differ. */
    private static void changed(String key, Part old, Part now, BiConsumer<Long, Long> then) {
        String was = old.at(key).text();
        String is = now.at(key).text();
        if (!was.equals(is) && (was + " " + is).matches("[0-9]{1,18} [0-9]{1,18}")) {
            then.accept(Long.valueOf(was), Long.valueOf(is));
        }
    }

    /** As keys of brokers, which hold where the topic says nothing. */
    private static Map<String, String> effective(Map<String, String> brokers, Map<String, String> topic) {
        Map<String, String> settings = new HashMap<>(brokers);
        topic.forEach((key, value) -> settings.put(TopicKeys.brokerKey(key).orElse(key), value));
        return settings;
    }

    private static boolean hasMoreBrokers(RunningCluster before, RunningCluster after) {
        return before.common(after).entrySet().stream()
                        .anyMatch(set -> set.getKey().isBroker()
                                && set.getValue().pods() > set.getKey().pods())
                || after.missingIn(before).stream().anyMatch(RunningSet::isBroker);
    }

    /** A share of each disk is a limit for each partition, and the old brokers have all partitions at first. */
    private static void growth(String path, Part old, Part now, Findings findings) {
        changed("retention.bytes", old, now, (was, is) -> {
            if (is > was) {
                findings.note(
                        Effect.DATA_MOVE,
                        path
                                + ": its size limit rises immediately, but the old brokers have enough space only"
                                + " after replicas have moved to the new brokers. Watch the disk usage until then.");
            }
        });
    }

    /** What running clients may do no longer. */
    private static void rights(String path, Part old, Part now, Findings findings) {
        if (!old.at("user").equals(now.at("user"))) {
            findings.note(
                    Effect.ONE_WAY,
                    path + ": gets a different user. Its running clients lose their permissions until they restart.");
            return;
        }
        if (!old.at("scram").isEmpty()
                && !now.at("scram").isEmpty()
                && !password(old).equals(password(now))) {
            findings.note(
                    Effect.ONE_WAY,
                    path + ": now takes its password from the Secret "
                            + password(now).text()
                            + ". Its running clients cannot log in again until they restart with the Secret "
                            + now.at("secret").text() + ".");
        }
        if (!old.at("full.access").equals(now.at("full.access"))) {
            findings.note(
                    old.at("full.access").isEmpty() ? Effect.DYNAMIC : Effect.ONE_WAY,
                    path
                            + (old.at("full.access").isEmpty()
                                    ? ": gets full access, so it can delete all records and change all ACLs."
                                    : ": loses its full access, and keeps only the permissions that you describe. Check that its clients need no others."));
            return;
        }
        for (String use : List.of("consumes", "produces", "describes", "owns", "groups", "transactional.ids")) {
            List<String> lost = new ArrayList<>(List.of(old.at(use).text().split(",", -1)));
            lost.removeIf(name -> name.isEmpty()
                    || covers(now.at(use), name)
                    || (Set.of("consumes", "produces").contains(use) && covers(now.at("owns"), name)));
            if (!lost.isEmpty()) {
                findings.note(
                        Effect.ONE_WAY,
                        path + ": loses its permissions for " + String.join(", ", lost) + " (" + use
                                + "). Keep them until no client needs them.");
            }
        }
    }

    /** Whether a list of names and prefixes includes a name, or a longer prefix. */
    private static boolean covers(Part names, String name) {
        return Stream.of(names.text().split(",", -1))
                .anyMatch(own ->
                        own.equals(name) || (own.endsWith("*") && name.startsWith(own.substring(0, own.length() - 1))));
    }

    /** The Secret that an application's password is from. */
    private static Part password(Part application) {
        return application.at(application.at("password.secret").isEmpty() ? "secret" : "password.secret");
    }

    /** cert-manager's have another type, which nobody can change. */
    private static void secrets(RunningCluster before, RunningCluster after, Findings findings) {
        for (String kind : List.of("Secret", "Certificate")) {
            String other = kind.equals("Secret") ? "Certificate" : "Secret";
            after.objects()
                    .ofKind(kind)
                    .map(Part::name)
                    .filter(name -> !before.objects()
                            .find(other, after.namespace(), name)
                            .isEmpty())
                    .forEach(name -> findings.first(
                            Effect.RECREATION,
                            "Secret " + name + ": its type changes, which Kubernetes rejects. Delete the Secret first.",
                            "kubectl -n " + after.namespace() + " delete "
                                    + (other.equals("Secret") ? "secret " : "certificate,secret ")
                                    + name
                                    + " --ignore-not-found"));
        }
    }

    /** Kubernetes runs a Job of one name once, and an earlier description may have had the same topics. */
    private static void again(RunningCluster before, RunningCluster after, Findings findings) {
        after.topicsJob()
                .filter(job ->
                        before.topicsJob().filter(old -> !old.equals(job)).isPresent())
                .ifPresent(job -> findings.runAgain(after.namespace(), job, "creates topics"));
    }
}
