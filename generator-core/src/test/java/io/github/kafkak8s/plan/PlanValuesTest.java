package io.github.kafkak8s.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.RunningVersions;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan shows the old and the new value of each option, with what hurts first. */
class PlanValuesTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop")
            .version(KafkaVersion.V4_3_1)
            .brokers(b -> b.memory(Size.gibibytes(8)).config(c -> c.logRetention(Duration.ofDays(30))))
            .security(s -> s.certificates(Certificates.issuedBy("ca")))
            .topics(
                    Topic.named("orders").partitions(3).retention(Duration.ofDays(90)),
                    Topic.named("customers").partitions(3))
            .applications(
                    Application.named("billing").consumes("orders", "customers"),
                    Application.named("checkout").produces("orders"));
    private static final KafkaCluster RESIZED = SHOP.brokers(Brokers.of(3).memory(Size.gibibytes(12)));

    @Test
    void threeEverydayEdits() {
        KafkaCluster edited = SHOP.brokers(b -> b.config(c -> c.numIoThreads(16)))
                .addTopics(Topic.named("invoices").partitions(6))
                .application("billing", a -> a.consumes("orders"));

        assertThat(PlanText.of(Planned.between(SHOP, edited)).replaceAll("topics-[0-9a-f]{8}", "topics-DIGEST"))
                .isEqualTo("""
                shop: one-way, 3 pods restart in about 3 minutes, or longer if replicas need time to catch up.

                  one-way          applications[billing]: loses its permissions for customers (consumes). Keep them until no client needs them.

                  ~ applications[billing].consumes  customers, orders -> orders
                  ~ brokers.config[num.io.threads]  8 (default) -> 16
                  + topics[invoices]                partitions: 6; replicationFactor: 3

                  rolling-restart  shop-broker: its 3 pods restart one after another, because of changes to server.properties (num.io.threads).

                  1. Apply the manifests, or let your GitOps tool apply them.
                       kubectl apply --server-side -k deploy/shop/manifests
                  2. Wait until all pods are updated and their replicas are in sync.
                       kubectl rollout status -n kafka statefulset/shop-broker --timeout=2h
                  3. Wait until the Job has completed. If a Job is older than this change, delete the Job and apply again.
                       kubectl wait -n kafka job/shop-topics-DIGEST --for=jsonpath='{.status.conditions[0].type}' --timeout=24h
                       kubectl wait -n kafka job/shop-topics-DIGEST --for=condition=complete --timeout=1m \
                || { kubectl logs -n kafka job/shop-topics-DIGEST --tail=20; false; }
                """);
    }

    @Test
    void aRetentionThatFallsBackShowsBothTimes() {
        KafkaCluster after = RESIZED.topic("orders", t -> Topic.named("orders").partitions(3));

        assertThat(Planned.between(SHOP, after).options())
                .containsExactly(
                        new OptionChange("brokers.memory", "8Gi", "12Gi"),
                        new OptionChange("log.retention", "30d", "7d"),
                        new OptionChange("topics[orders].config[retention.ms]", "90d", "7d (default)"));
    }

    @Test
    void textMarkdownAndJsonHaveTheSameValues() {
        Plan plan = Planned.between(SHOP, RESIZED);

        assertThat(PlanText.of(plan)).contains("  ~ brokers.memory  8Gi -> 12Gi\n  ~ log.retention   30d -> 7d\n");
        assertThat(PlanPage.of(List.of(plan)))
                .contains("```diff\n! brokers.memory  8Gi -> 12Gi\n! log.retention  30d -> 7d\n```");
        Part cluster = new Part(Yaml.readAll(PlanJson.of(List.of(plan))).get(0))
                .at("clusters")
                .items()
                .get(0);
        assertThat(cluster.at("options").items().get(0).value())
                .isEqualTo(Map.of("path", "brokers.memory", "before", "8Gi", "after", "12Gi"));
        assertThat(cluster.keys())
                .containsExactlyInAnyOrder(
                        "cluster", "effect", "minutes", "refusals", "accepted", "objects", "notes", "steps", "options");
    }

    /** A Helm release has no list of options, and neither has a folder of an older version. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\\u12", "version = 4.3.1\nname = shop\n"})
    void withoutAListTheObjectsTell(String damaged) {
        SortedMap<String, String> old = Planned.files(SHOP);
        old.put(Options.FILE, damaged);

        assertThat(Planned.between(old, Planned.files(RESIZED.application("billing", a -> a.consumes("orders"))))
                        .options())
                .containsExactly(
                        new OptionChange("applications[billing].consumes", "customers, orders", "orders"),
                        new OptionChange("brokers.memory", "8Gi", "12Gi"),
                        new OptionChange("log.retention", "30d", "7d"));
    }

    @Test
    void withoutAListANewTopicHidesNoQuota() {
        KafkaCluster after = SHOP.addTopics(Topic.named("new").partitions(1))
                .application("billing", a -> a.quota(q -> q.produceRate(Size.of("1Ki"))));

        assertThat(PlanText.of(Planned.between(Generator.manifests(SHOP), Planned.files(after))))
                .contains("applications[billing].quota.producer_byte_rate  unset -> 1024");
    }

    @Test
    void aRestartHidesNoOtherConfigMap() {
        String configMap = "kind: ConfigMap\nmetadata: {name: own, namespace: kafka}\ndata: {a: %s}\n";
        Map<String, String> old = Planned.files(SHOP);
        Map<String, String> now = Planned.files(RESIZED);
        old.put("20-configmap-own.yaml", configMap.formatted("old"));
        now.put("20-configmap-own.yaml", configMap.formatted("new"));

        assertThat(PlanText.of(Planned.between(old, now)))
                .contains("ConfigMap own: ")
                .doesNotContain("shop-broker-config");
    }

    @Test
    void keptVersionsAreNoChange() {
        assertThat(Samples.all()).allSatisfy((name, cluster) -> {
            SortedMap<String, String> first = Planned.files(cluster);
            assertThat(RunningVersions.of(first).keptBy(cluster)).as(name).isEqualTo(cluster);
        });
    }

    @Test
    void peersAreInWords() {
        assertThat(Planned.between(SHOP, SHOP.listener("client", l -> l.peers(NetworkPeer.anyNamespace())))
                        .options())
                .containsExactly(new OptionChange(
                        "listeners[client].peers", "pods in the cluster's namespace", "pods in all namespaces"));
    }

    static Stream<Named<KafkaCluster>> whatCutsOffAnApplicationIsOneWay() {
        return Stream.of(
                named("removed", SHOP.applications(Application.named("checkout").produces("orders"))),
                named("fewer topics", SHOP.application("billing", a -> a.consumes("orders"))),
                named("another group", SHOP.application("billing", a -> a.groups("other"))),
                named("another password", SHOP.application("billing", a -> a.passwordSecret("own"))),
                named(
                        "another namespace",
                        SHOP.listener("client", Listener::anyPeer).application("billing", a -> a.namespace("other"))));
    }

    @ParameterizedTest
    @MethodSource
    void whatCutsOffAnApplicationIsOneWay(KafkaCluster after) {
        Plan plan = Planned.between(SHOP, after);

        assertThat(plan.effect()).isEqualTo(Effect.ONE_WAY);
        assertThat(PlanText.of(plan).lines().skip(2).findFirst().orElseThrow())
                .startsWith("  one-way          applications[billing]");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',     max.connections.per.ip, 1,       1000000000
            '',     message.max.bytes,      1024,    1048589
            '',     ssl.enabled.protocols,  TLSv1.3, 'TLSv1.2,TLSv1.3'
            orders, max.message.bytes,      1024,    1048000
            orders, delete.retention.ms,    1,       90000000
            orders, min.insync.replicas,    1,       2
            """)
    void aLowerLimitIsOneWay(String topic, String key, String low, String high) {
        Function<String, KafkaCluster> with = value -> topic.isEmpty()
                ? SHOP.brokers(b -> b.config(c -> c.set(key, value)))
                : SHOP.topic(topic, t -> t.config(key, value));

        assertThat(Planned.between(SHOP, with.apply(low)).effect()).isEqualTo(Effect.ONE_WAY);
        assertThat(Planned.between(with.apply(low), with.apply(high)).effect()).isLessThan(Effect.ONE_WAY);
    }

    @Test
    void anAnnotationOnAllObjectsIsOneRow() {
        assertThat(PlanText.of(Planned.between(SHOP, SHOP.annotation("a", "\u202Eb"))))
                .containsOnlyOnce("labels or annotations change")
                .contains("+ annotations[a]  ?b");
    }

    @Test
    void widerPermissionsCutNobodyOff() {
        assertThat(Planned.between(SHOP, SHOP.application("billing", a -> a.consumes("ord*", "customers")))
                        .effect())
                .isEqualTo(Effect.DYNAMIC);
    }

    @Test
    void anAcceptedCutIsOneWay() {
        Map<String, String> old = Planned.files(SHOP);
        Map<String, String> now = Planned.files(SHOP.listener("client", l -> l.peers(NetworkPeer.cidr("10.0.0.0/8")))
                .applications());
        Changes changes = Changes.between(old, now);
        Changes accepted = new Changes(List.of(), changes.refusals(), List.of());

        assertThat(accepted.accepted()).extracting(Refusal::harm).containsOnly(Harm.CLIENTS);
        assertThat(Plan.of("shop", Delivery.ofManifests("deploy"), old, now, accepted)
                        .effect())
                .isEqualTo(Effect.ONE_WAY);
    }

    @Test
    void severalClustersEndWithOneSummary() {
        List<Plan> plans = List.of(Planned.between(SHOP, SHOP), Planned.between(SHOP, RESIZED));

        assertThat(PlanText.overview(plans, Colours.NONE)).isEqualTo("""
                Summary
                  one-way          shop: 2 options, 2 objects, 3 pod restarts
                  none             shop: nothing changes
                """);
        assertThat(PlanPage.of(plans)).endsWith("| none | shop | nothing changes |\n");
    }

    @Test
    void coloursChangeNoWord() {
        Plan plan = Planned.between(SHOP, RESIZED);
        String painted = PlanText.of(plan, (tone, text) -> "«" + tone + ":" + text + "»");

        assertThat(painted).contains("«HARM:one-way", "«CHANGE:~ brokers.memory");
        assertThat(painted.replaceAll("«[A-Z]+:|»", "")).isEqualTo(PlanText.of(plan));
    }

    @Test
    void aLargeEntryHasSeveralLines() {
        Plan plan = Planned.between(SHOP, SHOP.brokerPool("bulk", Brokers.of(2).firstNodeId(100)));

        assertThat(PlanText.of(plan)
                        .lines()
                        .dropWhile(line -> !line.startsWith("  + "))
                        .takeWhile(line -> !line.isEmpty()))
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.length() < 140);
    }

    @Test
    void aLongTextShowsOnlyItsChangedLines() {
        assertThat(new OptionChange("a", "same\nold\nend\n", "same\nnew\n\u001b[2J\nend\n").values())
                .isEqualTo("old -> new\\n?[2J");
    }

    @Test
    void anyTextSurvivesTheFile() {
        Random random = new Random(20_261_227);
        String alphabet = "ab =:#!\\\n\r\t[]ü€\f";
        Supplier<String> text = () -> random.ints(random.nextInt(6), 0, alphabet.length())
                .mapToObj(index -> alphabet.substring(index, index + 1))
                .collect(Collectors.joining());

        for (int i = 0; i < 2000; i++) {
            Map<String, String> options = Map.of("a[" + text.get() + "]", text.get());
            assertThat(Options.read(Options.file(options))).isEqualTo(options);
        }
    }
}
