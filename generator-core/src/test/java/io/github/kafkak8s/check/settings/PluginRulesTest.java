package io.github.kafkak8s.check.settings;

import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about plugin classes on a volume of the brokers, which other pods would load without having that volume. */
class PluginRulesTest {
    private static final String FIX = " They do not have its jar, so they would not start."
            + " Add this to %s: .volume(…).mount(\"plugins\", \"/opt/plugins\").env(\"CLASSPATH\","
            + " \"/opt/plugins/*\").";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter.config.policy.class.name",
                "authorizer.class.name",
                "client.quota.callback.class",
                "config.providers.vault.class",
                "create.topic.policy.class.name",
                "principal.builder.class"
            })
    void controllersNeedTheJar(String key) {
        Brokers brokers = withPlugins(Brokers.of(3)).config(c -> c.set(key, "com.example.Plugin"));
        KafkaCluster cluster = cluster(KRaft.dedicated(3), brokers);

        assertThat(problems(cluster))
                .isEqualTo("brokers.config[" + key + "]: \"com.example.Plugin\" is a plugin that controllers also load."
                        + FIX.formatted("KRaft.dedicated(…)"));
        assertThat(problems(cluster.coordination(withPlugins(KRaft.dedicated(3)))))
                .isEmpty();
        assertThat(problems(cluster.coordination(KRaft.combined()))).isEmpty();
    }

    @Test
    void theyNeedNoneForWhatOnlyBrokersLoad() {
        Brokers brokers = withPlugins(Brokers.of(3))
                .config(c -> c.set("metric.reporters", "com.example.Reporter")
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:ANONYMOUS"));

        assertThat(problems(cluster(KRaft.dedicated(3), brokers))).isEmpty();
    }

    @Test
    void poolsNeedWhatAllBrokersLoad() {
        Brokers brokers = withPlugins(Brokers.of(3)).config(c -> c.set("metric.reporters", "com.example.Reporter"));
        Brokers pool = Brokers.of(1).firstNodeId(100);
        KafkaCluster cluster = cluster(KRaft.combined(), brokers);

        assertThat(problems(cluster.brokerPool("bulk", pool)))
                .isEqualTo("brokers.config[metric.reporters]: \"com.example.Reporter\" is a plugin that the brokers of"
                        + " the pool bulk also load." + FIX.formatted("brokerPools[bulk]"));
        assertThat(problems(cluster.brokerPool("bulk", withPlugins(pool)))).isEmpty();
    }

    /** Only the owner of an image knows which jars it contains. */
    @Test
    void anotherImageMayHaveTheJar() {
        Brokers brokers = withPlugins(Brokers.of(3))
                .image(Image.kafka("registry.example.com/kafka:4.3.1"))
                .config(c -> c.clientQuotaCallback("com.example.Quotas"));
        KafkaCluster cluster = cluster(KRaft.dedicated(3), brokers);

        assertThat(problems(cluster)).isEmpty();
        assertThat(Generator.advice(cluster).toString())
                .contains("com.example.Quotas", "If the image contains the class, ignore this warning.");
    }

    private static KafkaCluster cluster(KRaft coordination, Brokers brokers) {
        return KafkaCluster.named("a").coordination(coordination).brokers(brokers);
    }

    private static <G extends PodGroup<G>> G withPlugins(G group) {
        return group.volume(PodVolume.claim("plugins", "plugins"))
                .mount("plugins", "/opt/plugins")
                .env("CLASSPATH", "/opt/plugins/*");
    }
}
