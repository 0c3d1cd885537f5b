package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.scripts.StartScripts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** The values of the brokers that other pods do not have. */
final class BrokerValues {
    /** The largest number of brokers that the rules allow. */
    private static final long MOST = 1000;

    private final Rows rows;
    private final KafkaCluster cluster;
    private final Layout layout;
    private final PodSettings pods;

    BrokerValues(Rows rows, KafkaCluster cluster) {
        this.rows = rows;
        this.cluster = cluster;
        this.layout = Layout.of(cluster);
        this.pods = cluster.brokers().pods();
    }

    /**
     * How many there are; structural where the size of the quorum follows from it, or where each pod has an id, an
     * address, claims or volumes of its own.
     */
    void count() {
        if ((layout.isCombined() && layout.describedVoters().isEmpty())
                || !layout.brokers().nodeIds().isInRow()
                || layout.clientListeners().stream().anyMatch(Outside::isForEachBroker)
                || DataVolume.of(layout.brokers()).stream().anyMatch(DataVolume::isForEachPod)) {
            return;
        }
        int ofPools = layout.brokerCount() - cluster.brokers().count();
        long most = Math.min(NodeIds.room(cluster), MOST - ofPools);
        long least = layout.describedVoters().orElse(1);
        rows.at("replicaCount", "number of brokers")
                .doc(
                        "Number of brokers" + (ofPools == 0 ? "" : ", not counting broker pools")
                                + ". To move existing partitions to new brokers, set rebalancing. Before you remove"
                                + " brokers, set leavingBrokers. The default replication factor depends on the number of brokers.")
                .schema(Schemas.integer(least, most))
                .probes(least + 6, least, least + 1, least + 2)
                .integer(cluster.brokers().count(), brokers(Brokers::count));
        rows.at("leavingBrokers", "brokers that leave")
                .doc("Number of brokers to remove, counted from the last one. Set it together with rebalancing, and a"
                        + " Job moves their replicas to the other brokers. When the Job is complete, reduce replicaCount and set"
                        + " leavingBrokers back to 0.")
                .schema(Schemas.integer(0, most))
                .probes(0L, 1L, 2L)
                .integer(cluster.brokers().leaving(), brokers(Brokers::leaving));
    }

    /** The number of controllers in combined mode, if a switch makes the quorum depend on values. */
    void voters(KafkaCluster described) {
        Layout unswitched = Layout.of(described);
        if (!unswitched.isCombined() || layout.isCombined() || !rows.has("replicaCount")) {
            return;
        }
        rows.after("replicaCount")
                .at("voters", "brokers that are controllers")
                .doc(
                        "Number of brokers that are also KRaft controllers: 1, 3 or 5. The other pods are plain brokers, which"
                                + " you can add and remove. 0 means all brokers, or three if replicaCount is 4. The number of controllers"
                                + " can never change, so to grow a release that was installed with three brokers, set voters to 3."
                                + " Not for use with controller.enabled.")
                .schema(Schemas.integer(0, 9))
                .probes(5L, 0L, 1L, 3L)
                .integer(
                        unswitched.describedVoters().orElse(0),
                        (before, voters) -> before.coordination() instanceof KRaft.Combined
                                ? before.coordination(
                                        voters == 0
                                                ? KRaft.combined()
                                                : KRaft.combined().voters(voters))
                                : before);
    }

    void shutdown() {
        long waits = StopDelay.ofBrokers(cluster).toSeconds();
        long least = waits + KnownValues.LEAST_SHUTDOWN;
        rows.at("terminationGracePeriodSeconds", "time for a clean shutdown")
                .doc("Time in seconds for a broker to stop. The broker waits up to " + waits
                        + " seconds for other replicas to be in sync, then shuts down. If Kubernetes kills the broker before"
                        + " it has finished, the next start takes longer, because the broker must recover its logs."
                        + " If you change this value to less than " + least + ", the chart adds " + waits
                        + " seconds for the wait, and uses at least " + least + ".")
                .schema(Schemas.integer(least, 604_800 + waits))
                .probes(waits + 301, waits + 45)
                .integer(
                        pods.timing().shutdownGrace().toSeconds() + waits,
                        brokers((before, seconds) -> before.shutdownGrace(Duration.ofSeconds(seconds - waits))));
    }

    /** How evenly the brokers are spread. */
    void spread() {
        SortedMap<Topology, Placement.Strength> described = pods.placement().spread();
        SortedMap<Topology, Placement.Strength> spread =
                described.isEmpty() ? new TreeMap<>(Map.of(Topology.ZONE, Placement.Strength.PREFERRED)) : described;
        rows.at("topologySpread", "even spread over zones")
                .doc("Whether to spread brokers evenly over zones, if the nodes have zone labels.")
                .flag(
                        !described.isEmpty(),
                        brokers((before, on) ->
                                before.placement(before.pods().placement().spread(on ? spread : new TreeMap<>()))));
    }

    /** Variables, given and from Secrets. */
    void environment() {
        rows.at("env", "more environment variables")
                .doc("Additional environment variables of the brokers, such as TZ: Etc/UTC. For secrets, use"
                        + " envFromSecrets.")
                .schema(variables())
                .probes(Map.of("ONE", "x y", "_two", ": #'\""), Map.of("THREE", ""), Map.of())
                .map(pods.environment().variables(), environment(Environment::variables));
        rows.at("envFromSecrets", "environment from Secrets")
                .doc("Names of existing Secrets. All their entries become environment variables of the brokers.")
                .schema(Schemas.names())
                .probes(List.of("first", "second.example"), List.of("third"), List.of())
                .list(pods.environment().secrets(), environment(Environment::secrets));
    }

    /** The environment variables that a chart's user may set: the same that rules allow in a description. */
    private Map<String, Object> variables() {
        Set<String> owned = new TreeSet<>(StartScripts.ownedVariables(layout.brokers()));
        owned.add("JMX_PORT");
        // A second entry of the same name would win, or be refused by the API server.
        pods.environment().references().forEach(reference -> owned.add(reference.name()));
        owned.remove(LoggingConfig.VARIABLE);
        Map<String, Object> variables = Schemas.texts("^" + Grammar.VARIABLE + "$", Schemas.TEXT);
        Schemas.only(
                SecretPatterns.NAME,
                Schemas.ordered(
                        "pattern",
                        SecretPatterns.HARMLESS,
                        "description",
                        "moved to a Secret, because it looks like a credential. Add that Secret to envFromSecrets"),
                variables);
        for (String settings : SettableKeys.variables(cluster.version())) {
            Schemas.without(
                    settings,
                    "moved to config, because Kafka ignores this environment variable. For example, use"
                            + " log.retention.hours instead of KAFKA_LOG_RETENTION_HOURS",
                    variables);
        }
        Schemas.without("^(" + String.join("|", owned) + ")$", Schemas.SET_BY_CHART, variables);
        Schemas.without(
                "^" + LoggingConfig.VARIABLE + "$",
                Schemas.SET_BY_CHART + ". Use logLevel" + (LoggingConfig.hasFormats(cluster) ? ", logFormat" : "")
                        + " or logConfiguration",
                variables);
        // A list, as in a pod, is refused by an example and not by its type.
        variables.put("type", List.of("object", "array"));
        variables.put("if", Schemas.ordered("type", "array"));
        variables.put("then", Schemas.never("a map such as {TZ: Etc/UTC}, not a list"));
        return variables;
    }

    private static <T> BiFunction<KafkaCluster, T, KafkaCluster> brokers(BiFunction<Brokers, T, Brokers> change) {
        return (cluster, setting) -> cluster.brokers(change.apply(cluster.brokers(), setting));
    }

    private static <T> BiFunction<KafkaCluster, T, KafkaCluster> environment(
            BiFunction<Environment, T, Environment> change) {
        return brokers((before, setting) ->
                before.pods(before.pods().environment(change.apply(before.pods().environment(), setting))));
    }
}
