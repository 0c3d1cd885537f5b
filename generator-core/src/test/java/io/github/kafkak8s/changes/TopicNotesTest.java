package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.CleanupPolicy;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What generate says before the Job meets a cluster with records. */
class TopicNotesTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("shop");
    private static final Topic ORDERS = Topic.named("orders").partitions(6).replicationFactor(3);

    private static List<String> notes(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).notes();
    }

    @Test
    void changesThatClientsOrTheJobNotice() {
        KafkaCluster before = CLUSTER.topics(ORDERS, Topic.named("old"), Topic.named("left"));

        assertThat(notes(
                        before,
                        CLUSTER.topics(ORDERS.partitions(12), Topic.named("old").deleted())))
                .containsExactly(
                        "topics[old]: the Job deletes this topic and all its records. You cannot undo this.",
                        "topics[orders].partitions: changes from 6 to 12. New records may then go to a different"
                                + " partition than older records with the same key, and be consumed out of order.",
                        "topics[left]: is no longer in the description, but stays in the cluster"
                                + " unchanged. To delete the topic, add it again with deleted().");
    }

    @Test
    void theJobKeepsARetentionThatIsOnlyRemoved() {
        KafkaCluster forever = CLUSTER.topics(ORDERS.config("retention.ms", "-1"));

        assertThat(changes(forever, CLUSTER.topics(ORDERS)).remedies())
                .contains("topics[orders]: without its own retention.ms, the topic could lose records, so the"
                        + " Job will keep -1, and fail. Set the value that you want in this update, because later"
                        + " plans compare only with the default.");
        assertThat(changes(CLUSTER.topics(ORDERS.config("retention.ms", "60000")), CLUSTER.topics(ORDERS))
                        .remedies())
                .noneMatch(remedy -> remedy.contains("will keep"));
    }

    @Test
    void theJobCanFindTheOldOrTheNewDefault() {
        KafkaCluster month = CLUSTER.brokers(b -> b.config(c -> c.logRetention(Duration.ofDays(30))));
        KafkaCluster compact = CLUSTER.brokers(b -> b.config(c -> c.set("log.cleanup.policy", "compact")));
        Topic deleting = ORDERS.cleanupPolicy(CleanupPolicy.DELETE);

        assertThat(changes(CLUSTER.topics(ORDERS.retention(Duration.ofDays(30))), month.topics(ORDERS))
                        .remedies())
                .anyMatch(remedy -> remedy.contains("Remove the topic's value in a later update."))
                .noneMatch(remedy -> remedy.contains("will keep"));
        assertThat(changes(month.topics(ORDERS.retention(Duration.ofDays(14))), CLUSTER.topics(ORDERS))
                        .remedies())
                .anyMatch(remedy -> remedy.contains("lose records as soon as the brokers have their new default"))
                .noneMatch(remedy -> remedy.contains("will keep"));
        assertThat(changes(compact.topics(deleting.config("retention.ms", "-1")), compact.topics(deleting))
                        .remedies())
                .anyMatch(remedy -> remedy.contains("will keep -1"));
    }

    @Test
    void aShorterCompactionLagDeletesHistory() {
        Topic compacted = ORDERS.cleanupPolicy(CleanupPolicy.COMPACT);
        KafkaCluster month = CLUSTER.topics(compacted.config("min.compaction.lag.ms", "2592000000"));

        assertThat(notes(month, CLUSTER.topics(compacted)))
                .containsExactly("topics[orders]: with the new min.compaction.lag.ms, compaction deletes the older"
                        + " records of a key sooner.");
        assertThat(notes(CLUSTER.topics(compacted), month)).isEmpty();
    }

    @Test
    void aLimitMovesFromATopicToTheBrokers() {
        KafkaCluster large = CLUSTER.brokers(b -> b.config(c -> c.set("message.max.bytes", "2000000")));

        assertThat(notes(CLUSTER.topics(ORDERS.config("max.message.bytes", "2000000")), large.topics(ORDERS)))
                .noneMatch(note -> note.contains("lower value"));
    }

    @Test
    void aTopicLosesItsRemoteRecords() {
        KafkaCluster tiered = CLUSTER.brokers(b -> b.config(c -> c.set("remote.log.storage.system.enable", "true")
                .set("remote.log.storage.manager.class.name", "com.example.Remote")
                .set("remote.log.storage.manager.class.path", "/opt/remote/*")));
        KafkaCluster remote = tiered.topics(ORDERS.config("remote.storage.enable", "true"));

        assertThat(changes(remote, tiered.topics(ORDERS)).remedies())
                .anyMatch(remedy -> remedy.contains("the Job will fail. To delete the records in remote"));
        assertThat(notes(remote, tiered.topics(ORDERS.config("remote.log.delete.on.disable", "true"))))
                .containsExactly("topics[orders]: without remote.storage.enable, Kafka deletes the records that are"
                        + " only in remote storage.");
        assertThat(notes(tiered.topics(ORDERS), remote)).isEmpty();
    }

    @Test
    void whatMakesTheJobFailComesBeforeTheUpdate() {
        assertThat(changes(
                                CLUSTER.topics(ORDERS),
                                CLUSTER.topics(ORDERS.partitions(3).replicationFactor(1)))
                        .remedies())
                .contains(
                        "topics[orders].partitions: changes from 6 to 3. Kafka"
                                + " cannot remove partitions, so the Job will fail. Use 6.",
                        "topics[orders].replicationFactor: changes from 3 to 1. Without rebalancing, the Job cannot change the"
                                + " replication factor, and will fail. Add provisioning(p -> p.rebalancing(Size.mebibytes(50))), or use 3.");
    }

    @Test
    void newTopicsAndSettingsNeedNoWords() {
        KafkaCluster before = CLUSTER.topics(ORDERS, Topic.named("old").deleted());

        assertThat(notes(
                        before,
                        CLUSTER.topics(
                                ORDERS.minInsyncReplicas(2), Topic.named("new").partitions(3))))
                .isEmpty();
    }

    /** It would go on, and fail as soon as somebody changes a topic. */
    @Test
    void theComparisonEndsWithTheTopics() {
        KafkaCluster before = CLUSTER.topics(ORDERS);
        String end = "kubectl delete cronjob -n kafka shop-verify";

        assertThat(notes(before.provisioning(p -> p.verification("0 6 * * *")), CLUSTER))
                .anyMatch(note -> note.endsWith(end));
        assertThat(notes(before, CLUSTER)).noneMatch(note -> note.endsWith(end));
    }

    @Test
    void aShareGrowsBeforeReplicasMove() {
        KafkaCluster shared = ChangesFixture.DEDICATED.topics(
                Topic.named("clicks").partitions(6).diskShare(50));
        Brokers brokers = Brokers.of(3).storage(Storage.claim(Size.gibibytes(100)));

        assertThat(notes(shared.brokers(brokers), shared.brokers(brokers.count(6))))
                .contains("topics[clicks]: its size limit rises immediately, but the old brokers have enough space"
                        + " only after replicas have moved to the new brokers. Watch the disk usage until then.");
        assertThat(notes(shared.brokers(brokers), shared.brokers(brokers.storage(Storage.claim(Size.gibibytes(200))))))
                .noneMatch(note -> note.contains("size limit rises"));
    }

    /** Settings of the brokers hold where a topic has none. */
    @Test
    void settingsThatDeleteRecords() {
        KafkaCluster before = CLUSTER.topics(
                ORDERS.retention(Duration.ofDays(365)), Topic.named("keys").cleanupPolicy(CleanupPolicy.COMPACT));

        assertThat(notes(
                        before,
                        CLUSTER.topics(
                                ORDERS.retention(Duration.ofDays(7)),
                                Topic.named("keys").cleanupPolicy(CleanupPolicy.DELETE))))
                .containsExactly(
                        "topics[keys]: with the new cleanup.policy, records past the"
                                + " retention limit are deleted, even the newest record of a key.",
                        "topics[orders]: with the new retention, records older than 7 days are deleted.");
        assertThat(notes(CLUSTER.topics(ORDERS), before)).isEmpty();
    }

    /** With its name, the Job of an earlier description would be there, complete: who undoes a change would wait in vain. */
    @Test
    void aChangeThatIsUndoneRunsTheJobAgain() {
        KafkaCluster before = CLUSTER.topics(ORDERS.retention(Duration.ofDays(7)));
        KafkaCluster after = CLUSTER.topics(ORDERS.retention(Duration.ofDays(1)));

        assertThat(changes(after, before).remedies())
                .singleElement()
                .asString()
                .startsWith("If you applied this same description before, delete its old Job so that it runs again."
                        + " This Job creates topics.")
                .containsPattern("kubectl delete job -n kafka shop-topics-[0-9a-f]{8} --ignore-not-found$");
        assertThat(changes(before, before.brokers(Brokers.of(3).label("team", "a")))
                        .remedies())
                .isEmpty();
    }

    @Test
    void aSecretOfAnotherType() {
        Application billing = Application.named("billing").consumes("orders");
        KafkaCluster secured = CLUSTER.topics(ORDERS)
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("client", 9092), Listener.mutualTls("jobs", 9095));

        assertThat(changes(secured.applications(billing.listener("jobs")), secured.applications(billing))
                        .remedies())
                .contains(
                        "Secret billing-kafka-credentials: its type changes, which"
                                + " Kubernetes rejects. Delete the Secret first.\n"
                                + "    kubectl -n kafka delete certificate,secret billing-kafka-credentials --ignore-not-found");
        assertThat(changes(secured.applications(billing), secured.applications(billing.listener("jobs")))
                        .remedies())
                .anyMatch(remedy ->
                        remedy.endsWith("kubectl -n kafka delete secret billing-kafka-credentials --ignore-not-found"));
    }

    @Test
    void rightsThatRunningClientsLose() {
        Application billing = Application.named("billing").consumes("orders");
        KafkaCluster secured = CLUSTER.topics(ORDERS, Topic.named("orders-v2"))
                .security(s -> s.certificates(Certificates.issuedBy("ca")));

        assertThat(notes(secured.applications(billing), secured.applications(billing.consumes("orders-v2"))))
                .containsExactly("applications[billing]: loses its permissions for orders"
                        + " (consumes). Keep them until no client needs them.");
        Application administrator = Application.named("billing").fullAccess();
        assertThat(notes(secured.applications(billing), secured.applications(administrator)))
                .singleElement()
                .asString()
                .contains("gets full access");
        assertThat(notes(secured.applications(administrator), secured.applications(billing)))
                .singleElement()
                .asString()
                .contains("loses its full access");
    }

    @Test
    void aPasswordOutlivesTheMoveToTokens() {
        Application billing = Application.named("billing").consumes("orders");
        Tokens tokens = Tokens.issuedBy("https://login.example.com")
                .jwks("https://login.example.com/certs")
                .audience("kafka");
        KafkaCluster secured = CLUSTER.topics(ORDERS)
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("client", 9092), Listener.oauth("tokens", 9094, tokens));

        assertThat(notes(secured.applications(billing), secured.applications(billing.listener("tokens"))))
                .anyMatch(remedy -> remedy.startsWith(
                                "applications[billing]: now logs in with tokens, but its password stays valid.")
                        && remedy.contains("--entity-name billing --add-config \"SCRAM-SHA-512=[iterations=4099,"))
                .anyMatch(remedy -> remedy.endsWith(
                        "patch secret billing-kafka-credentials --type merge -p '{\"data\":{\"password\":null}}'"));
    }

    @Test
    void aClientSecretOutlivesTheMoveToPasswords() {
        Application billing = Application.named("billing").consumes("orders");
        Tokens tokens = Tokens.issuedBy("https://login.example.com")
                .jwks("https://login.example.com/certs")
                .tokenEndpoint("https://login.example.com/token")
                .audience("kafka");
        KafkaCluster secured = CLUSTER.topics(ORDERS)
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("client", 9092), Listener.oauth("tokens", 9094, tokens));
        KafkaCluster before = secured.applications(billing.listener("tokens").oauthClient(OAuthClient.inSecret("id")));

        assertThat(notes(before, secured.applications(billing)))
                .anyMatch(remedy -> remedy.endsWith("'{\"data\":{\"java.options\":null,\"sasl.jaas.config\":null}}'"));
        assertThat(notes(before, secured.applications(billing.secret("other"))))
                .noneMatch(remedy -> remedy.contains("patch secret"));
    }

    @Test
    void aNewlyDescribedFactorMayDeleteReplicas() {
        KafkaCluster moving = CLUSTER.provisioning(p -> p.rebalancing(Size.mebibytes(50)));
        String note =
                "topics[orders].replicationFactor: is now %d. If the topic exists with another factor, a Job adds or deletes replicas.";

        assertThat(notes(moving, moving.topics(ORDERS.replicationFactor(1)))).contains(note.formatted(1));
        assertThat(notes(moving.topics(Topic.named("orders").partitions(6)), moving.topics(ORDERS)))
                .contains(note.formatted(3));
        assertThat(notes(moving, moving.topics(ORDERS))).isEmpty();
    }

    @Test
    void anotherSecretHasAnotherPassword() {
        Application billing = Application.named("billing").consumes("orders");
        KafkaCluster secured = CLUSTER.topics(ORDERS).security(s -> s.certificates(Certificates.issuedBy("ca")));
        String locked = "Its running clients cannot log in again until they restart with the Secret ";

        assertThat(notes(secured.applications(billing), secured.applications(billing.secret("shop-billing"))))
                .containsExactly("applications[billing]: now takes its password from the Secret shop-billing. " + locked
                        + "shop-billing.");
        assertThat(notes(secured.applications(billing), secured.applications(billing.passwordSecret("vault"))))
                .containsExactly("applications[billing]: now takes its password from the Secret vault. " + locked
                        + "billing-kafka-credentials.");
    }

    @Test
    void applicationsThatLoseTheirAccess() {
        Application billing = Application.named("billing").consumes("orders");
        KafkaCluster before = CLUSTER.topics(ORDERS);

        assertThat(notes(before.applications(billing), before))
                .containsExactly("applications[billing]: loses its user and its ACLs. Stop the application"
                        + " first. If you are renaming it, keep both names in the description for now.");
        assertThat(notes(CLUSTER.applications(billing.consumes("x").owns("x")), CLUSTER))
                .containsExactly(
                        "applications[billing]: keeps its user and its ACLs, because no Job runs for a description"
                                + " without topics and applications. Keep one topic until the Job has removed the user.");
    }
}
