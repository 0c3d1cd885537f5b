package io.github.kafkak8s.check.settings;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.config;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about keys and values of broker settings, with the exact message that users see. */
class BrokerSettingRulesTest {
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String OF_KRAFT = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String OF_ZOOKEEPER = "kafka.security.authorizer.AclAuthorizer";

    @ParameterizedTest
    @MethodSource({"keys", "replication"})
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> keys() {
        String secret = "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and refer to"
                + " it with a config provider, e.g. \"${file:/etc/secret/broker.properties:key}\".";
        return Stream.of(
                arguments(
                        config(c -> c.set("listeners", "PLAINTEXT://:9092")),
                        "brokers.config[listeners]: is set by the generator, which derives it from the description"
                                + " or sets it for each pod. Remove it."),
                arguments(
                        config(c -> c.set("retention.ms", "259200000")),
                        "brokers.config[retention.ms]: is a topic setting, which brokers ignore."
                                + " Use the broker setting log.retention.ms=259200000."),
                arguments(
                        config(c -> c.set("log.retention.days", "7")),
                        "brokers.config[log.retention.days]: is not a broker setting in Kafka 4.4.0."
                                + " Use log.retention.ms=604800000."),
                arguments(
                        config(c -> c.set("offsets.retention.ms", "600000")),
                        "brokers.config[offsets.retention.ms]: is not a broker setting in Kafka 4.4.0."
                                + " Use offsets.retention.minutes=10."),
                arguments(
                        config(c -> c.set("log.segment.gb", "1")),
                        "brokers.config[log.segment.gb]: is not a broker setting in Kafka 4.4.0."
                                + " Use log.segment.bytes=1073741824."),
                arguments(
                        config(c -> c.set("max.message.bytes", "1")),
                        "brokers.config[max.message.bytes]: is a topic setting, which brokers ignore."
                                + " Use the broker setting message.max.bytes=1."),
                arguments(
                        config(c -> c.set("inter.broker.protocol.version", "3.9")),
                        "brokers.config[inter.broker.protocol.version]: was removed after Kafka 3.9, and the cluster"
                                + " uses Kafka 4.4.0. Remove the setting."),
                arguments(
                        config(c -> c.set("share.coordinator.threads", "1")).version(KafkaVersion.V3_9_1),
                        "brokers.config[share.coordinator.threads]: requires Kafka 4.0 or newer, but the cluster"
                                + " uses Kafka 3.9.1. Remove the setting."),
                arguments(
                        config(c -> c.set("cruise.control.metrics.topic", "m")),
                        "brokers.config[cruise.control.metrics.topic]: is not a broker setting in Kafka 4.4.0."
                                + " If a plugin reads it, use plugin(key, value)."),
                arguments(
                        config(c -> c.plugin("num.io.threads", "8")),
                        "brokers.config.plugin[num.io.threads]: is a Kafka setting, not a plugin setting."
                                + " Use set(key, value), which checks the value."),
                arguments(
                        config(c -> c.set("num.io.threads", "many")),
                        "brokers.config[num.io.threads]: \"many\" is not a whole number."),
                arguments(
                        config(c -> c.set("num.io.threads", "0")),
                        "brokers.config[num.io.threads]: \"0\" is less than 1."),
                arguments(
                        config(c -> c.set("num.io.threads", "3000000000")),
                        "brokers.config[num.io.threads]: \"3000000000\" is out of range for Kafka's type INT."),
                arguments(
                        config(c -> c.set("log.cleaner.min.cleanable.ratio", "1.5")),
                        "brokers.config[log.cleaner.min.cleanable.ratio]: \"1.5\" is more than 1."),
                arguments(
                        config(c -> c.set("auto.create.topics.enable", "no")),
                        "brokers.config[auto.create.topics.enable]: \"no\" is neither true nor false."),
                arguments(
                        config(c -> c.properties("auto.create.topics.enable=False")),
                        "brokers.config[auto.create.topics.enable]: \"False\" must be written in lower case."),
                arguments(
                        config(c -> c.set("compression.type", "zip")),
                        "brokers.config[compression.type]: \"zip\" is not one of uncompressed, zstd, lz4, snappy, gzip,"
                                + " producer."),
                arguments(
                        config(c -> c.set("delegation.token.secret.key", "x")),
                        "brokers.config[delegation.token.secret.key]: " + secret),
                arguments(
                        config(c -> c.set("ssl.client.auth", "required")),
                        "brokers.config[ssl.client.auth]: has no effect, because no listener uses TLS or"
                                + " authentication. Remove it, or add security(…)."),
                arguments(
                        config(c -> c.set("listener.name.client.plain.sasl.jaas.config", "x")),
                        "brokers.config[listener.name.client.plain.sasl.jaas.config]: has no effect, because no"
                                + " listener uses TLS or authentication. Remove it, or add security(…)."),
                arguments(
                        config(c -> c.set("listener.name.external.max.connections", "5")),
                        "brokers.config[listener.name.external.max.connections]: must contain the name of a"
                                + " listener, followed by a setting of Kafka 4.4.0."
                                + " The listeners are replication, client, controller."),
                arguments(
                        config(c -> c.set("zookeeper.connection.timeout.ms", "9000"))
                                .version(KafkaVersion.V3_9_1),
                        "brokers.config[zookeeper.connection.timeout.ms]: has no effect without ZooKeeper. Remove it."),
                arguments(
                        config(c -> c.set("super.users", "User:a").plugin("super.users", "User:b")),
                        "brokers.config.plugin[super.users]: is also set with set(key, value). Remove one of the two."),
                arguments(config(c -> c.set("config.providers", "file")).version(KafkaVersion.V3_9_1), ""),
                arguments(config(c -> c.plugin("my.password", "x")), "brokers.config.plugin[my.password]: " + secret),
                arguments(
                        config(c -> c.plugin("a b", "x")),
                        "brokers.config.plugin[a b]: is not a valid key. Use only letters, digits, \".\", \"-\" and \"_\"."),
                arguments(
                        config(c -> c.set("delegation.token.secret.key", "${file:/etc/broker.properties:key}")),
                        "brokers.config[delegation.token.secret.key]: refers to the config provider file, which is"
                                + " not listed in config.providers. Add set(\"config.providers\", \"file\"), and set the"
                                + " provider's class."),
                arguments(
                        config(c -> c.set("delegation.token.secret.key", "${file:/etc/broker.properties:key}")
                                .set("config.providers", "file")
                                .set(
                                        "config.providers.file.class",
                                        "org.apache.kafka.common.config.provider.FileConfigProvider")),
                        ""),
                arguments(
                        config(c -> c.plugin("routing.key", "a")
                                .plugin("my.tokenizer.class", "b")
                                .set("super.users", "User:admin")),
                        ""),
                arguments(config(c -> c.set("listener.name.client.max.connections", "5")), ""),
                arguments(
                        config(c -> c.set(AUTHORIZER, OF_KRAFT)),
                        "brokers.config[authorizer.class.name]: locks out all clients and even the brokers: without"
                                + " TLS and authentication, they connect as User:ANONYMOUS."
                                + " Set super.users=User:ANONYMOUS (separate further users with \";\"), or set"
                                + " allow.everyone.if.no.acl.found=true."),
                arguments(
                        config(c -> c.set(AUTHORIZER, OF_KRAFT).set("super.users", "User:ANONYMOUS;admin")),
                        "brokers.config[super.users]: \"admin\" is not a valid principal, so Kafka would not start."
                                + " Use e.g. \"User:ANONYMOUS;User:admin\"."),
                arguments(
                        config(c -> c.set("log.retention.ms", "168")),
                        "brokers.config[log.retention.ms]: deletes every record after less than a second."
                                + " Use log.retention.hours=168 if you mean hours."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("log.local.retention.ms", "2592000000")),
                        "brokers.config[remote.log.storage.system.enable]: requires"
                                + " remote.log.storage.manager.class.name, the class that stores remote segments."
                                + " Add that setting.\nbrokers.config[log.local.retention.ms]: the local retention"
                                + " (log.local.retention.ms=2592000000) exceeds the total retention"
                                + " (log.retention.ms=604800000), so the brokers would not start. Change one of the two."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")
                                .set("log.retention.hours", "24")
                                .set("log.local.retention.ms", "86400001")),
                        "brokers.config[log.local.retention.ms]: the local retention"
                                + " (log.local.retention.ms=86400001) exceeds the total retention (log.retention.ms=86400000),"
                                + " so the brokers would not start. Change one of the two."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")
                                .plugin("rlmm.config.remote.log.metadata.topic.replication.factor", "5")),
                        "brokers.config.plugin[rlmm.config.remote.log.metadata.topic.replication.factor]: 5 exceeds"
                                + " the number of brokers, 3, so Kafka cannot create the topic that lists remote segments."
                                + " Use at most 3, or remove it."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")
                                .set("remote.log.metadata.manager.listener.name", "CONTROLLER")),
                        "brokers.config[remote.log.metadata.manager.listener.name]: \"CONTROLLER\" is not a broker"
                                + " listener, so the brokers would not start. Remove this setting, or use one of REPLICATION, CLIENT."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")
                                .set("remote.log.metadata.manager.listener.name", "client")),
                        ""),
                arguments(
                        config(c -> c)
                                .brokerPool(
                                        "bulk",
                                        Brokers.of(1)
                                                .firstNodeId(100)
                                                .config(c -> c.set("remote.log.storage.system.enable", "true")
                                                        .set(
                                                                "remote.log.storage.manager.class.name",
                                                                "com.example.Storage"))),
                        "brokerPools[bulk].config[remote.log.storage.system.enable]: is not set for all brokers, so"
                                + " Kafka cannot find the topic that lists remote segments. Set it in brokers.config."),
                arguments(
                        config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")
                                .set("log.retention.bytes", "10995116277760")
                                .set("log.local.retention.bytes", "5368709120")),
                        ""),
                arguments(config(c -> c.set(AUTHORIZER, OF_KRAFT).set("super.users", "User:a;User:ANONYMOUS")), ""),
                arguments(config(c -> c.set(AUTHORIZER, OF_KRAFT).set("allow.everyone.if.no.acl.found", "true")), ""),
                arguments(
                        config(c -> c.set(AUTHORIZER, OF_ZOOKEEPER)),
                        "brokers.config[authorizer.class.name]: does not work without ZooKeeper. Use " + OF_KRAFT
                                + "."),
                arguments(
                        TestClusters.zooKeeper(ZooKeeper.ensemble(3))
                                .brokers(Brokers.of(3).config(c -> c.set(AUTHORIZER, OF_KRAFT))),
                        "brokers.config[authorizer.class.name]: does not work with ZooKeeper. Use " + OF_ZOOKEEPER
                                + "."),
                arguments(config(c -> c.set(AUTHORIZER, "com.example.Authorizer")), ""));
    }

    static Stream<Arguments> replication() {
        return Stream.of(
                arguments(
                        config(c -> c.defaultReplicationFactor(4)),
                        "brokers.config[default.replication.factor]: 4 exceeds the 3 brokers. Use at most 3."),
                arguments(
                        brokers(b -> b.count(1).config(c -> c.set("offsets.topic.replication.factor", "3"))),
                        "brokers.config[offsets.topic.replication.factor]: 3 needs 3 brokers, but the cluster has"
                                + " only one. Use 1."),
                arguments(
                        config(c -> c.set("default.replication.factor", "-1")),
                        "brokers.config[default.replication.factor]: -1 is less than 1. Use at least 1."),
                arguments(config(c -> c.defaultReplicationFactor(2)), ""),
                arguments(
                        config(c -> c.minInsyncReplicas(3)),
                        "brokers.config[min.insync.replicas]: 3 must be less than default.replication.factor, which"
                                + " is 3. Otherwise, producers with acks=all cannot write while one broker is down. Use at most 2."),
                arguments(
                        brokers(b -> b.count(1).config(c -> c.minInsyncReplicas(2))),
                        "brokers.config[min.insync.replicas]: 2 has no effect, because default.replication.factor is"
                                + " 1 and Kafka uses the smaller number. Use 1."));
    }

    @Test
    void everyDerivedKeyIsAKeyOfEveryLine() {
        assertThat(KafkaVersion.NEWEST)
                .allSatisfy(version -> assertThat(ServerProperties.replication(kraft().version(version))
                                .keySet())
                        .allSatisfy(key ->
                                assertThat(BrokerKeys.of(version).find(key)).isPresent()));
    }
}
