package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.STATED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports random NetworkPolicies, and compares who can connect before and after. For more seeds, add {@code -Dimport.random=2000}. */
class RandomPoliciesTest {
    private static final String OFFICE_RANGE = "192.0.2.0/24";

    private enum Client {
        CART("shop", "sales", "cart"),
        ADMIN("shop", "sales", "admin"),
        FOREIGN_CART("outlet", "sales", "cart"),
        GUEST("guests", "none", "browser"),
        /** Connects from {@link #OFFICE_RANGE}, and is no pod. */
        OFFICE("", "", "");

        private final String namespace;
        private final String team;
        private final String app;

        Client(String namespace, String team, String app) {
            this.namespace = namespace;
            this.team = team;
            this.app = app;
        }

        Map<String, String> namespaceLabels() {
            return Map.of("kubernetes.io/metadata.name", namespace, "team", team);
        }
    }

    /** A part of a policy, with its meaning according to Kubernetes' documentation. */
    private record Choice<T>(String yaml, T meaning) {}

    /** Whether the selector matches the old pods. */
    private static final List<Choice<Boolean>> SELECTORS = List.of(
            new Choice<>("{}", true),
            new Choice<>("{matchLabels: {app: events}}", true),
            new Choice<>("{matchLabels: {app: events, tier: data}}", false),
            new Choice<>("{matchExpressions: [{key: app, operator: In, values: [events, web]}]}", true),
            new Choice<>("{matchExpressions: [{key: app, operator: NotIn, values: [events]}]}", false),
            new Choice<>("{matchExpressions: [{key: tier, operator: NotIn, values: [web]}]}", true),
            new Choice<>("{matchExpressions: [{key: tier, operator: Exists}]}", false),
            new Choice<>("{matchExpressions: [{key: tier, operator: DoesNotExist}]}", true));

    /** Whether the policy restricts incoming connections. */
    private static final List<Choice<Boolean>> TYPES = List.of(
            new Choice<>("null", true),
            new Choice<>("[Ingress]", true),
            new Choice<>("[Ingress, Egress]", true),
            new Choice<>("[Egress]", false));

    /** Whether the rule covers the listener's port, 9092. */
    private static final List<Choice<Boolean>> PORTS = List.of(
            new Choice<>("[]", true),
            new Choice<>("[{port: 9093}, {port: 9092, protocol: TCP}]", true),
            new Choice<>("[{port: clients}]", true),
            new Choice<>("[{protocol: TCP}]", true),
            new Choice<>("[{port: 9000, endPort: 9092}]", true),
            new Choice<>("[{port: 9093, endPort: 9099}]", false),
            new Choice<>("[{port: 9092, protocol: UDP}]", false),
            new Choice<>("[{port: metrics}]", false));

    private static final List<Choice<Set<Client>>> PEERS = List.of(
            new Choice<>("{podSelector: {}}", Set.of(Client.CART, Client.ADMIN)),
            new Choice<>("{namespaceSelector: {}}", EnumSet.complementOf(EnumSet.of(Client.OFFICE))),
            new Choice<>("{podSelector: {matchLabels: {app: cart}}}", Set.of(Client.CART)),
            new Choice<>("{namespaceSelector: null, podSelector: {matchLabels: {app: cart}}}", Set.of(Client.CART)),
            new Choice<>(
                    "{namespaceSelector: {}, podSelector: {matchLabels: {app: cart}}}",
                    Set.of(Client.CART, Client.FOREIGN_CART)),
            new Choice<>(
                    "{namespaceSelector: {matchLabels: {team: sales, kubernetes.io/metadata.name: outlet}}}",
                    Set.of(Client.FOREIGN_CART)),
            new Choice<>(
                    "{namespaceSelector: {matchExpressions: [{key: team, operator: In, values: [sales, none]}]}, podSelector:"
                            + " {matchLabels: {app: admin}, matchExpressions: [{key: app, operator: In, values: [admin, browser]}]}}",
                    Set.of(Client.ADMIN)),
            new Choice<>(
                    "{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [cart]}]}}",
                    Set.of(Client.ADMIN)),
            new Choice<>("{ipBlock: {cidr: " + OFFICE_RANGE + "}}", Set.of(Client.OFFICE)));

    static IntStream seeds() {
        return RandomSettingsTest.seeds();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noClientGainsAccessAndNoneLosesItWithoutConsent(int seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Attempt attempt = STATED.replace(
                "        volumeMounts:",
                "        ports: [{name: clients, containerPort: 9092}]\n        volumeMounts:");
        boolean isRestricted = false;
        boolean hasInexpressiblePeer = false;
        Set<Client> admitted = EnumSet.noneOf(Client.class);
        for (int policy = random.nextInt(3); policy >= 0; policy--) {
            Choice<Boolean> selector = any(SELECTORS, random);
            Choice<Boolean> types = any(TYPES, random);
            Choice<Boolean> ports = any(PORTS, random);
            List<Choice<Set<Client>>> peers = Stream.generate(() -> any(PEERS, random))
                    .limit(random.nextInt(4))
                    .toList();
            attempt = attempt.plus(OldPoliciesTest.policy(
                    "policy" + policy,
                    "podSelector: %s, policyTypes: %s, ingress: [{ports: %s, from: %s}]"
                            .formatted(
                                    selector.yaml(),
                                    types.yaml(),
                                    ports.yaml(),
                                    peers.stream().map(Choice::yaml).toList())));
            boolean applies = selector.meaning() && types.meaning();
            isRestricted |= applies;
            if (applies && ports.meaning()) {
                hasInexpressiblePeer |=
                        peers.stream().anyMatch(peer -> peer.yaml().contains("NotIn"));
                admitted.addAll(clients(client -> peers.isEmpty()
                        || peers.stream().anyMatch(peer -> peer.meaning().contains(client))));
            }
        }
        Set<Client> before = isRestricted ? admitted : EnumSet.allOf(Client.class);
        attempt = random.nextBoolean() ? attempt.mirror() : attempt;
        String[] consents = attempt.consents();

        Import.Result result = attempt.accept(consents).run();
        List<Map<?, ?>> from = ImportedManifests.of(result)
                .peers(attempt.mirrors() ? "events-new-broker" : "events", "9092", "plaintext");
        Set<Client> after = clients(client -> from.isEmpty() || from.stream().anyMatch(peer -> admits(peer, client)));

        assertThat(after).as(attempt.objects()).isSubsetOf(before);
        if (List.of(consents).contains("peers:PLAINTEXT")) {
            assertThat(hasInexpressiblePeer || before.isEmpty())
                    .as("a reason for consent in " + attempt.objects())
                    .isTrue();
        } else {
            assertThat(after).as(attempt.objects()).isEqualTo(before);
        }
    }

    /** A generated selector has only {@code matchLabels}. */
    private static boolean admits(Map<?, ?> peer, Client client) {
        if (peer.containsKey("ipBlock") || client == Client.OFFICE) {
            return client == Client.OFFICE && Map.of("cidr", OFFICE_RANGE).equals(peer.get("ipBlock"));
        }
        boolean isInNamespace = peer.containsKey("namespaceSelector")
                ? matches(peer.get("namespaceSelector"), client.namespaceLabels())
                : client.namespace.equals("shop");
        return isInNamespace && matches(peer.get("podSelector"), Map.of("app", client.app));
    }

    private static boolean matches(Object selector, Map<String, String> labels) {
        return Optional.ofNullable((Map<?, ?>) selector)
                .map(given -> (Map<?, ?>) given.get("matchLabels"))
                .map(required -> labels.entrySet().containsAll(required.entrySet()))
                .orElse(true);
    }

    private static Set<Client> clients(Predicate<Client> filter) {
        return Stream.of(Client.values()).filter(filter).collect(Collectors.toSet());
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
