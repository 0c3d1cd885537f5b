package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.STATED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An import opens no port that an old NetworkPolicy restricts, and names each policy that loses its effect. */
class OldPoliciesTest {
    private static final String KAFKA = "podSelector: {matchLabels: {app: events}}";
    private static final String CART = "{podSelector: {matchLabels: {app: cart}}}";
    private static final String CART_IN_JAVA = "NetworkPeer.ownNamespace().podLabel(\"app\", \"cart\")";
    private static final String DNS = "egress: [{ports: [{port: 53, protocol: UDP}]}]";
    private static final String DENY_EGRESS = policy("deny", "podSelector: {}, policyTypes: [Egress]");

    static String policy(String name, String spec) {
        return "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: " + name
                + ", namespace: shop}, spec: {" + spec + "}}\n";
    }

    private static Attempt admitting(String peers) {
        return STATED.plus(policy("clients", KAFKA + ", ingress: [{ports: [{port: 9092}], from: [" + peers + "]}]"));
    }

    @Test
    void thePeersAreCarriedOver(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        Attempt attempt = admitting(CART + """
                , {ipBlock: {cidr: 10.1.0.0/16}}, {namespaceSelector: {matchLabels: {team: shop}}},
                {namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [a, b]}]}}""");
        String peers = ".peers(" + CART_IN_JAVA + ", NetworkPeer.cidr(\"10.1.0.0/16\"),"
                + " NetworkPeer.anyNamespace().namespaceLabel(\"team\", \"shop\"),"
                + " NetworkPeer.namespace(\"a\"), NetworkPeer.namespace(\"b\"))";

        for (Attempt way : new Attempt[] {attempt, attempt.mirror()}) {
            assertThat(way.source()).contains(peers).doesNotContain("anyPeer");
            assertThat(way.run().page())
                    .contains("The listener PLAINTEXT admits the same clients as before", "from[0]` | kept")
                    .doesNotContain("contains no NetworkPolicy");
        }
        Import.Result result = attempt.run();
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
    }

    @Test
    void thePageSaysThatTheInputHasNoPolicy() {
        for (Attempt way : new Attempt[] {STATED, STATED.mirror()}) {
            assertThat(way.run().page())
                    .contains(
                            "The listener PLAINTEXT admits every client.",
                            "If `kubectl get networkpolicy -n shop` lists a policy");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}                                 | cannot exclude addresses
            {ipBlock: {cidr: 10.0.0.1/8}}                                                        | Write the first address
            {ipBlock: {cidr: 10.0.0.0/8}, podSelector: {}}                                       | either an ipBlock or selectors
            {podSelector: null}                                                                  | either an ipBlock or selectors
            {podSelector: {matchExpressions: [{key: role, operator: Exists}]}}                   | only the operator In
            {namespaceSelector: {matchExpressions: [{key: team, operator: NotIn, values: [a]}]}} | only the operator In
            {podSelector: {matchLabels: {role: 'a"); //'}}}                                      | The peer is invalid
            """)
    void aPeerThatNoDescriptionHasNeedsConsent(String peer, String reason) {
        Attempt attempt = admitting(CART + ", " + peer);

        assertThat(attempt.refusal())
                .contains("NetworkPolicy clients.spec.ingress[0].from[1] (line", reason)
                .endsWith("accept=peers:PLAINTEXT");
        assertThat(attempt.accept("peers:PLAINTEXT").source()).contains(".peers(" + CART_IN_JAVA + ")");
        assertThat(attempt.accept("peers:PLAINTEXT").run().page())
                .contains("admits other clients than before", "from[1]` | not carried over");
    }

    @Test
    void aPortWithoutPeersStaysClosed() {
        Attempt closed = STATED.plus(policy("deny", "podSelector: {}"));

        assertThat(closed.refusal()).contains("admit no client").endsWith("accept=peers:PLAINTEXT");
        assertThat(ImportedManifests.of(closed.accept("peers:PLAINTEXT").run()).peers("events", "9092"))
                .extracting(Object::toString)
                .containsOnly(
                        "{podSelector={matchLabels={app.kubernetes.io/instance=events, app.kubernetes.io/name=kafka}}}");
    }

    @Test
    void aPolicyForOnePodIsNoticed() {
        String second = "podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: events-1}}";

        assertThat(admitting(CART).replace(KAFKA, second).refusal())
                .contains("admit fewer clients")
                .endsWith("accept=peers:PLAINTEXT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ingress: [{from: {podSelector: {matchLabels: {app: cart}}}}]",
                "ingress: [{from: [{namespaceSelector: {team: shop}}]}]",
                "ingress: [{from: [{namespaceSelector: {matchLabels: {team: [shop]}}}]}]",
                "ingress: [{to: [{ipBlock: {cidr: 10.0.0.0/8}}]}]",
                "policyTypes: [ingress]"
            })
    void aMisplacedRestrictionNeedsConsent(String spec) {
        assertThat(STATED.plus(policy("odd", KAFKA + ", " + spec)).refusal())
                .contains("is not valid in a NetworkPolicy")
                .endsWith("accept=policy:odd");
    }

    @Test
    void thePageNamesThePoliciesThatKeepAPortOpen() {
        String page = STATED.plus(policy("neighbours", "podSelector: {}, ingress: [{from: [{podSelector: {}}]}]"))
                .plus(policy("in", KAFKA + ", ingress: [{}]"))
                .plus(policy("both", KAFKA + ", ingress: [{}], egress: [{}]"))
                .run()
                .page();

        assertThat(page)
                .contains(
                        "(CONTROLLER) of events closes to all but the cluster's own pods."
                                + " Exception: until you change the NetworkPolicy neighbours, its peers can connect too.",
                        "`kubectl delete networkpolicy -n shop in`",
                        "`kubectl patch networkpolicy -n shop both ");
        assertThat(admitting(CART).run().page()).doesNotContain("Exception: until");
    }

    @Test
    void aMoveSaysWhetherMirrorMakerCanConnect() {
        assertThat(admitting(CART).mirror().run().page())
                .contains("do not admit MirrorMaker", "app.kubernetes.io/component=mirror-maker", "the port 9092");
        assertThat(admitting("{podSelector: {}}").mirror().run().page()).doesNotContain("do not admit MirrorMaker");
    }

    @Test
    void policiesThatHaveNoEffectOnKafkaChangeNothing() {
        String deny = policy("deny", "podSelector: {}");

        assertThat(new Attempt[] {
                    STATED.plus(deny.replace("shop", "other")),
                    STATED.plus(deny.replace("networking.k8s.io/v1", "projectcalico.org/v3")),
                    STATED.plus(deny.replace("shop}", "shop, labels: {app.kubernetes.io/managed-by: kafka-k8s}}")),
                    STATED.plus(policy("web", "podSelector: {matchLabels: {app: web}}")),
                    STATED.plus(DENY_EGRESS)
                })
                .allSatisfy(attempt -> assertThat(attempt.source()).isEqualTo(STATED.source()));
    }

    @Test
    void strimzisPeersAreCarriedOver() {
        Attempt strimzi = Attempt.of("strimzi")
                .replace("      tls: false\n", "      tls: false\n      networkPolicyPeers: [" + CART + "]\n")
                .accept("listener:tls");

        assertThat(strimzi.source()).contains("Listener.plaintext(\"plain\", 9092).peers(" + CART_IN_JAVA + ")");
        assertThat(strimzi.run().page()).contains("networkPolicyPeers[0]` | kept", "do not admit MirrorMaker");

        String own = policy(
                        "more",
                        "podSelector: {matchLabels: {strimzi.io/cluster: shop, strimzi.io/pool-name: broker}}, ingress: [{ports:"
                                + " [{port: tcp-clients}], from: [{namespaceSelector: {}}]}]")
                .replace("namespace: shop", "namespace: kafka");
        assertThat(strimzi.plus(own).source()).contains(".peers(" + CART_IN_JAVA + ", NetworkPeer.anyNamespace())");
        assertThat(strimzi.plus(own.replace("{namespaceSelector: {}}", "")).source())
                .contains("9092).anyPeer()");
    }

    /** Bitnami's chart gives each StatefulSet a policy with the same name. */
    private static Attempt bitnami(String controllers, String brokers, String egress) {
        String policy = """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: mine-kafka-%s, namespace: kafka, annotations: {meta.helm.sh/release-name: mine}}
                spec:
                  podSelector: {matchLabels: {app.kubernetes.io/instance: mine, app.kubernetes.io/component: %s}}
                  policyTypes: [Ingress, Egress]
                  egress: [%s]
                  ingress: [{ports: [{port: 9092}, {port: 9093}, {port: 9094}], from: [%s]}]
                """;
        return Attempt.of("bitnami-32")
                .replace("=controller\n", "=controller,broker\n    inter.broker.listener.name=INTERNAL\n")
                .replace("listeners=CONTROLLER:", "listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER:")
                .replace("map=CONTROLLER:", "map=CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:")
                .meta(Source.BITNAMI_32.nodeFiles().orElseThrow())
                .plus(policy.formatted("controller", "controller-eligible", egress, controllers))
                .plus(policy.formatted("broker", "broker", egress, brokers));
    }

    @Test
    void bitnamisPoliciesNeedNoConsent() {
        assertThat(bitnami("", "", "{}").source()).contains(".anyPeer()");
        String closed =
                "{podSelector: {matchLabels: {app.kubernetes.io/instance: mine, app.kubernetes.io/name: kafka}}}, "
                        + CART;
        assertThat(bitnami(closed, closed, "{}").source()).contains(", " + CART_IN_JAVA + ")");
        // Some versions of the chart select a component that no pod has.
        assertThat(bitnami("", "", "{}")
                        .replace("component: controller-eligible}}", "component: controller}}")
                        .consents())
                .isEmpty();
    }

    @Test
    void brokersThatWouldAdmitMoreClientsNeedConsent() {
        assertThat(new Attempt[] {bitnami("", CART, "{}"), bitnami(CART + ", {podSelector: {}}", CART, "{}")})
                .allSatisfy(attempt -> assertThat(attempt.refusal())
                        .startsWith("StatefulSet mine-kafka-broker (line")
                        .contains("admit fewer clients")
                        .endsWith("accept=peers:CLIENT"));
    }

    @Test
    void overwrittenEgressRulesNeedConsent() {
        assertThat(bitnami("", "", "{ports: [{port: 53}]}").consents())
                .containsExactlyInAnyOrder("policy:mine-kafka-controller", "policy:mine-kafka-broker");
    }

    @Test
    void aRollbackRestoresAnOverwrittenPolicy() {
        Attempt sameName = STATED.plus(policy("events", KAFKA + ", ingress: [{from: [" + CART + "]}]"));

        assertThat(sameName.run().files().get("takeover/events/before.yaml")).contains("kind: NetworkPolicy", "cart");
        assertThat(sameName.replace(KAFKA, "podSelector: {}").consents()).containsExactly("overwrite:events");
    }

    @Test
    void egressRulesThatMissTheNewPodsNeedConsent() {
        Attempt limited = STATED.plus(policy("out", KAFKA + ", policyTypes: [Egress], " + DNS));
        Attempt excepted =
                STATED.plus(DENY_EGRESS).plus(policy("out", KAFKA + ", policyTypes: [Egress], egress: [{}]"));

        assertThat(limited.refusal())
                .contains("does not apply to the new pods of events", "can then connect to any server")
                .endsWith("accept=policy:out");
        assertThat(new Attempt[] {excepted, excepted.mirror()})
                .allSatisfy(attempt ->
                        assertThat(attempt.refusal()).contains("Kafka stops if").endsWith("accept=policy:out"));
        assertThat(limited.replace(KAFKA, "podSelector: {}").consents()).isEmpty();
    }

    @Test
    void aPolicyThatSelectsOnlyTheNewPodsNeedsConsent() {
        String others = "podSelector: {matchLabels: {app.kubernetes.io/name: kafka}}, ";

        assertThat(STATED.plus(policy("other", others + "ingress: [{}]")).refusal())
                .contains("selects the new pods of events")
                .endsWith("accept=policy:other");
        assertThat(STATED.plus(policy("other", others + DNS)).refusal())
                .contains("starts to apply to the new pods of events")
                .endsWith("accept=policy:other");
    }

    /** The first rule stands for ZooKeeper, and the second for a client. */
    @ParameterizedTest
    @ValueSource(strings = {"ingress: [{from: [%s]}]", "egress: [{to: [%s]}]"})
    void aRuleThatSelectsOnlyTheOldPodsNeedsConsent(String rule) {
        String spec = "podSelector: {matchLabels: {app: neighbour}}, " + rule;
        String old = "{" + KAFKA + "}";
        String successor = "{podSelector: {matchLabels: {app.kubernetes.io/instance: events}}}";
        String elsewhere = "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}, " + KAFKA + "}";

        assertThat(STATED.plus(policy("neighbour", spec.formatted(old))).refusal())
                .contains("app.kubernetes.io/instance=events")
                .endsWith("accept=policy:neighbour");
        assertThat(STATED.plus(policy("neighbour", spec.formatted(old + ", " + successor)))
                        .consents())
                .isEmpty();
        assertThat(STATED.plus(policy("neighbour", spec.formatted(elsewhere))).consents())
                .isEmpty();
    }

    @Test
    void aClientsEgressRuleMustReachANewCluster() {
        String client = "podSelector: {matchLabels: {app: cart}}, egress: [{to: [{" + KAFKA + "}]}]";

        assertThat(STATED.plus(policy("cart", client)).mirror().refusal())
                .contains("app.kubernetes.io/instance=events-new")
                .endsWith("accept=policy:cart");
    }

    @Test
    void aPortNameThatTheNewPodsLackNeedsConsent() {
        Attempt named = STATED.replace(
                        "        volumeMounts:",
                        "        ports: [{name: kafka, containerPort: 9092}]\n        volumeMounts:")
                .plus(
                        policy(
                                "out",
                                "podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}], ports: [{port: kafka}]}]"));

        assertThat(named.refusal()).contains("Add the port's number, 9092").endsWith("accept=policy:out");
        assertThat(named.replace("{port: kafka}", "{port: kafka}, {port: 9092}").consents())
                .isEmpty();
    }
}
