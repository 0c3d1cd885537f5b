package io.github.kafkak8s.provisioner;

import static io.github.kafkak8s.admin.Answers.get;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.admin.ClusterMetadata;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Waits until each registered broker has applied all changes that Kafka has confirmed so far. Brokers answer from their own copy of the
 * metadata, which lags for minutes while they create many replicas. A broker that is down catches up before it serves clients again.
 */
public final class MetadataBarrier {
    private static final int REQUEST_MILLIS = 15_000;
    private static final long POLL_MILLIS = 100;
    private static final long PAUSE_MILLIS = 1_000;

    /** How often a broker is asked before the brokers are listed again. KRaft writes a record every half second by default. */
    private static final int POLLS = 50;

    private final Map<String, Object> settings;
    private final List<String> topics;
    private final Report report;
    private final Duration timeout;

    /** @param topics on which brokers with ZooKeeper must agree. Other topics may come and go all the time. */
    MetadataBarrier(Map<String, Object> settings, List<String> topics, Report report, Duration timeout) {
        this.settings = settings;
        this.topics = topics;
        this.report = report;
        this.timeout = timeout;
    }

    /** Returns the settings of a client that starts from the current brokers only. A broker that is cut off from the others still answers. */
    public Map<String, Object> await() throws InterruptedException {
        long start = System.nanoTime();
        Progress progress = new Progress();
        String printed = "";
        while (true) {
            Optional<String> obstacle = progress.obstacle();
            if (obstacle.isEmpty()) {
                return clientOf(progress.current);
            }
            if (System.nanoTime() - start >= timeout.toNanos()) {
                throw new ProvisioningException(obstacle.get()
                        + ", so this Job cannot tell whether the cluster is as described."
                        + " Check the logs of the brokers and controllers, then run this Job again");
            }
            if (!obstacle.get().equals(printed)) {
                printed = obstacle.get();
                report.say("waiting for current metadata: " + printed);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** @param brokers none for all described brokers */
    private Map<String, Object> clientOf(Collection<Node> brokers) {
        Map<String, Object> client = new HashMap<>(settings);
        if (!brokers.isEmpty()) {
            client.put(
                    "bootstrap.servers",
                    brokers.stream()
                            .map(broker -> broker.host() + ":" + broker.port())
                            .toList());
        }
        return client;
    }

    private Admin connect(Collection<Node> brokers) {
        Map<String, Object> client = clientOf(brokers);
        client.put("request.timeout.ms", REQUEST_MILLIS);
        client.put("default.api.timeout.ms", REQUEST_MILLIS);
        return Admin.create(client);
    }

    private Set<Node> listedBy(Collection<Node> brokers) {
        try (Admin admin = connect(brokers)) {
            return new HashSet<>(new ClusterMetadata(admin, Duration.ZERO).brokers());
        }
    }

    /** The Admin client cannot address most requests, but keeps sending them to the only broker to which it has a connection. */
    private static void pin(Admin admin, Node broker) {
        get(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, broker.idString())))
                .all());
    }

    /**
     * With ZooKeeper, the broker that has confirmed a change has applied it, so brokers that agree are current. They read settings,
     * passwords and quotas directly from ZooKeeper.
     */
    private Optional<String> disagreement(Set<Node> brokers) {
        Map<Set<Object>, Integer> views = new HashMap<>();
        for (Node broker : brokers) {
            Set<Object> view = new HashSet<>();
            try (Admin admin = connect(List.of(broker))) {
                pin(admin, broker);
                view.addAll(acls(admin));
                Set<String> existing = new ClusterMetadata(admin, Duration.ZERO).topics();
                get(admin.describeTopics(topics.stream()
                                        .filter(existing::contains)
                                        .toList())
                                .allTopicNames())
                        .forEach((name, topic) ->
                                view.add(Map.entry(name, topic.partitions().size())));
            }
            views.put(view, broker.id());
        }
        return views.size() == 1
                ? Optional.empty()
                : Optional.of("the brokers " + new TreeSet<>(views.values()) + " list different topics or ACLs");
    }

    private static Collection<AclBinding> acls(Admin admin) {
        try {
            return Acls.all(admin).orElse(List.of());
        } catch (UnknownServerException e) {
            // An authorizer that keeps its rules elsewhere need not implement this request.
            return List.of();
        }
    }

    /** Makes a quorum with {@code metadata.max.idle.interval.ms=0} write a record. No client has this id, and the quota does not stay. */
    private static void writeRecord(Admin admin) {
        ClientQuotaEntity nobody = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "kafka-k8s:barrier"));
        get(admin.alterClientQuotas(List.of(Quotas.flag(nobody, true))).all());
        get(admin.alterClientQuotas(List.of(Quotas.flag(nobody, false))).all());
    }

    /** The state of one wait. Its target is fixed, so that a broker with a steady lag reaches it. */
    private final class Progress {
        private final Set<Node> current = new HashSet<>();

        /** For each broker, its first offset that included the target. */
        private final Map<Node, Long> reached = new HashMap<>();

        /** The offset of the last committed record when the wait began. Negative while it is unknown. */
        private long target = -1;

        private boolean usesZooKeeper;

        Optional<String> obstacle() throws InterruptedException {
            String asked = "Kafka";
            try {
                Set<Node> brokers = listedBy(List.of());
                current.retainAll(brokers);
                for (Node broker : brokers) {
                    asked = "broker " + broker.id();
                    if (!current.contains(broker) && !catchesUp(broker)) {
                        return Optional.of(asked + " has not applied the latest changes");
                    }
                    current.add(broker);
                }
                asked = "Kafka";
                // The first list may have come from a broker that lagged.
                if (!current.containsAll(listedBy(current))) {
                    return Optional.of("another broker has started");
                }
                return usesZooKeeper ? disagreement(current) : Optional.empty();
            } catch (KafkaException failed) {
                if (failed instanceof AuthenticationException || failed instanceof AuthorizationException) {
                    throw failed;
                }
                return Optional.of(asked + " does not answer (" + Answers.sentence(failed) + ")");
            }
        }

        /**
         * A KRaft broker reports its offset in the metadata log as the epoch of its features. It takes that offset before it applies the
         * records, and applies ACLs last. So only a later offset proves that it has finished.
         */
        private boolean catchesUp(Node broker) throws InterruptedException {
            try (Admin admin = connect(List.of(broker))) {
                pin(admin, broker);
                long committed = lastCommitted(admin);
                if (target < 0) {
                    target = committed;
                }
                for (int poll = 0; poll < POLLS && target >= 0; poll++) {
                    long offset = get(admin.describeFeatures().featureMetadata())
                            .finalizedFeaturesEpoch()
                            .orElse(-1L);
                    if (offset >= target && offset > reached.computeIfAbsent(broker, any -> offset)) {
                        return true;
                    }
                    Thread.sleep(POLL_MILLIS);
                }
                if (lastCommitted(admin) == committed) {
                    writeRecord(admin);
                }
                return false;
            } catch (UnsupportedVersionException noQuorum) {
                usesZooKeeper = true;
                return true;
            }
        }

        /** A broker forwards this request to the active controller. */
        private long lastCommitted(Admin admin) {
            return get(admin.describeMetadataQuorum().quorumInfo()).highWatermark() - 1;
        }
    }
}
