package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.ConfigSchema;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.ConfigProbes;
import io.github.kafkak8s.chart.values.trees.TopicEntries;
import io.github.kafkak8s.check.provisioning.TopicRules;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.model.provisioning.Provisioning;
import io.github.kafkak8s.model.storage.StorageClass;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The values of the cluster as a whole. */
final class ClusterValues {
    private final Rows rows;
    private final KafkaCluster cluster;

    ClusterValues(Rows rows, KafkaCluster cluster) {
        this.rows = rows;
        this.cluster = cluster;
    }

    void fullname() {
        rows.at("fullnameOverride", "name of the cluster")
                .doc("Name of the cluster, and prefix of all object names. Leave empty to use the release name,"
                        + " followed by the subchart name in an umbrella chart. Do not change it on a running cluster, because a"
                        + " different name creates a new, empty cluster.")
                .schema(Schemas.pattern(
                        "^([a-z]([a-z0-9-]*[a-z0-9])?)?$",
                        "lower-case letters, digits and \"-\", starting with a letter"))
                .inFrame(Type.OPTIONAL, "");
    }

    void clusterId() {
        if (Layout.of(cluster).isWithKRaft() && cluster.clusterId().isEmpty()) {
            rows.at("clusterId", "cluster ID")
                    .doc(
                            "Kafka's cluster ID. Empty derives the ID from the namespace and the cluster's name. To use volumes that you restore"
                                    + " in another namespace, set the cluster.id from their meta.properties. You cannot change the ID of a running cluster.")
                    .schema(Schemas.pattern(
                            "^([A-Za-z0-9_][A-Za-z0-9_-]{0,63})?$",
                            "at most 64 letters, digits, \"_\" and \"-\", not starting with \"-\""))
                    .probes("ProbeOfTheClusterId_-A", "SecondProbeOfTheId000g")
                    .optional(
                            Optional.empty(),
                            (before, id) -> id.map(before::clusterId).orElse(before));
        }
    }

    void extraObjects() {
        Map<String, Object> fields = Schemas.ordered("apiVersion", Schemas.TEXT, "kind", Schemas.TEXT);
        Map<String, Object> object = Schemas.ordered("type", "object", "properties", fields);
        object.put("required", List.of("apiVersion", "kind", "metadata"));
        rows.at("extraObjects", "further objects")
                .doc(
                        "Additional Kubernetes objects, such as a PodMonitor. The chart renders them unchanged, and does not evaluate templates in them.")
                .schema(Schemas.listOf(object))
                .inFrame(Type.TREES, List.of());
    }

    void pullSecrets() {
        rows.at("imagePullSecrets", "pull secrets")
                .doc("Existing Secrets with registry credentials, in the format of a pod spec, such as"
                        + " [{name: registry}].")
                .schema(Schemas.secretNames())
                .probes(
                        List.of(Map.of("name", "mirror"), Map.of("name", "registry.example")),
                        List.of(Map.of("name", "other")),
                        List.of())
                .trees(
                        cluster.pods().imagePullSecrets().stream()
                                .map(name -> Map.of("name", name))
                                .toList(),
                        (before, secrets) -> GlobalValues.pulled(before, GlobalValues.names(secrets)));
    }

    /** Broker settings and logging. The schema admits the settings that {@code widest} accepts. */
    void configuration(KafkaCluster widest) {
        rows.at("config", "broker settings")
                .doc("Kafka " + cluster.version()
                        + " settings for brokers and controllers, as in server.properties. To remove a setting, set it to"
                        + " null. Kafka then uses its default, except for replication factors, which the chart derives from the"
                        + " number of brokers.")
                .schema(ConfigSchema.of(widest))
                .probes(ConfigProbes.of(cluster).toArray())
                .map(
                        escaped(cluster.brokers().config().settings()),
                        (before, settings) ->
                                before.brokers(before.brokers().config(config -> replaced(config, settings))));
        rows.at("logLevel", "log level")
                .doc("Log level of Kafka: TRACE, DEBUG, INFO, WARN or ERROR.")
                .choice(cluster.pods().logLevel(), KafkaCluster::logLevel);
        if (LoggingConfig.hasFormats(cluster)) {
            rows.at("logFormat", "log format")
                    .doc("Format of Kafka's log lines: TEXT, or JSON for log collectors.")
                    .choice(cluster.pods().logFormat(), KafkaCluster::logFormat);
        }
        rows.at("logConfiguration", "own logging configuration")
                .doc("Your own " + LoggingConfig.file(cluster)
                        + " for brokers and controllers, as text. It replaces the chart's file, so leave logLevel"
                        + (LoggingConfig.hasFormats(cluster) ? " and logFormat" : "")
                        + " unchanged. To read it from a file, use --set-file.")
                .schema(Schemas.TEXT)
                .inFrame(Type.OPTIONAL, LoggingConfig.own(cluster).orElse(""));
    }

    void topics() {
        boolean hasShares = TopicFiles.leastDisk(Layout.of(cluster)).isPresent();
        rows.at("topics", "topics")
                .doc("Topics that a Job creates and updates. Each entry has a name, and can have partitions,"
                        + " replicationFactor"
                        + (hasShares ? ", diskShare" : "")
                        + " and config (topic settings)."
                        + (hasShares
                                ? " diskShare is the percentage of each disk that the topic may use. It can be at most "
                                        + TopicRules.MOST_SHARE + ", and requires partitions."
                                : "")
                        + " To delete a topic, set its field deleted to true. The Job does not"
                        + " change topics that are not listed.")
                .schema(TopicEntries.schema(cluster))
                .probes(TopicEntries.probes(cluster).toArray())
                .trees(
                        TopicEntries.trees(cluster.provisioning().topics()),
                        (before, topics) -> before.topics(TopicEntries.of(topics)));
    }

    void rebalancing() {
        rows.at("rebalancing", "rebalancing")
                .doc(
                        "Enables a Job that spreads replicas evenly over the brokers, and changes the replicationFactor of topics. The value limits the bytes per"
                                + " second that each broker sends or receives for this, for example 50Mi. Leave empty to keep replicas"
                                + " where they are.")
                .schema(Schemas.OPTIONAL_BYTES)
                .probes("77Mi", "2G")
                .optional(
                        cluster.provisioning().rebalancing(),
                        (before, size) -> before.provisioning(provisioning ->
                                Copy.with(provisioning, Provisioning::rebalancing, size.map(Size::of))));
    }

    void finalizedVersion() {
        if (!FeaturesFile.canFinalize(Layout.of(cluster))) {
            return;
        }
        KafkaVersion version = cluster.version();
        List<String> lines = KafkaVersion.LINES.subList(0, KafkaVersion.LINES.indexOf(version.line()) + 1);
        rows.at("finalizedVersion", "finalized version")
                .doc("Kafka version up to which a Job raises metadata.version and the other features, such as "
                        + version
                        + ". Only the first two numbers count."
                        + " Set it after all pods run that version. You cannot undo this, and cannot downgrade Kafka"
                        + " afterwards, not even with helm rollback. Leave empty to keep the features as they are.")
                .schema(Schemas.pattern(
                        "^((" + String.join("|", lines).replace(".", "[.]") + ")[.](0|[1-9][0-9]{0,2}))?$",
                        "a Kafka version from " + lines.get(0) + ".0 to " + version
                                + ", with all three numbers, or empty"))
                .probes(version.line() + ".71", lines.get(0) + ".83")
                .optional(
                        cluster.provisioning().finalizedVersion(),
                        (before, text) -> before.provisioning(provisioning ->
                                Copy.with(provisioning, Provisioning::finalizedVersion, text.map(KafkaVersion::of))));
    }

    /** Whether there are StorageClasses: of two releases, only one can have them. */
    void storageClasses() {
        List<StorageClass> classes = cluster.storageClasses();
        if (!classes.isEmpty()) {
            rows.at("storageClass.create", "StorageClasses")
                    .doc("Whether to create the " + (classes.size() == 1 ? "StorageClass " : "StorageClasses ")
                            + classes.stream().map(StorageClass::name).collect(Collectors.joining(", "))
                            + ". Set to false if another release or an administrator has already created"
                            + (classes.size() == 1 ? " it." : " them."))
                    .enabled(before -> before.storageClasses(List.of()));
        }
    }

    /** How pods are reached. */
    void networking() {
        Networking networking = cluster.networking();
        if (networking.bootstrapService().isEmpty()) {
            rows.at("service.name", "name of the bootstrap Service")
                    .doc(
                            "Name of the Service, so that clients can keep their address. Empty means the cluster's name followed by -bootstrap.")
                    .schema(Schemas.pattern(
                            "^([a-z]([a-z0-9-]{0,61}[a-z0-9])?)?$",
                            "at most 63 lower-case letters, digits and \"-\", starting with a letter"))
                    .probes("entrance-a", "way-in")
                    .optional(
                            Optional.empty(),
                            (before, name) ->
                                    before.networking(to -> Copy.with(to, Networking::bootstrapService, name)));
        }
        rows.at("service.annotations", "annotations of the bootstrap service")
                .doc("Annotations of the bootstrap Service.")
                .schema(Schemas.anyAnnotations())
                .entries(
                        networking.bootstrapServiceAnnotations(),
                        (before, annotations) -> before.networking(to -> to.bootstrapServiceAnnotations(annotations)));
        rows.at("networkPolicy.enabled", "NetworkPolicies")
                .doc(
                        "Whether to create NetworkPolicies. With them, only the clients in a listener's peers can connect to that"
                                + " listener."
                                + " Metrics ports and extra container ports stay open to all.")
                .flag(networking.networkPolicies(), (before, on) -> before.networking(to -> to.networkPolicies(on)));
        EgressValues.addTo(rows.in("networkPolicy.egress."), networking.egress());
        rows.at("clusterDomain", "DNS domain")
                .doc("DNS domain of the Kubernetes cluster. It is part of the addresses that brokers advertise.")
                .schema(Schemas.DNS_NAME)
                .probes("k8s.example.com", "local")
                .text(
                        Type.PLAIN,
                        networking.clusterDomain(),
                        (before, domain) -> before.networking(to -> to.clusterDomain(domain)));
    }

    void disruptionBudgets() {
        rows.at("podDisruptionBudget.enabled", "PodDisruptionBudgets")
                .doc("Whether to create PodDisruptionBudgets, so that node drains evict only one pod of each kind at"
                        + " a time.")
                .flag(cluster.pods().disruptionBudgets(), KafkaCluster::disruptionBudgets);
    }

    /** All settings but the folders of the log, which no value changes. */
    private static Map<String, String> escaped(Map<String, String> settings) {
        Map<String, String> escaped = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (!ServerProperties.isWritten(key, value)) {
                escaped.put(key, PropertiesText.escape(value));
            }
        });
        escaped.remove(EffectiveConfig.LOG_DIRS);
        return escaped;
    }

    private static BrokerConfig replaced(BrokerConfig config, Map<String, String> settings) {
        SortedMap<String, String> values = new TreeMap<>(config.settings());
        values.keySet().retainAll(Set.of(EffectiveConfig.LOG_DIRS));
        settings.forEach((key, value) -> values.putIfAbsent(key, PropertiesText.unescape(value)));
        return Copy.with(config, BrokerConfig::settings, values);
    }
}
