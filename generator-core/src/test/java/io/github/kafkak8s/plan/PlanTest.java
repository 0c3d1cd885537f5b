package io.github.kafkak8s.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What people and pipelines are told before a change is applied. */
class PlanTest {
    private static final KafkaCluster SHOP =
            KafkaCluster.named("shop").namespace("kafka").coordination(KRaft.dedicated(3));

    private static Plan plan(KafkaCluster before, KafkaCluster after) {
        var old = Generator.manifests(before);
        var now = Generator.manifests(after);
        return Plan.of("shop", Delivery.ofManifests("deploy/shop/manifests"), old, now, Changes.between(old, now));
    }

    @Test
    void nothingIsNothing() {
        assertThat(PlanText.of(plan(SHOP, SHOP))).isEqualTo("shop: nothing changes.\n");
        assertThat(plan(SHOP, SHOP).effect()).isEqualTo(Effect.NONE);
    }

    @Test
    void aSettingRestartsTheBrokersFromTheLastOneOn() {
        Plan plan = plan(SHOP, SHOP.brokers(Brokers.of(3).config(c -> c.set("num.replica.fetchers", "16"))));

        assertThat(plan.objects().get(0).restarts()).containsExactly("shop-broker-2", "shop-broker-1", "shop-broker-0");
        assertThat(PlanText.of(plan)).isEqualTo("""
                shop: rolling-restart, 3 pods restart in about 3 minutes, or longer if replicas need time to catch up.

                  ~ brokers.config[num.replica.fetchers]  1 (default) -> 16

                  rolling-restart  shop-broker: its 3 pods restart one after another, because of changes to server.properties (num.replica.fetchers).

                  1. Apply the manifests, or let your GitOps tool apply them.
                       kubectl apply --server-side -k deploy/shop/manifests
                  2. Wait until all pods are updated and their replicas are in sync.
                       kubectl rollout status -n kafka statefulset/shop-broker --timeout=2h
                """);
    }

    @Test
    void eachKindOfChangeHasItsClass() {
        Listener client = Listener.plaintext("client", 9092);
        assertThat(plan(SHOP, SHOP.listeners(client.anyPeer())).effect()).isEqualTo(Effect.DYNAMIC);
        assertThat(plan(SHOP, SHOP.listeners(client.peers(NetworkPeer.namespace("shop"))))
                        .effect())
                .isEqualTo(Effect.REFUSED);
        assertThat(plan(SHOP, SHOP.brokers(Brokers.of(3).serviceName("kafka"))).effect())
                .isEqualTo(Effect.RECREATION);
        assertThat(plan(SHOP, SHOP.brokers(Brokers.of(4))).effect()).isEqualTo(Effect.DATA_MOVE);
        assertThat(plan(SHOP.version(KafkaVersion.V4_2_0), SHOP.version(KafkaVersion.V4_3_1))
                        .effect())
                .isEqualTo(Effect.ONE_WAY);
        assertThat(plan(SHOP, SHOP.name("store")).effect()).isEqualTo(Effect.REFUSED);
    }

    /** A command that does not work by itself, or is taken out of its place, is worse than none. */
    @Test
    void stepsComeInTheirOrderWithTheirCommands() {
        Storage ten = Storage.claim(Size.gibibytes(10));
        KafkaCluster before = SHOP.brokers(Brokers.of(3).storage(ten));

        List<Step> steps = plan(before, before.brokers(before.brokers().count(4).serviceName("kafka")))
                .steps();

        assertThat(steps.get(0).text())
                .startsWith(
                        "Service shop-broker-headless: is still needed, but Helm and GitOps tools that prune would delete it");
        assertThat(steps.get(1).text()).startsWith("StatefulSet shop-broker: Kubernetes does not update serviceName.");
        assertThat(steps.get(1).commands())
                .containsExactly("kubectl delete statefulset shop-broker -n kafka --cascade=orphan");
        assertThat(steps.get(2).commands()).containsExactly("kubectl apply --server-side -k deploy/shop/manifests");
        assertThat(steps.get(3).commands())
                .containsExactly(
                        "kubectl wait -n kafka statefulset/shop-broker --for=jsonpath='{.status.updatedReplicas}'=4"
                                + " --timeout=2h");
        assertThat(steps.get(4).commands())
                .containsExactly("kubectl rollout status -n kafka statefulset/shop-broker --timeout=2h");
        assertThat(steps.get(5).text()).contains("kafka-reassign-partitions.sh");
    }

    /** Pods of older renderings have no hook that waits for the replicas of other pools. */
    @Test
    void olderPoolsRestartOneAfterAnother() {
        var now = Generator.manifests(SHOP.brokerPool("bulk", Brokers.of(4).firstNodeId(100)));
        var old = new TreeMap<>(now);
        old.replaceAll((file, text) -> text.replace("preStop:", "postStart:"));

        List<String> commands = Plan.of(
                        "shop", Delivery.ofManifests("deploy/shop/manifests"), old, now, Changes.between(old, now))
                .steps()
                .stream()
                .flatMap(step -> step.commands().stream())
                .toList();

        String hold = "kubectl patch statefulset shop-broker-bulk -n kafka"
                + " -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":%d}}}}'";
        assertThat(commands)
                .containsSubsequence(
                        hold.formatted(4),
                        "kubectl apply --server-side -k deploy/shop/manifests",
                        "kubectl rollout status -n kafka statefulset/shop-broker --timeout=2h",
                        hold.formatted(0),
                        "kubectl rollout status -n kafka statefulset/shop-broker-bulk --timeout=2h");
    }

    /** Else Kubernetes answers with a conflict, since the size was the StatefulSet's. */
    @Test
    void claimsAreTakenOverOnce() {
        Claim ten = Storage.claim(Size.gibibytes(10));
        KafkaCluster before = SHOP.brokers(Brokers.of(3).storage(ten));
        Claim grown = Storage.claim(Size.gibibytes(20)).grownFrom(Size.gibibytes(10));
        KafkaCluster after = SHOP.brokers(Brokers.of(3).storage(grown));

        assertThat(plan(before, after).steps())
                .flatExtracting(Step::commands)
                .contains("kubectl apply --server-side --force-conflicts -k deploy/shop/manifests");
        var old = Generator.manifests(before);
        var now = Generator.manifests(after);
        Delivery release = Delivery.ofChart("deploy/shop/chart", "shop", "kafka");
        assertThat(Plan.of("shop", release, old, now, Changes.between(old, now)).steps())
                .flatExtracting(Step::commands)
                .anyMatch(command ->
                        command.endsWith(" --take-ownership  # With Helm 4, add --server-side=true --force-conflicts"));
        assertThat(plan(after, after.brokers(after.brokers().config(c -> c.set("num.replica.fetchers", "4"))))
                        .steps())
                .flatExtracting(Step::commands)
                .contains("kubectl apply --server-side -k deploy/shop/manifests");
    }

    @Test
    void whatIsRefusedHasNoSteps() {
        Plan plan = plan(SHOP, SHOP.coordination(KRaft.dedicated(5)));

        assertThat(plan.steps()).isEmpty();
        assertThat(PlanPage.of(List.of(plan)))
                .startsWith(
                        "## What this does to running Kafka clusters\n\n### shop\n\n**refused**. If you accept it, 6 pods restart")
                .contains(
                        "> [!CAUTION]\n> - **refused:** coordination.size (voters:shop-controller:5): changes from 3 to 5.")
                .contains("| rolling-restart | StatefulSet shop-controller: scales from 3 to 5 pods, pods restart |");
    }

    /** Whoever reviews the pull request has not accepted it yet. */
    @Test
    void whatIsAcceptedIsStillOneWay() {
        var old = Generator.manifests(SHOP.brokers(Brokers.of(5)));
        var now = Generator.manifests(SHOP);

        Plan plan = Plan.of(
                "shop",
                Delivery.ofManifests("deploy"),
                old,
                now,
                Changes.between(old, now).accepting(List.of("fewer-brokers:shop-broker:3")));

        assertThat(plan.effect()).isEqualTo(Effect.ONE_WAY);
        assertThat(plan.steps()).isNotEmpty();
        assertThat(PlanText.of(plan))
                .contains("  Accepted: brokers.count (fewer-brokers:shop-broker:3): changes from 5 to 3.");
        assertThat(PlanPage.of(List.of(plan)))
                .contains("> - **one-way:** Accepted: brokers.count (fewer-brokers:shop-broker:3)");
    }

    /** The folder still has the old manifests; and once the new ones are committed, tools apply them. */
    @Test
    void rendersAfterWhatMustBeDoneBefore() {
        var old = Generator.manifests(SHOP);
        var now = Generator.manifests(SHOP.brokers(Brokers.of(3).serviceName("kafka")));
        Delivery delivery = Delivery.ofManifests("deploy").after("mvn kafka-k8s:generate");

        assertThat(Plan.of("shop", delivery, old, now, Changes.between(old, now))
                        .steps())
                .flatExtracting(Step::commands)
                .containsSubsequence(
                        "kubectl delete statefulset shop-broker -n kafka --cascade=orphan",
                        "mvn kafka-k8s:generate",
                        "kubectl apply --server-side -k deploy");
    }

    /** The chart refuses the same, and knows no environment. */
    @Test
    void aReleaseIsUpgradedWithWhatIsAccepted() {
        var old = Generator.manifests(SHOP.brokers(Brokers.of(4)));
        var now = Generator.manifests(SHOP);
        Delivery delivery = Delivery.ofChart("deploy/shop/chart", "shop", "kafka");
        Changes changes =
                Changes.between(old, now).in("production").accepting(List.of("production/fewer-brokers:shop-broker:3"));

        assertThat(Plan.of("shop", delivery, old, now, changes).steps())
                .flatExtracting(Step::commands)
                .contains("helm upgrade shop deploy/shop/chart -n kafka --reset-then-reuse-values"
                        + " --set 'acceptedChanges={fewer-brokers:shop-broker:3}'");
        assertThat(Plan.of("shop", delivery, now, old, Changes.between(now, old))
                        .steps())
                .flatExtracting(Step::commands)
                .contains(
                        "helm upgrade shop deploy/shop/chart -n kafka --reset-then-reuse-values --set 'acceptedChanges={}'");
    }

    /** Else the manifests are refused, or their pods do not start. */
    @Test
    void whatSomebodyElseCreatesIsAStep() {
        KafkaCluster secured = SHOP.security(s -> s.certificates(Certificates.issuedBy("kafka-ca")));
        KafkaCluster watched = secured.companions(KafbatUi.login("ui-login"));
        Plan first = Plan.ofNew("shop", Delivery.ofManifests("deploy"), Generator.manifests(secured));

        assertThat(PlanText.of(first)).contains("""
                  1. The namespace must exist.
                       kubectl create namespace kafka   # unless it exists
                  2. These must exist in the namespace kafka, which must exist first: Issuer kafka-ca.
                  3. These must exist in the Kubernetes cluster: cert-manager.
                  4. Apply the manifests, or let your GitOps tool apply them.
                """);
        assertThat(PlanText.of(plan(secured, watched)))
                .contains(
                        "  1. These must exist in the namespace kafka, which must exist first: Issuer kafka-ca, Secret ui-login.\n");
        assertThat(PlanText.of(plan(watched, secured))).doesNotContain("must exist");
    }

    @Test
    void aPrerequisiteInOlderWordsIsNotNew() {
        KafkaCluster external = KafkaCluster.named("shop")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.external("zookeeper:2181"));
        Map<String, String> older = Map.of("README.md", """
                These must exist:

                - ZooKeeper, which answers at `zookeeper:2181`; a name without dots is a Service of the namespace `kafka`

                kubectl create namespace kafka   # unless it exists
                """);

        assertThat(AddedPrerequisites.added(older, Generator.manifests(external)))
                .isEmpty();
        assertThat(AddedPrerequisites.added(
                        older, Generator.manifests(external.coordination(ZooKeeper.external("other:2181")))))
                .hasSize(1);
    }

    @Test
    void clustersComeAndGo() {
        var manifests = Generator.manifests(SHOP);
        Plan first = Plan.ofNew("shop", Delivery.ofManifests("deploy"), manifests);
        Plan last = Plan.ofRemoved("shop", manifests);

        assertThat(first.effect()).isEqualTo(Effect.DYNAMIC);
        assertThat(PlanText.of(first))
                .startsWith("shop: new cluster, with 13 objects.\n")
                .contains("  No earlier manifests were found, so this plan is for a new cluster. If"
                        + " the cluster already runs, pass its manifests with -Dkafka-k8s.before.\n");
        assertThat(first.steps()).isNotEmpty();
        assertThat(last.effect()).isEqualTo(Effect.ONE_WAY);
        assertThat(PlanText.of(last)).contains("tools that prune delete the whole cluster");
        assertThat(last.steps()).isEmpty();
    }

    /** The objects are compared with one old folder, but refusals come from all old folders. */
    @Test
    void aRefusalIsShownWithoutChangedObjects() {
        var now = Generator.manifests(SHOP);
        Changes changes = Changes.between(Generator.manifests(SHOP.brokers(Brokers.of(5))), now);

        assertThat(PlanText.of(Plan.of("shop", Delivery.ofManifests("deploy"), now, now, changes)))
                .startsWith("shop: refused.\n\n  refused          brokers.count");
    }

    @Test
    void theTopicsThatChangeAreNamed() {
        Topic orders = Topic.named("orders").partitions(3);
        KafkaCluster before = SHOP.topics(orders, Topic.named("old").partitions(1));
        KafkaCluster after =
                SHOP.topics(orders.partitions(6), Topic.named("new").partitions(1));
        Topic[] many = IntStream.range(10, 22)
                .mapToObj(number -> Topic.named("t" + number).partitions(1))
                .toArray(Topic[]::new);

        assertThat(plan(before, after).options())
                .extracting(option -> option.sign() + option.path())
                .containsExactly("+topics[new]", "-topics[old]", "~topics[orders].partitions");
        assertThat(PlanJson.of(List.of(plan(before, after))))
                .contains("a Job applies it; added: new; changed: orders; no longer listed: old");
        assertThat(PlanJson.of(List.of(plan(before, SHOP.topics(many)))))
                .contains("t18, t19 and 2 more; no longer listed");
    }

    @Test
    void aRemovedClusterStopsAndKeepsItsNamespace() {
        Plan plan = Plan.ofRemoved("shop", Generator.manifests(SHOP.namespace(Namespace.created("kafka"))));

        assertThat(PlanText.of(plan))
                .startsWith("shop: one-way, the cluster is removed. A GitOps tool that prunes stops all its pods.\n")
                .contains("Namespace kafka: stays until you delete it, because Argo CD and Flux do not prune it\n")
                .contains("Service shop-bootstrap: stays until you delete it or a GitOps tool prunes it\n");
    }

    /** No object changes, but the path in the GitOps tool leads nowhere. */
    @Test
    void aMovedFolderIsAChange() {
        Plan plan = Plan.ofMoved("prod/shop");

        assertThat(plan.effect()).isEqualTo(Effect.NONE);
        assertThat(PlanPage.of(List.of(plan)))
                .contains("### prod/shop\n\n**moved**, another folder replaces this folder.\n")
                .contains("| none | Change the path in your GitOps tool in the same commit.")
                .doesNotContain("Steps:");
    }

    /** Kafka's own settings are quoted, and may say anything. */
    @Test
    void settingsAreNoMarkdown() {
        KafkaCluster before = SHOP.brokers(Brokers.of(3)
                .config(c -> c.set("remote.log.storage.system.enable", "true")
                        .set("remote.log.storage.manager.class.name", "com.example.Manager")
                        .plugin("rsm.config.key", "<script> @team [x](http://example.com)")));

        // Inside a block of code, Markdown has no effect.
        assertThat(PlanPage.of(List.of(plan(before, SHOP))).replaceAll("(?s)\n```diff\n.*?\n```\n", ""))
                .contains("\\<script> @&#8203;team \\[x](http")
                .doesNotContain(" <script>");
    }

    /** A merge that nobody has finished, and a file that is cut off. */
    @Test
    void damagedFilesHaveAPlan() {
        var now = Generator.manifests(SHOP);
        String budget = "50-poddisruptionbudget-shop-broker.yaml";
        String text = now.get(budget);
        for (String damaged : List.of("<<<<<<< HEAD\n" + text + "=======\n>>>>>>> other\n", "a: b: c\n", "- [\n")) {
            var old = new TreeMap<>(now);
            old.put(budget, damaged);

            assertThat(Plan.of("shop", Delivery.ofManifests("deploy"), old, now, Changes.between(old, now))
                            .effect())
                    .isEqualTo(Effect.NONE);
        }
    }

    @Test
    void programsReadTheSame() {
        Map<?, ?> json = (Map<?, ?>) Yaml.readAll(PlanJson.of(List.of(plan(SHOP, SHOP.version(KafkaVersion.V4_2_0)))))
                .get(0);

        assertThat(((List<?>) json.get("clusters")).get(0))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.map(String.class, Object.class))
                .containsEntry("effect", "refused")
                .containsEntry("minutes", 5);
    }

    @Test
    void objectsOfACreatedNamespaceComeAfterTheManifests() {
        var manifests =
                Generator.manifests(SHOP.namespace(Namespace.created("kafka")).imagePullSecrets("registry"));
        assertThat(PlanText.of(Plan.ofNew("shop", Delivery.ofManifests("deploy"), manifests)))
                .contains("Secret registry. Create these objects after you apply the manifests.");
    }

    @Test
    void aDashboardDoesNotConcernPods() {
        String dashboard =
                "kind: ConfigMap\nmetadata:\n  name: shop-dashboard\n  labels:\n    grafana_dashboard: '1'\ndata:\n  kafka.json: ";
        String file = "20-configmap-shop-dashboard.yaml";
        Plan plan = Plan.of(
                "shop",
                Delivery.ofManifests("deploy"),
                Map.of(file, dashboard + "old\n"),
                Map.of(file, dashboard + "new\n"),
                Changes.none());
        assertThat(PlanText.of(plan))
                .startsWith("shop: no effect on running pods.\n")
                .contains("ConfigMap shop-dashboard: the Grafana dashboard changes\n");
        assertThat(PlanPage.of(List.of(plan))).contains("\n**no effect on running pods**.\n");
    }

    @Test
    void theBrokersOfARemovedPoolStop() {
        assertThat(PlanText.of(plan(SHOP.brokerPool("hot", Brokers.of(2).firstNodeId(100)), SHOP)))
                .contains(
                        "StatefulSet shop-broker-hot: stays until you delete it or a GitOps tool prunes it; its brokers then stop\n");
    }

    @Test
    void onlyTheClaimsOfNewPodsAreNew() {
        Claim grown = Storage.claim(Size.gibibytes(20)).grownFrom(Size.gibibytes(10));
        assertThat(PlanText.of(plan(
                        SHOP.brokers(Brokers.of(3).storage(Storage.claim(Size.gibibytes(10)))),
                        SHOP.brokers(Brokers.of(4).storage(grown)))))
                .contains("data-shop-broker-2: already exists, keeps its data,", "data-shop-broker-3: is new");
    }
}
