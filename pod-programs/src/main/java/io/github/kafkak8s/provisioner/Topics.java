package io.github.kafkak8s.provisioner;

import static io.github.kafkak8s.admin.Answers.chunks;
import static io.github.kafkak8s.admin.Answers.get;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.admin.ClusterMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ReassignmentInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Creates topics, adds partitions, and deletes topics. */
final class Topics {
    private static final String PARTITIONS = "partitions";
    private static final String REPLICATION_FACTOR = "replication.factor";
    private static final String DELETED = "deleted";

    /** How long to retry. Brokers with ZooKeeper need minutes for hundreds of topics, and each request times out after one minute. */
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(5);

    private static final long PAUSE_MILLIS = 1_000;

    private final Admin admin;
    private final Report report;
    private final boolean hasMover;
    private final Set<String> growing;
    private final long end;
    private boolean outdated;

    /**
     * @param hasMover whether another Job changes replication factors
     * @param growing collects the topics that wait for more replicas
     */
    Topics(Admin admin, Report report, boolean hasMover, Set<String> growing) {
        this.growing = growing;
        this.admin = admin;
        this.report = report;
        this.hasMover = hasMover;
        end = System.nanoTime() + (report.waits() ? PATIENCE : 0);
    }

    /** The highest replication factor of the topics to create. The brokers' default is three, or the number of brokers if that is lower. */
    static int replicasOfMissing(Admin admin, Collection<Description> topics, int brokers) {
        Set<String> existing = get(admin.listTopics().names());
        int most = 1;
        for (Description topic : topics) {
            if (!existing.contains(topic.name()) && !topic.is(DELETED)) {
                Integer factor = topic.number(REPLICATION_FACTOR);
                most = Math.max(most, factor == null ? Math.min(3, brokers) : factor);
            }
        }
        return most;
    }

    /**
     * Provisions the topics, and plans again if they change meanwhile. Requests of an interrupted run, such as deletions, may still be in
     * progress.
     */
    void provision(List<Description> described) throws InterruptedException {
        provisionOnce(described);
        while (outdated) {
            Thread.sleep(PAUSE_MILLIS);
            provisionOnce(described);
        }
    }

    private void provisionOnce(List<Description> described) {
        outdated = false;
        Set<String> names = metadata().topics();
        Map<String, Description> kept = new TreeMap<>();
        List<Description> missing = new ArrayList<>();
        Map<String, String> deleted = new TreeMap<>();
        for (Description topic : described) {
            boolean exists = names.contains(topic.name());
            if (topic.is(DELETED)) {
                if (exists) {
                    deleted.put(topic.name(), "deleted");
                }
            } else if (exists) {
                kept.put(topic.name(), topic);
            } else {
                missing.add(topic);
            }
        }
        for (Collection<String> chunk : chunks(deleted.keySet(), name -> 1)) {
            report(
                    chunk,
                    deleted,
                    report.isReadOnly() ? null : admin.deleteTopics(chunk).topicNameValues());
        }
        create(missing);
        Map<String, TopicDescription> found = new TreeMap<>();
        for (var answer : admin.describeTopics(kept.keySet()).topicNameValues().entrySet()) {
            if (succeeded(answer.getKey(), answer.getValue())) {
                found.put(answer.getKey(), get(answer.getValue()));
            }
        }
        kept.keySet().retainAll(found.keySet());
        enlarge(kept, found);
        growing.addAll(ReplicationFactors.compare(admin, report, kept, found, hasMover));
        RetentionMarkers markers = new RetentionMarkers(admin, report);
        missing.forEach(topic -> markers.forget(topic.name()));
        deleted.keySet().forEach(markers::forget);
        new TopicConfigs(admin, this, growing, markers).provision(kept);
        markers.store();
    }

    private void create(List<Description> topics) {
        for (List<Description> chunk : chunks(topics, Topics::records)) {
            Map<String, String> lines = new TreeMap<>();
            List<NewTopic> created = new ArrayList<>();
            for (Description topic : chunk) {
                Integer partitions = topic.number(PARTITIONS);
                Integer factor = topic.number(REPLICATION_FACTOR);
                created.add(new NewTopic(
                                topic.name(),
                                Optional.ofNullable(partitions),
                                Optional.ofNullable(factor).map(Integer::shortValue))
                        .configs(TopicConfigs.described(topic)));
                lines.put(
                        topic.name(),
                        "created" + (partitions == null ? "" : " with " + Report.count(partitions, "partition")));
            }
            report(
                    lines.keySet(),
                    lines,
                    report.isReadOnly() ? null : admin.createTopics(created).values());
        }
    }

    /** A topic without a number of partitions fills a request, because the brokers' default can be any number. */
    private static int records(Description topic) {
        Integer partitions = topic.number(PARTITIONS);
        return partitions == null ? Answers.RECORDS : topic.lines().size() + partitions;
    }

    private void enlarge(Map<String, Description> topics, Map<String, TopicDescription> found) {
        Map<String, NewPartitions> more = new TreeMap<>();
        Map<String, String> lines = new TreeMap<>();
        for (Description topic : topics.values()) {
            String name = topic.name();
            int is = found.get(name).partitions().size();
            Integer described = topic.number(PARTITIONS);
            if (described != null && described > is) {
                more.put(name, NewPartitions.increaseTo(described));
                lines.put(name, PARTITIONS + " " + is + " -> " + described);
            } else if (described != null && described < is) {
                report.problem("topic " + name + ": has " + Report.count(is, "partition") + ", but the description has "
                        + described + ". Kafka cannot remove partitions. Set partitions to " + is
                        + ", or copy the records to a new topic");
            }
        }
        for (List<String> chunk : chunks(more.keySet(), name -> more.get(name).totalCount())) {
            Map<String, NewPartitions> request = new TreeMap<>(more);
            request.keySet().retainAll(chunk);
            report(
                    chunk,
                    lines,
                    report.isReadOnly() ? null : admin.createPartitions(request).values());
        }
    }

    /** Reports the changes that succeeded. If {@code answers} is null, reports the changes that would be made. */
    void report(Collection<String> topics, Map<String, String> lines, Map<String, KafkaFuture<Void>> answers) {
        for (String topic : topics) {
            if (answers == null || succeeded(topic, answers.get(topic))) {
                for (String line : lines.get(topic).split("\n", -1)) {
                    report.change("topic " + topic + ": " + line);
                }
            }
        }
    }

    /** The metadata, with the patience that is left. */
    ClusterMetadata metadata() {
        return new ClusterMetadata(admin, Duration.ofNanos(end - System.nanoTime()));
    }

    void problem(String topic, String sentence) {
        report.problem("topic " + topic + ": " + sentence);
    }

    boolean isReadOnly() {
        return report.isReadOnly();
    }

    /**
     * Whether a request for a topic succeeded. If the topic has changed since it was listed, or the request timed out, another round
     * follows.
     */
    boolean succeeded(String topic, KafkaFuture<?> answer) {
        try {
            get(answer);
            return true;
        } catch (TopicExistsException
                | UnknownTopicOrPartitionException
                | TimeoutException
                | ReassignmentInProgressException e) {
            if (System.nanoTime() < end) {
                outdated = true;
                return false;
            }
            return report.succeeded("topic " + topic, answer);
        } catch (KafkaException e) {
            return report.succeeded("topic " + topic, answer);
        }
    }
}
