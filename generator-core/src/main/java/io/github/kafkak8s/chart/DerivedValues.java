package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.discovery.Named;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.frame.OmittedKeys;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.switches.Switches;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.GlobalValues;
import io.github.kafkak8s.chart.values.ImageValues;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.provisioning.RebalancingFile;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.ProvisioningPods;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Replication;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.resources.pod.PodSpecs;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** What follows from several values: each row says in Java what a template of the chart's frame says in Helm. */
final class DerivedValues {
    /** End of the names of templates that a value can replace. */
    static final String AFFINITY = ".affinity";

    /** The other files are the same for all Kafka pods. */
    private static final Set<String> OF_ONE_ROLE = Set.of(
            "certificates.sh",
            "facts.properties",
            "functions.sh",
            "guard.sh",
            "jmx-exporter.yaml",
            "ready.sh",
            "refuse-copy.sh",
            "server.properties",
            "start.sh",
            "stop.sh",
            "zoo.cfg");

    private final Switches switches;
    private final KafkaCluster base;
    private final Layout layout;
    private final HelmExpressions helm;
    private final String prefix;
    private final ChartDocuments documents;
    private final Map<String, String> digests = new ConcurrentHashMap<>();
    private final List<Derived<KafkaCluster>> rows = new ArrayList<>();

    /** @param prefix of the names of the chart's named templates */
    DerivedValues(KafkaCluster described, String prefix, ChartDocuments documents) {
        this.switches = new Switches(described);
        this.base = switches.fully();
        this.layout = Layout.of(base);
        this.helm = new HelmExpressions(layout, OfferedValues.of(described), "$");
        this.prefix = prefix;
        this.documents = documents;
    }

    /** @param named what {@link #named} returned: each text of several lines has a checksum */
    List<Derived<KafkaCluster>> rows(List<Named<KafkaCluster>> named) {
        images();
        rows.add(new Derived<>(
                "include \"" + prefix + ".pullSecrets\" $ | fromJsonArray",
                "pull secrets",
                Type.LIST,
                cluster -> cluster.pods().imagePullSecrets()));
        for (PodSet.Kind kind : GlobalValues.withStorageClass(base)) {
            row(
                    "storageClass",
                    "(list $ $.Values." + ChartValues.section(kind) + "storage)",
                    Type.OPTIONAL,
                    cluster -> GlobalValues.storageClass(cluster, kind));
        }
        rows.addAll(DerivedResources.rows(layout, prefix));
        if (layout.isWithKRaft() && base.clusterId().isEmpty()) {
            row("clusterId", "$", Type.TEXT, Names::clusterId);
        }
        if (helm.isValue("service.name")) {
            rows.add(new Derived<>(
                    "include \"" + prefix + ".bootstrap\" $",
                    "name of the bootstrap Service",
                    Type.LABEL,
                    Names::bootstrapService));
        }
        if (layout.hasAcls()) {
            row(
                    "superUsers",
                    "$",
                    Type.TEXT,
                    cluster -> PropertiesText.escape(TlsConfig.superUsers(Layout.of(cluster))));
        }
        topics();
        rows.addAll(DerivedMonitoring.rows(layout, helm, prefix));
        rows.addAll(DerivedListeners.rows(layout, helm, prefix));
        rows.addAll(DerivedUsers.rows(layout, helm, prefix));
        rows.addAll(switches.derived(prefix));
        replication();
        settings(".settings", EffectiveConfig::ofBrokers, ServerProperties.PLACED);
        OmittedKeys.of(base)
                .forEach(
                        (component, keys) -> settings("." + component + ".settings", EffectiveConfig::ofBrokers, keys));
        if (layout.controllers().isPresent()) {
            settings(".controller.settings", EffectiveConfig::ofControllers, ServerProperties.PLACED);
        }
        named.forEach(this::checksum);
        return rows;
    }

    /** The named templates: parts of pods and labels that several objects have, and the files of ConfigMaps. */
    List<Named<KafkaCluster>> named() {
        List<Named<KafkaCluster>> named = new ArrayList<>();
        jobs(named);
        named.add(new Named<>(
                prefix + ".pod",
                cluster -> Yaml.tree(PodSpecs.of(Layout.of(cluster).brokers()).build())));
        for (PodSet podSet : layout.podSets()) {
            if (podSet.pool().isEmpty()) {
                named.add(new Named<>(
                        prefix + "." + podSet.component() + AFFINITY,
                        ChartDocuments.ofPods(
                                podSet.component(), same -> documents.affinity(same.cluster(), same.component()))));
            }
        }
        for (PodSet podSet : layout.podSets()) {
            String component = podSet.component();
            String name = prefix + "." + component;
            labels(named, component);
            for (String file : documents.configFiles(base, component).keySet()) {
                if (OF_ONE_ROLE.contains(file)) {
                    named.add(new Named<>(
                            name + "." + file,
                            ChartDocuments.ofPods(
                                    component,
                                    same -> documents
                                            .configFiles(same.cluster(), component)
                                            .get(file))));
                } else if (component.equals(PodSet.Kind.BROKER.component())) {
                    named.add(new Named<>(
                            prefix + ".files." + file,
                            ChartDocuments.ofPods(
                                    component,
                                    same -> documents
                                            .configFiles(same.cluster(), component)
                                            .get(file))));
                }
            }
        }
        for (Companion<?> companion : CompanionPods.apart(layout)) {
            for (String file : CompanionPods.files(layout, companion).keySet()) {
                named.add(new Named<>(
                        prefix + "." + companion.name() + "." + file,
                        cluster -> CompanionPods.apart(Layout.of(cluster)).stream()
                                .filter(same -> same.name().equals(companion.name()))
                                .findFirst()
                                .map(same -> (Object) CompanionPods.files(Layout.of(cluster), same)
                                        .get(file))
                                .orElse(null)));
            }
        }
        labels(named, Labels.TOPICS);
        return named;
    }

    /** Parts of pods that several Jobs have. The Job that moves replicas needs fewer files than the one that makes topics. */
    private void jobs(List<Named<KafkaCluster>> named) {
        List<String> all = List.of("job.yaml", "replicas-job.yaml");
        List<String> ofTopics = List.of("job.yaml");
        named.add(ofJobs("podMetadata", all, pod -> ChartDocuments.part(pod, "metadata")));
        named.add(ofJobs("podSpec", ofTopics, pod -> ChartDocuments.part(pod, "spec"), "containers"));
        named.add(ofJobs("container", ofTopics, DerivedValues::container, "args"));
        named.add(ofJobs("program", all, DerivedValues::container, "args", "env", "volumeMounts"));
    }

    /** @param others fields that are not a part of the template */
    private Named<KafkaCluster> ofJobs(
            String name, List<String> files, UnaryOperator<Map<String, Object>> part, String... others) {
        return new Named<>(
                prefix + "." + Labels.TOPICS + "." + name,
                cluster -> documents
                        .podOfJob(cluster, files)
                        .map(part)
                        .map(fields -> {
                            fields.keySet().removeAll(Set.of(others));
                            return fields;
                        })
                        .orElse(null));
    }

    private static Map<String, Object> container(Map<String, Object> pod) {
        return Trees.map(((List<?>) ChartDocuments.part(pod, "spec").get("containers")).get(0));
    }

    private void labels(List<Named<KafkaCluster>> named, String component) {
        String name = prefix + "." + component;
        named.add(new Named<>(name + ".labels", cluster -> documents.labels(cluster, component)));
        named.add(new Named<>(name + ".selectorLabels", cluster -> Labels.selector(cluster, component)));
    }

    private void images() {
        for (ImageValues image : ImageValues.of(base)) {
            row(
                    "image",
                    "(list $ $.Values." + image.path() + ")",
                    Type.TEXT,
                    cluster -> image.get().apply(cluster).map(Image::reference).orElse(null));
        }
    }

    private void topics() {
        rows.add(new Derived<>(
                "include \"" + prefix + ".topics\" $ | fromJson",
                "topics",
                Type.MAP,
                Use.CONTENT,
                cluster -> TopicFiles.of(Layout.of(cluster))));
        row("brokerServers", "$", Type.TEXT, cluster -> ProvisioningPods.brokers(Layout.of(cluster)));
        if (helm.isValue("replicaCount")) {
            row("brokerIds", "(list $ \"all\")", Type.TEXT, cluster -> RebalancingFile.brokers(Layout.of(cluster)));
            row("brokerIds", "(list $ \"leaving\")", Type.TEXT, cluster -> RebalancingFile.leaving(Layout.of(cluster)));
        }
        if (helm.isValue("finalizedVersion")) {
            row(
                    "featureLevels",
                    "$",
                    Type.TEXT,
                    cluster -> cluster.provisioning()
                            .finalizedVersion()
                            .map(version -> FeaturesFile.levels(version.line()))
                            .orElse(null));
        }
        row(
                "bytes",
                "$.Values.rebalancing",
                Type.PLAIN,
                cluster -> cluster.provisioning()
                        .rebalancing()
                        .map(size -> (Object) Long.toString(size.bytes()))
                        .orElse(null));
    }

    private void replication() {
        for (String key : ServerProperties.replication(base).keySet()) {
            String factor = Replication.FACTOR_OF_MINIMUM.get(key);
            String operands = "(list $ \"" + key + "\"" + (factor == null ? "" : " \"" + factor + "\"") + ")";
            row(
                    factor == null ? "replicationFactor" : "minInsyncReplicas",
                    operands,
                    Type.TEXT,
                    cluster -> ServerProperties.replication(cluster).get(key));
        }
        String timeout = ServerProperties.ZOOKEEPER_TIMEOUT;
        String standard = ServerProperties.LONGER_ZOOKEEPER_TIMEOUT;
        rows.add(new Derived<>(
                "get (include \"" + prefix + ".config\" $ | fromJson) \"" + timeout + "\" | default \"" + standard
                        + "\"",
                timeout,
                Type.TEXT,
                cluster -> PropertiesText.escape(
                        cluster.brokers().config().settings().getOrDefault(timeout, standard))));
    }

    private void checksum(Named<KafkaCluster> file) {
        if (file.of().apply(base) instanceof String) {
            // Git on Windows checks templates out with CRLF. The files in pods have LF anyway.
            String sum = "regexReplaceAll `" + NoRestart.LINES + "` (include \"" + file.name()
                    + "\" $ | replace \"\\r\" \"\") \"\" | sha256sum";
            rows.add(new Derived<>(sum, "checksum", Type.TEXT, Use.ALWAYS, cluster -> {
                Object text = file.of().apply(cluster);
                return text == null
                        ? null
                        : digests.computeIfAbsent((String) text, whole -> Sha256.hex(NoRestart.without(whole)));
            }));
        }
    }

    private void row(String template, String operand, Type type, Function<KafkaCluster, Object> of) {
        rows.add(new Derived<>("include \"" + prefix + "." + template + "\" " + operand, template, type, of));
    }

    /** Without the keys that have a place of their own, or that the pods have otherwise. */
    private void settings(String template, Function<KafkaCluster, SortedMap<String, String>> of, Set<String> others) {
        String settings = "include \"" + prefix + template + "\" $ | fromJson";
        rows.add(new Derived<>(settings, "broker settings", Type.MAP, cluster -> {
            SortedMap<String, String> lines = of.apply(cluster);
            lines.keySet().removeAll(others);
            lines.replaceAll((key, value) -> PropertiesText.escape(value));
            return lines;
        }));
    }
}
