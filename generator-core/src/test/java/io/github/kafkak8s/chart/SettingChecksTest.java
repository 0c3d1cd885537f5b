package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a description may not say of broker settings together, no release can. */
class SettingChecksTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "log.retention.hours: 72 -> config.log.retention.hours: has no effect, because log.retention.ms takes precedence."
                        + " Remove log.retention.hours, or set log.retention.ms to null.",
                "log.retention.hours: 72, log.retention.ms: null -> ",
                "num.partitions: null, auto.create.topics.enable: null -> ",
                "controller.quorum.auto.join.enable: false -> ",
                "controller.quorum.auto.join.enable: true -> must be one of false",
                "num.partitions: '6.5' -> a whole number from 1 to 2147483647",
                "replica.lag.time.max.ms: 100 -> config.replica.fetch.wait.max.ms: 500 must be at most replica.lag.time.max.ms,"
                        + " which is 100",
                "connections.max.idle.ms: 100 -> config.connection.failed.authentication.delay.ms: 100 must be less than",
                "connections.max.idle.ms: -1 -> ",
                "connections.max.idle.ms: '9223372036854775807' -> ",
                "replica.lag.time.max.ms: '9223372036854775807' -> ",
                "log.cleaner.min.cleanable.ratio: '1.5' -> config.log.cleaner.min.cleanable.ratio: 1.5 must be between 0 and 1",
                "log.cleaner.min.cleanable.ratio: '1' -> ",
                "max.connections.per.ip: 0 -> config.max.connections.per.ip: 0 allows connections only from the hosts in",
                "max.connections.per.ip: 0, max.connections.per.ip.overrides: 'a:1' -> ",
                "log.cleaner.threads: 200 -> config.log.cleaner.threads: leaves less than 1Mi",
                "log.cleaner.dedupe.buffer.size: 2147483647 -> ",
                "log.cleaner.dedupe.buffer.size: 2147483647, log.cleaner.io.buffer.size: 2147483647 -> heap: 4096Mi is too"
                        + " little for a broker to start. The log cleaner alone needs 4095Mi",
                "super.users: 'User:a', authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer ->"
                        + " config.authorizer.class.name: would deny all access",
                "super.users: 'User:ANONYMOUS;a', authorizer.class.name:"
                        + " org.apache.kafka.metadata.authorizer.StandardAuthorizer -> is not a list of principals",
                "remote.log.storage.system.enable: true -> does not work without remote.log.storage.manager.class.name",
                "remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B,"
                        + " log.local.retention.ms: 6048000000 -> config.log.local.retention.ms: exceeds the total retention",
                "remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B, log.retention.ms: null,"
                        + " log.retention.hours: 24, log.local.retention.ms: 86400001 -> log.retention.ms=86400000, so brokers would not start",
                "remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B,"
                        + " rlmm.config.remote.log.metadata.topic.replication.factor: 5 -> 5 exceeds the number of brokers, 3",
                "remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B,"
                        + " log.retention.bytes: '10995116277760', log.local.retention.bytes: 1073741824 -> ",
                "remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B,"
                        + " remote.log.metadata.manager.listener.name: other -> \"OTHER\" is not a listener of the brokers",
                "metric.reporters: '${file:/a:b}' -> refers to the config provider file",
                "metric.reporters: '${file:/a:b}', config.providers: file -> config.providers.file.class",
                "log.retention.ms: 168 -> If you mean hours, set log.retention.hours to 168",
                "cordoned.log.dirs: /data -> must be directories from log.dirs",
                "cordoned.log.dirs: /var/lib/kafka/data/logs -> ",
                "cordoned.log.dirs: '*' -> ",
                "rsm.config.url: 'https://me:mine@example.com' -> config.rsm.config.url: looks like a secret"
            })
    void settings(String settings, String refusal) throws IOException {
        refuses("kraft-production", "config: {" + settings + "}", refusal);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "local.retention.ms: 86400000, retention.ms: 3600000 -> topics[a].config.local.retention.ms:"
                        + " 86400000 exceeds the total retention",
                "local.retention.ms: -1, retention.ms: 3600000 -> topics[a].config.local.retention.ms: -1 exceeds the total retention",
                "local.retention.ms: -2, retention.ms: 3600000 -> ",
                "local.retention.bytes: 2147483648, retention.bytes: 1073741824 -> topics[a].config.local.retention.bytes"
            })
    void disksKeepNoMoreOfATopicThanThereIs(String settings, String refusal) throws IOException {
        refuses(
                "kraft-production",
                "{config: {remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B}, topics:"
                        + " [{name: a, config: {remote.storage.enable: true, " + settings + "}}]}",
                refusal);
    }

    @Test
    void aDiskShareIsTheTotalRetention() throws IOException {
        refuses(
                "kraft-production",
                "{config: {remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B}, topics:"
                        + " [{name: a, partitions: 30, diskShare: 1, config: {remote.storage.enable: true,"
                        + " local.retention.bytes: 5000000000}}]}",
                "topics[a].config.local.retention.bytes: 5000000000 exceeds the total retention");
    }

    @Test
    void controllersHaveNoPluginsOfBrokers() throws IOException {
        String plugins = "{env: {CLASSPATH: /opt/plugins/*}, config: {%s: com.example.Plugin}%s}";

        refuses(
                "kraft-production",
                plugins.formatted("client.quota.callback.class", ""),
                "config.client.quota.callback.class: com.example.Plugin is a plugin that controllers also load.");
        refuses("kraft-production", plugins.formatted("metric.reporters", ""), null);
        refuses(
                "kraft-production",
                plugins.formatted("client.quota.callback.class", ", image: {repository: example.com/kafka}"),
                null);
    }

    @Test
    void coresAreNoThousandths() throws IOException {
        refuses(
                "kraft-production",
                "{resources: {requests: {cpu: 500}}}",
                "resources.requests.cpu: 500 cores are more than");
    }

    @Test
    void theDomainOfServicesIsNotThatOfTheCluster() throws IOException {
        refuses("kraft-production", "{clusterDomain: svc.cluster.local}", "clusterDomain: begins with svc");
    }

    @Test
    @Tag("thorough")
    void peersOfCompanionsNeedNetworkPolicies() throws IOException {
        refuses("companions", "{networkPolicy: {enabled: false}}", "companions.kafbatUi.peers: have no effect");
    }

    @Test
    void tooManyLeavingBrokersAreOneMistake() throws IOException {
        refuses(
                "kraft-production",
                "{leavingBrokers: 1, rebalancing: 50Mi}",
                "1 problem(s)\n  leavingBrokers: only 2 broker(s) would remain, too few for default.replication.factor, offsets");
        refuses(
                "kraft-production",
                "{leavingBrokers: 1, rebalancing: 50Mi}",
                "If you have already removed the brokers, set leavingBrokers to 0");
    }

    @Test
    void noTopicIsDeletedWhereBrokersForbidIt() throws IOException {
        refuses(
                "kraft-production",
                "{config: {delete.topic.enable: false}, topics: [{name: a, deleted: true}]}",
                "topics[a]: cannot be deleted, because config.delete.topic.enable is false");
    }

    /** @param refusal a part of it; null if the chart takes the values */
    private void refuses(String chart, String values, String refusal) throws IOException {
        HelmRun.Outcome outcome = ChartFolder.of(chart, folder).render("shop", "web", values);

        assertThat(outcome.refusal()).contains(refusal == null ? "" : refusal);
        assertThat(outcome.isRefused()).as(outcome.refusal()).isEqualTo(refusal != null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "{name: a.b}, {name: a_b} -> topics[a_b]: collides with the topic a.b. Kafka rejects",
                "{name: a}, {name: a} -> topics[a]: collides with the topic a.",
                "{name: a, replicationFactor: 4} -> topics[a].replicationFactor: 4 exceeds the number of brokers, 3",
                "{name: a, config: {min.insync.replicas: 3}} -> topics[a].config.min.insync.replicas: 3 is not less than",
                "{name: a, config: {min.insync.replicas: 3}, deleted: true} -> topics[a]: is marked as deleted, but also has settings",
                "{name: a, deleted: true} -> ",
                "{name: a, partitions: 1, diskShare: 60}, {name: b, partitions: 1, diskShare: 50} -> add up to 110 percent",
                "{name: a, partitions: 1, diskShare: 6, config: {retention.bytes: 1048576}} -> topics[a].diskShare: cannot be combined",
                "{name: a, partitions: 1, diskShare: 6, config: {cleanup.policy: compact}} -> topics[a].diskShare: cannot be",
                "{name: a, partitions: 1, diskShare: 6, config: {cleanup.policy: ''}} -> topics[a].diskShare: cannot be",
                "{name: a, partitions: 1, diskShare: 6, config: {cleanup.policy: 'compact,delete'}} -> ",
                "{name: a, config: {cleanup.policy: ''}} -> ",
                "{name: a, partitions: 9999} -> ",
                "{name: a, partitions: 9999, config: {retention.ms: 86400000}} -> topics[a].partitions: 9999 partitions plus 1 topic"
                        + " setting(s) are more than Kafka can create in one request. Use at most 9998",
                "{name: a, partitions: 9998, diskShare: 80} -> topics[a].partitions: 9998 partitions plus 2 topic setting(s)",
                "{name: a, diskShare: 6} -> partitions",
                "{name: __consumer_offsets} -> topics[0].name: is",
                "{name: a, partition: 1} -> partition",
                "{name: a, config: {retention.days: 1}} -> retention.days",
                "{name: a, config: {retention.ms: -2}} -> topics[0].config.retention.ms: is -2",
                "{name: a, config: {retention.ms: -1, cleanup.policy: 'compact,delete'}} -> ",
                "{name: a, replicationFactor: 2} -> topics[a].replicationFactor: 2 is not more than the brokers' min.insync.replicas",
                "{name: a, replicationFactor: 2, config: {min.insync.replicas: 1}} -> ",
                "{name: a, config: {min.compaction.lag.ms: 9, max.compaction.lag.ms: 8}} -> topics[a].config.min.compaction.lag.ms:"
                        + " 9 must be at most max.compaction.lag.ms, which is 8",
                "{name: a, config: {max.message.bytes: 200000000}} -> must be at most socket.request.max.bytes, which is 104857600",
                "{name: a, config: {retention.ms: 7}} -> 7 deletes every record after less than a second",
                "{name: a, config: {remote.storage.enable: true}} -> Set config.remote.log.storage.system.enable to true",
                "{name: a, config: {retention.bytes: 5497558138880}} -> more than a disk holds",
                "{name: a, partitions: 900, diskShare: 9, config: {segment.bytes: 1073741824}} -> topics[a].config.segment.bytes: 10"
            })
    @Tag("thorough")
    void topics(String topics, String refusal) throws IOException {
        refuses("kraft-production", "topics: [" + topics + "]", refusal);
    }

    @ParameterizedTest
    @Tag("thorough")
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "{name: input-topic, config: {retention.ms: 1000}} -> topics: an application in this chart needs the topic customers. Add it",
                "{name: a, partitions: 49, config: {retention.ms: 1000}} -> topics[a].partitions: 49 exceeds the limit of this chart, 48",
                "{name: a} -> topics[a].config.retention.ms: is missing, or exceeds the limit of this chart, 2592000000",
                "{name: a, config: {retention.ms: -1}} -> topics[a].config.retention.ms: is missing, or exceeds"
            })
    void topicsOfApplicationsAndLimits(String topics, String refusal) throws IOException {
        refuses("topics-as-code", "topics: [" + topics + "]", refusal);
    }

    @Test
    void allProblemsAreNamedAtOnce() throws IOException {
        assertThat(ChartFolder.of("kraft-production", folder)
                        .render("shop", "web", "{heap: 5Gi, config: {default.replication.factor: 9}}")
                        .refusal())
                .contains("heap: 5Gi is more than half of the memory")
                .contains("config.default.replication.factor: 9 exceeds the number of brokers, 3");
    }

    /** The heap takes half of the memory, and the data of this chart 512Mi. */
    @ParameterizedTest
    @CsvSource({"1025Mi,", "1024Mi, leaves 512Mi outside the heap", "511Mi, leaves 256Mi outside the heap"})
    void dataInMemoryFitsBesideTheHeap(String memory, String refusal) throws IOException {
        refuses("memory", "{resources: {limits: {memory: " + memory + "}}}", refusal);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "image: {tag: 4.2.0} -> ",
                "image: {tag: 3.9.1} -> apache/kafka:3.9.1 cannot read the configuration files of this chart, which is for Kafka 4.3.1",
                "image: {repository: library/zookeeper, tag: 3.9.4} -> image.repository: library/zookeeper contains a different program",
                "env: {MY_OPTS: -Xmx8g} -> env.MY_OPTS: sets the heap of every JVM",
                "resources: {limits: {memory: 4GB}} -> a number with the unit Ki, Mi, Gi",
                "env: {JAVA_TOOL_OPTIONS: -Dx=y} -> ",
                "env: {JAVA_TOOL_OPTIONS: '-javaagent:/a.jar=1'} -> env.JAVA_TOOL_OPTIONS: starts an agent",
                "env: {JAVA_TOOL_OPTIONS: '-XX:+UseZGC'} -> env.JAVA_TOOL_OPTIONS: chooses a garbage collector",
                "env: {A_TOKEN: x} -> moved to a Secret, because it looks like a credential. Add that Secret to envFromSecrets",
                "env: {MY_OPTS: '-javaagent:/a.jar=1'} -> env.MY_OPTS: starts an agent",
                "env: {MY_OPTS: -Djavax.net.ssl.trustStorePassword=x} -> env.MY_OPTS: looks like a secret",
                "commonAnnotations: {argocd.argoproj.io/hook: Sync} -> would treat the object as a hook",
                "service: {annotations: {argocd.argoproj.io/hook: Sync}} -> would treat the object as a hook"
            })
    void others(String values, String refusal) throws IOException {
        refuses("kraft-production", values, refusal);
    }
}
