package io.github.kafkak8s.chart.switches;

import io.fabric8.kubernetes.api.model.Container;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.GroupChanges;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.ValueBuilder;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Containers;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.check.pods.JvmRules;
import io.github.kafkak8s.check.pods.MountRules;
import io.github.kafkak8s.check.pods.ResourceRules;
import io.github.kafkak8s.containers.PodAdditions;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Jvm;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.resources.NetworkPolicies;
import io.github.kafkak8s.resources.Services;
import io.github.kafkak8s.resources.pod.ExtraContainers;
import io.github.kafkak8s.resources.pod.QuotaLimits;
import io.github.kafkak8s.scripts.JvmOptions;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of {@link PodExtrasSwitch} for brokers or for controllers.
 *
 * @param described the pods, without any value
 */
record PodExtras(PodSet described) {
    static List<PodExtras> of(Layout layout) {
        return layout.podSets().stream()
                .filter(PodSet::isKafka)
                .map(PodExtras::new)
                .toList();
    }

    private String section() {
        return ChartValues.section(described.kind());
    }

    /** The chart's checks do not know the containers and volumes of a description. */
    private boolean offersAdditions() {
        return described.group().pods().additions().equals(Additions.none());
    }

    private boolean offersOptions() {
        return Set.of("", "$agent").contains(JvmOptions.ofKafka(described));
    }

    void rows(Rows all) {
        // The values in global change the images of added containers, so they must come later.
        Rows rows = all.before("global").in(section());
        if (!section().isEmpty() && all.has("controller.enabled")) {
            rows = rows.needing("controller.enabled");
        }
        ephemeral(
                rows.at("resources.requests.ephemeral-storage", "requested ephemeral storage")
                        .doc("Space on the node's disk to reserve for logs and emptyDir volumes."),
                301,
                Resources::ephemeralStorage);
        ephemeral(
                rows.at("resources.limits.ephemeral-storage", "limit of ephemeral storage")
                        .doc("Limit for that space. Kubernetes evicts a pod that exceeds the limit."),
                7001,
                Resources::ephemeralStorageLimit);
        String pods = described.component();
        if (offersOptions()) {
            rows.at("jvmOptions", "JVM options")
                    .doc(
                            "JVM options and system properties of each " + pods
                                    + ", such as [-javaagent:/opt/agent/agent.jar, -Dkey=value]. Probes and tools do not get them.")
                    .schema(
                            Schemas.listOf(
                                    Schemas.pattern(
                                            "^(" + JvmRules.SAFE + ")$",
                                            "one option of letters, digits and punctuation that a shell ignores, such as -XX:MaxDirectMemorySize=512m")))
                    .probes(List.of("-Dprobe=" + pods, "-Xss1m"), List.of("-javaagent:/" + pods + ".jar"), List.of())
                    .list(List.of(), changed((before, options) -> before.jvm(withOptions(before.jvm(), options))));
        }
        if (offersAdditions()) {
            additions(rows, pods);
        }
    }

    private void ephemeral(ValueBuilder row, int probe, Copy.Component<Resources, Optional<Size>> part) {
        int own = probe + section().length();
        row.schema(Schemas.OPTIONAL_BYTES)
                .probes(own + "Mi", own + "M")
                .optional(
                        part.apply(described.group().pods().resources()),
                        changed((before, size) -> Copy.with(
                                before,
                                PodSettings::resources,
                                Copy.with(before.resources(), part, size.map(Size::of)))));
    }

    private static Jvm withOptions(Jvm jvm, List<String> options) {
        SortedMap<String, String> properties = new TreeMap<>();
        options.stream()
                .filter(option -> option.startsWith("-D"))
                .forEach(option ->
                        properties.put(option.replaceFirst("-D([^=]*).*", "$1"), option.replaceFirst("[^=]*=?", "")));
        List<String> others =
                options.stream().filter(option -> !option.startsWith("-D")).toList();
        return Copy.with(Copy.with(jvm, Jvm::options, others), Jvm::systemProperties, properties);
    }

    private void additions(Rows rows, String pods) {
        rows.at("extraVolumes", "added volumes")
                .doc(
                        "Additional volumes of each " + pods
                                + " pod. Each has a name, and a configMap, secret, persistentVolumeClaim, or emptyDir with a sizeLimit.")
                .schema(Containers.volumesSchema())
                .probes(
                        List.of(
                                Map.of("name", pods + "-a", "emptyDir", Map.of("sizeLimit", "7Mi")),
                                Map.of("name", "b", "secret", Map.of("secretName", pods))),
                        List.of(Map.of("name", "c", "configMap", Map.of("name", pods))),
                        List.of())
                .trees(List.of(), added(Additions::volumes, Containers::volume));
        rows.at("extraVolumeMounts", "added mounts")
                .doc(
                        "Mounts of extraVolumes in the Kafka container. Each has a name and a mountPath, and can be readOnly.")
                .schema(Containers.mountsSchema())
                .probes(
                        List.of(
                                Map.of("name", "a", "mountPath", "/" + pods, "readOnly", false),
                                Map.of("name", "b", "mountPath", "/b", "readOnly", true)),
                        List.of(Map.of("name", "c", "mountPath", "/opt/" + pods, "readOnly", false)),
                        List.of())
                .trees(List.of(), added(Additions::mounts, Containers::mount));
        rows.at("initContainers", "added init containers")
                .doc(
                        "Additional init containers of each " + pods
                                + " pod. Each has a name, an image with a version tag, and resources.limits.memory."
                                + " It can also have command, args, env, envFrom, imagePullPolicy and volumeMounts. Its root file system is read-only.")
                .schema(Containers.schema())
                .probes(List.of(probe(pods + "-d"), probe("e")), List.of(probe(pods + "-f")), List.of())
                .trees(List.of(), added(Additions::initContainers, Containers::container));
        rows.at("sidecars", "added containers")
                .doc("Additional containers of each " + pods
                        + " pod, with the fields of initContainers. They can also have ports, which are open to all clients."
                        + " While a sidecar does not run, its pod is not ready.")
                .schema(Containers.schema())
                .probes(
                        List.of(probe(pods + "-g", 7001, 7002), probe("h")),
                        List.of(probe(pods + "-i")),
                        List.of(probe(pods + "-j", 7003 + section().length())),
                        List.of())
                .trees(List.of(), added(Additions::containers, Containers::container));
    }

    private static Map<String, Object> probe(String name, int... ports) {
        return Map.of(
                "name",
                name,
                "image",
                "probe.example.com/" + name + ":1",
                "resources",
                Map.of("limits", Map.of("memory", "33Mi")),
                "ports",
                IntStream.of(ports)
                        .mapToObj(port -> Map.of("name", "port-" + port, "containerPort", (long) port))
                        .toList());
    }

    private <T> BiFunction<KafkaCluster, List<?>, KafkaCluster> added(
            Copy.Component<Additions, List<T>> part, Function<Map<String, Object>, T> read) {
        return changed((before, trees) -> before.additions(Copy.with(
                before.additions(), part, Trees.maps(trees).stream().map(read).toList())));
    }

    private <T> BiFunction<KafkaCluster, T, KafkaCluster> changed(BiFunction<PodSettings, T, PodSettings> change) {
        return (cluster, setting) -> GroupChanges.change(
                cluster, described.kind(), group -> group.pods(change.apply(group.pods(), setting)));
    }

    void derived(DerivedRows rows) {
        String operands = "(list $ " + ("$.Values." + section()).replaceFirst("[.]$", "") + ")";
        if (offersOptions()) {
            rows.add(
                    rows.include("jvmOptions", operands),
                    "JVM options",
                    Type.OPTIONAL,
                    Use.FALLBACK,
                    of(JvmOptions::ofKafka));
        }
        if (!offersAdditions()) {
            return;
        }
        String all = "(" + rows.include("extras", operands) + " | fromJson).";
        rows.add(
                all + "mounts",
                "added mounts",
                Type.TREES,
                Use.CONTENT,
                of(pods -> Yaml.tree(ExtraContainers.mounts(additions(pods).mounts()))));
        rows.add(
                all + "initContainers",
                "added init containers",
                Type.TREES,
                Use.CONTENT,
                of(pods -> completed(pods, ExtraContainers.first(additions(pods).initContainers()))));
        rows.add(
                all + "sidecars",
                "added containers",
                Type.TREES,
                Use.CONTENT,
                of(pods -> completed(pods, ExtraContainers.of(additions(pods).containers()))));
        rows.add(
                all + "ports",
                "ports of added containers",
                Type.TREES,
                Use.CONTENT,
                of(pods -> Yaml.tree(Services.ofAddedContainers(pods))));
        rows.add(
                all + "ingress",
                "ports of added containers",
                Type.TREES,
                Use.CONTENT,
                of(pods -> Port.of(additions(pods)).isEmpty()
                        ? List.of()
                        : Yaml.tree(List.of(NetworkPolicies.ofAddedPorts(pods)))));
        if (section().isEmpty()
                && rows.isValue("rack.enabled")
                && rows.isValue("rack.image.tag")
                && rows.isValue("metrics.enabled")
                && rows.cluster().metrics() instanceof Metrics.JavaAgent) {
            // Discovery itself combines at most two conditions.
            rows.add(
                    "or $.Values.rack.enabled $.Values.metrics.enabled $.Values.initContainers",
                    "init containers",
                    Type.FLAG,
                    Use.FALLBACK,
                    of(pods -> !PodAdditions.of(pods).initContainers().isEmpty()));
        }
    }

    private static Additions additions(PodSet pods) {
        return pods.group().pods().additions();
    }

    private static Object completed(PodSet pods, List<Container> containers) {
        containers.forEach(container -> QuotaLimits.complete(pods.cluster(), container));
        return Yaml.tree(containers);
    }

    /** A function of these pods, which yields null where a switch leaves them out. */
    private Function<Layout, Object> of(Function<PodSet, Object> of) {
        return layout -> layout.podSets().stream()
                .filter(same -> same.kind() == described.kind())
                .findFirst()
                .map(of)
                .orElse(null);
    }

    /** What the checks in {@code pod-extras.tpl} know about these pods. */
    Map<String, Object> variables() {
        Additions ofFeatures = PodAdditions.ofFeatures(described);
        List<String> taken = new ArrayList<>(MountRules.taken(described));
        taken.addAll(described.image().volumes());
        return Map.of(
                "path",
                section(),
                "section",
                (".Values." + section()).replaceFirst("[.]$", ""),
                "hasAdditions",
                offersAdditions(),
                "containers",
                ofFeatures.containers().stream().map(ExtraContainer::name).toList(),
                "ports",
                Stream.concat(described.ports().stream(), Port.of(ofFeatures).stream())
                        .toList(),
                "taken",
                taken.stream().distinct().toList(),
                "readable",
                PodNames.readable(described),
                "ephemeral",
                ResourceRules.ephemeralBytes(described));
    }
}
