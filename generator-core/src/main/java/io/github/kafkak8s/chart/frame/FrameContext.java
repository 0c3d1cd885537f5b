package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.CompanionValues;
import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.network.EgressRules;
import io.github.kafkak8s.check.pods.EnvironmentRules;
import io.github.kafkak8s.check.pods.HeapRules;
import io.github.kafkak8s.check.pods.ImageRules;
import io.github.kafkak8s.check.settings.OwnLogRules;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.MirrorPod;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.KafkaScripts;
import io.github.kafkak8s.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The variables of the frame's JinJava templates, which also call methods of {@code cluster} and {@code layout}. */
final class FrameContext {
    private final KafkaCluster cluster;
    private final Layout layout;
    private final List<ChartValue> values;
    private final HelmExpressions helm;
    private final String prefix;

    FrameContext(KafkaCluster cluster, List<ChartValue> values) {
        this.cluster = cluster;
        this.layout = Layout.of(cluster);
        this.values = values;
        this.helm = new HelmExpressions(layout, values, "$root");
        this.prefix = ChartValues.prefix(cluster);
    }

    Map<String, Object> map() {
        Map<String, Object> context = new LinkedHashMap<>();
        context.put("cluster", cluster);
        context.put("layout", layout);
        context.put("helm", helm);
        context.put("prefix", prefix);
        context.put("name", cluster.name());
        context.put("namespace", cluster.namespace().name());
        context.put("coordination", coordination());
        context.put("countIsValue", helm.isValue("replicaCount"));
        context.put(
                "defaultVoters",
                values.stream()
                        .filter(value -> value.path().equals("voters"))
                        .findFirst()
                        .map(value -> value.lens().standard())
                        .orElse(0L));
        new FrameStorage(layout, values, helm).putTo(context);
        new FrameSettings(layout).putTo(context);
        context.put("guard", FrameUpgrades.of(layout, helm));
        FrameMigration.putTo(context);
        context.put("logs", OwnLogRules.forChart(layout));
        names(context);
        pods(context);
        values(context);
        checks(context);
        return context;
    }

    /** The words after "Kafka 4.3.1" that name the store of the metadata. */
    private String coordination() {
        if (helm.isSwitch("controller.enabled")) {
            return "with KRaft";
        }
        if (layout.migration().isPresent()) {
            return "during a migration from ZooKeeper to KRaft";
        }
        if (layout.zooKeeper().isPresent()) {
            return "with a ZooKeeper ensemble of "
                    + layout.zooKeeper().get().group().count();
        }
        if (layout.controllers().isPresent()) {
            return "with " + layout.controllers().get().group().count() + " KRaft controllers";
        }
        return layout.isWithKRaft()
                ? "with brokers that are also KRaft controllers"
                : "with an existing ZooKeeper ensemble";
    }

    private void names(Map<String, Object> context) {
        context.put(
                "statefulSets",
                layout.podSets().stream()
                        .map(podSet -> templated(podSet.name(), podSet.isNamed()))
                        .toList());
        context.put("givenNames", GivenNames.of(cluster));
        context.put(
                "brokers", templated(layout.brokers().name(), layout.brokers().isNamed()));
        String bootstrap = "include \"" + prefix + ".bootstrap\" .";
        new FrameListeners(layout, prefix, helm)
                .putTo(context, cluster.networking().bootstrapService().orElse("{{ " + bootstrap + " }}"));
        context.put(
                "bootstrapName",
                cluster.networking().bootstrapService().map(Json::line).orElse(bootstrap));
        new FrameTopics(layout, helm).putTo(context, this::expression);
    }

    /** A name that follows from the cluster's, and so from the release's, unless the description gives it. */
    private String templated(String name, boolean isGiven) {
        return isGiven
                ? name
                : "{{ include \"" + prefix + ".fullname\" . }}"
                        + name.substring(cluster.name().length());
    }

    /** The same as an expression. */
    private String expression(String name, boolean isGiven) {
        return isGiven
                ? "\"" + name + "\""
                : "printf \"%s" + name.substring(cluster.name().length()) + "\" (include \"" + prefix
                        + ".fullname\" .)";
    }

    private void pods(Map<String, Object> context) {
        context.put("scripts", layout.brokers().scripts());
        context.put("metricsPort", cluster.metrics() instanceof Metrics.Exporter exporter ? exporter.port() : "");
        context.put("needed", needed());
        context.put("pages", pages());
        context.put(
                "mirrored",
                MirrorPod.of(layout).map(MirrorMaker::bootstrapServers).orElse(""));
        context.put(
                "openPorts",
                layout.podSets().stream()
                        .flatMap(podSet -> Port.of(podSet.group().pods().additions()).stream())
                        .distinct()
                        .map(port -> port.number() + " (" + port.name() + ")")
                        .collect(Collectors.joining(", ")));
        context.put(
                "hasAdditions",
                layout.podSets().stream()
                        .anyMatch(podSet -> !podSet.group().pods().additions().equals(Additions.none())));
        context.put(
                "hasPreferences",
                layout.podSets().stream()
                        .filter(podSet -> podSet.pool().isEmpty())
                        .anyMatch(podSet -> hasPreferences(podSet.group().pods().placement())));
        context.put("rack", Racks.of(layout.brokers()).isPresent());
        context.put("isZone", Racks.isZone(layout.brokers()));
        context.put("readsNodes", Racks.readNodes(cluster));
    }

    /** Whether there is more about nodes than a chart has values for. */
    private static boolean hasPreferences(Placement placement) {
        return placement.nearCoordination()
                || !placement.nearPods().isEmpty()
                || !placement.preferredNodes().isEmpty()
                || !placement.requiredNodes().isEmpty();
    }

    /** Where companions answer people. */
    private List<Map<String, Object>> pages() {
        List<Map<String, Object>> pages = new ArrayList<>();
        for (Companion<?> companion : CompanionPods.apart(layout)) {
            Port.of(CompanionPods.pod(layout, companion)).stream()
                    .filter(port -> !port.isMetrics())
                    .forEach(port -> pages.add(Map.of(
                            "name", companion.name(),
                            "section", CompanionValues.section(companion),
                            "port", port.number())));
        }
        return pages;
    }

    /** The prerequisites of companions, listeners and monitoring that the chart does not create. */
    private List<String> needed() {
        List<String> needed = new ArrayList<>();
        if (cluster.monitoring().hasAlerts() || cluster.monitoring().discovery() == Discovery.POD_MONITOR) {
            needed.add("the Prometheus operator, unless you set `metrics.podMonitor.enabled` and"
                    + " `metrics.prometheusRule.enabled` to false");
        }
        cluster.monitoring()
                .exporterConfig()
                .ifPresent(name ->
                        needed.add("the ConfigMap `" + name + "`, or the one named in `metrics.existingConfigMap`"));
        layout.inheritedSecret()
                .ifPresent(secret -> needed.add(
                        "the Secret `" + secret + "` from the previous installation, with the passwords of the pods"));
        needed.addAll(FrameListeners.needed(layout));
        CompanionPods.secrets(layout)
                .forEach((secret, keys) -> needed.add("the Secret `" + secret + "`"
                        + (keys.isEmpty() ? "" : ", with `" + String.join("` and `", keys) + "`")));
        return needed;
    }

    private void values(Map<String, Object> context) {
        KnownValues known = new KnownValues(values);
        context.put("knownValues", KnownValues.FILE);
        context.put("valuesDigest", known.digest());
        long waits = StopDelay.ofBrokers(cluster).toSeconds();
        context.put("waits", waits);
        context.put("leastGrace", waits + KnownValues.LEAST_SHUTDOWN);
        // No value makes pools small, gives a laptop's node a zone, or moves volumes to its directories.
        boolean canBeSmall = cluster.brokerPools().isEmpty()
                && !Racks.isZone(layout.brokers())
                && DataVolume.of(cluster).stream().noneMatch(DataVolume::isStatic);
        context.put("isSmall", ChartValues.isSmall(cluster));
        context.put("small", canBeSmall ? ValuesFile.small(values) : List.of());
    }

    private void checks(Map<String, Object> context) {
        context.put("egress", egress());
        context.put("companions", sections("companions.", ".peers"));
        context.put(
                "globals",
                values.stream()
                        .map(ChartValue::path)
                        .filter(path -> path.startsWith("global."))
                        .map(path -> path.substring("global.".length()))
                        .toList());
        context.put("agentOption", EnvironmentRules.AGENT.pattern());
        context.put("collectorOption", EnvironmentRules.COLLECTOR.pattern());
        context.put("heapOption", EnvironmentRules.HEAP.pattern());
        context.put("lossySettings", FrameLosses.of(cluster.version()));
        context.put("anyKafka", ImageRules.KAFKA_3_OR_4);
        context.put(
                "otherLayout", layout.brokers().scripts().equals(KafkaScripts.APACHE) ? ImageRules.OTHER_LAYOUT : "");
        context.put("sameKafka", ImageRules.ofGeneration(cluster.version()));
        context.put("mostAnnotations", LabelRules.MOST_ANNOTATIONS);
        context.put(
                "images",
                sections("", ".tag").stream()
                        .map(path -> Map.of(
                                "path",
                                path,
                                "otherProduct",
                                path.startsWith("zookeeper") ? ImageRules.KAFKA : ImageRules.NO_KAFKA))
                        .toList());
        context.put(
                "groups",
                layout.podSets().stream()
                        .filter(podSet -> podSet.pool().isEmpty())
                        .map(this::group)
                        .toList());
    }

    /** What fails without a destination for egress, each with the Helm condition under which the pods need the connection. */
    private Map<String, String> egress() {
        Map<String, String> blocked = new LinkedHashMap<>();
        EgressRules.connections(layout).forEach(connection -> blocked.put(connection, "true"));
        blocked.put(
                EgressRules.REMOTE_STORAGE,
                "eq (get (include \"" + prefix + ".config\" . | fromJson) \"" + RenderedKeys.TIERED_STORAGE
                        + "\" | toString) \"true\"");
        for (Companion<?> companion : cluster.companions()) {
            EgressRules.connection(companion)
                    .ifPresent(connection ->
                            blocked.put(connection, ".Values." + CompanionValues.section(companion) + ".enabled"));
        }
        return blocked;
    }

    /** The sections of values.yaml that have a certain value. */
    private List<String> sections(String start, String end) {
        return values.stream()
                .map(ChartValue::path)
                .filter(path -> path.startsWith(start) && path.endsWith(end))
                .map(path -> path.substring(0, path.length() - end.length()))
                .toList();
    }

    private Map<String, Object> group(PodSet podSet) {
        String path = ChartValues.section(podSet.kind());
        return Map.of(
                "section", (".Values." + path).replaceFirst("[.]$", ""),
                "path", path,
                "component", podSet.component(),
                "kafka", podSet.isKafka(),
                "heap", helm.isValue(path + "heap"),
                "heapPercent", podSet.group().pods().jvm().heapPercent(),
                "beside", HeapRules.besideHeap(podSet),
                "inMemory", DataVolume.mebibytesInMemory(podSet),
                "broker", podSet.kind() == PodSet.Kind.BROKER,
                "cpuLimit", helm.isValue(path + "resources.limits.cpu"));
    }
}
