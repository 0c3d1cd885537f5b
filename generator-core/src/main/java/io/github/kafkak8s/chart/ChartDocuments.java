package io.github.kafkak8s.chart;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.github.kafkak8s.chart.frame.HelmTest;
import io.github.kafkak8s.chart.template.Actions;
import io.github.kafkak8s.chart.template.Raw;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.provisioning.Credentials;
import io.github.kafkak8s.resources.provisioning.Jobs;
import io.github.kafkak8s.resources.provisioning.Provisioners;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a chart's templates must render for a description: its objects as trees, in one file each, with the labels that
 * belong to Helm. The Namespace belongs to Helm's user. Objects that many descriptions share become trees only once.
 */
final class ChartDocuments {
    private static final String CHART_LABEL = "helm.sh/chart";
    private final String prefix;
    private final String version;
    private final boolean offersUsers;
    private final boolean countsBrokers;
    private final Function<KafkaCluster, ResourceSet> resources;
    /** By identity, because descriptions are large. */
    private final Map<KafkaCluster, SortedMap<String, List<Object>>> documents =
            Collections.synchronizedMap(new IdentityHashMap<>());

    private final Map<HasMetadata, Object> trees = new ConcurrentHashMap<>();

    /**
     * @param base the description whose chart it is
     * @param resources the objects of a description
     */
    ChartDocuments(KafkaCluster base, List<ChartValue> values, Function<KafkaCluster, ResourceSet> resources) {
        this.prefix = ChartValues.prefix(base);
        this.version = base.version().toString();
        this.offersUsers = base.chartSwitches().contains(ChartSwitch.TLS);
        this.countsBrokers = ChartValues.paths(values).contains("replicaCount");
        this.resources = resources;
    }

    /**
     * Renders descriptions on all cores. Decorations are code of users, which may not expect other threads: only the calling thread
     * runs them, for one description after the other.
     */
    List<Map<String, List<Object>>> render(List<KafkaCluster> clusters) {
        IdentityHashMap<KafkaCluster, ResourceSet> added = new IdentityHashMap<>();
        clusters.stream()
                .filter(cluster -> !documents.containsKey(cluster))
                .forEach(cluster -> added.put(cluster, resources.apply(cluster)));
        added.entrySet().parallelStream()
                .forEach(entry -> documents.put(
                        entry.getKey(), files(entry.getKey(), entry.getValue().objects())));
        return clusters.stream().<Map<String, List<Object>>>map(documents::get).toList();
    }

    /** The documents by the name of their template. Other threads may ask only for descriptions that are rendered. */
    private SortedMap<String, List<Object>> of(KafkaCluster cluster) {
        if (!documents.containsKey(cluster)) {
            render(List.of(cluster));
        }
        return documents.get(cluster);
    }

    private SortedMap<String, List<Object>> files(KafkaCluster cluster, List<HasMetadata> objects) {
        SortedMap<String, List<Object>> files = new TreeMap<>();
        List<HasMetadata> all = new ArrayList<>(objects);
        all.add(HelmTest.of(cluster));
        for (HasMetadata object : all) {
            if (!(object instanceof Namespace)) {
                String component = object.getMetadata().getLabels().get(Labels.COMPONENT);
                String folder = component == null ? "" : component + "/";
                files.computeIfAbsent(folder + fileName(cluster, object), name -> new ArrayList<>())
                        .add(trees.computeIfAbsent(object, this::tree));
            }
        }
        return files;
    }

    /** The files of a pod set's ConfigMap, by name. */
    Map<String, Object> configFiles(KafkaCluster cluster, String component) {
        return Trees.map(own(cluster, component, "configmap", PodSet::configMap).get("data"));
    }

    /** The field {@code affinity} of a pod set's pods, where they have it. */
    Map<String, Object> affinity(KafkaCluster cluster, String component) {
        Map<String, Object> pod =
                part(own(cluster, component, "statefulset", PodSet::name), "spec", "template", "spec");
        pod.keySet().retainAll(Set.of("affinity"));
        return pod;
    }

    /** The pod set's own object, among those that users may have added. */
    private Map<String, Object> own(
            KafkaCluster cluster, String component, String kind, Function<PodSet, String> name) {
        String own = podSet(cluster, component).map(name).orElseThrow();
        return of(cluster).get(component + "/" + kind + ".yaml").stream()
                .map(Trees::map)
                .filter(object -> Trees.map(object.get("metadata")).get("name").equals(own))
                .findFirst()
                .orElseThrow();
    }

    /** A function of the pods of a component, which yields null where a switch leaves them out. */
    static Function<KafkaCluster, Object> ofPods(String component, Function<PodSet, Object> of) {
        return cluster -> podSet(cluster, component).map(of).orElse(null);
    }

    private static Optional<PodSet> podSet(KafkaCluster cluster, String component) {
        return Layout.of(cluster).podSets().stream()
                .filter(same -> same.component().equals(component))
                .findFirst();
    }

    /** The pod in the first of these files of Jobs that a cluster has; empty if it has none of them. */
    Optional<Map<String, Object>> podOfJob(KafkaCluster cluster, List<String> files) {
        return files.stream()
                .map(file -> of(cluster).get(Labels.TOPICS + "/" + file))
                .filter(Objects::nonNull)
                .findFirst()
                .map(jobs -> part(jobs.get(0), "spec", "template"));
    }

    /** A map within an object. */
    static Map<String, Object> part(Object object, String... path) {
        Object tree = object;
        for (String field : path) {
            tree = Trees.map(tree).get(field);
        }
        return Trees.map(tree);
    }

    /** The labels of the objects of a component. */
    Map<String, Object> labels(KafkaCluster cluster, String component) {
        Map<String, Object> labels = new LinkedHashMap<>(Labels.selector(cluster, component));
        labels.putAll(cluster.metadata().labels());
        labels.put(Labels.MANAGED_BY, managedBy());
        labels.put(CHART_LABEL, chart());
        return labels;
    }

    private String fileName(KafkaCluster cluster, HasMetadata object) {
        String kind = object.getKind().toLowerCase(Locale.ROOT) + ".yaml";
        String name = object.getMetadata().getName();
        return ofListener(cluster, name)
                .map(listener -> countsBrokers && isRouteOfPool(cluster, object) ? listener + "-pools" : listener)
                .or(() -> object instanceof Service service ? Optional.of(purpose(cluster, service)) : Optional.empty())
                .or(() -> Optional.of("mesh").filter(mesh -> name.endsWith(Names.OF_MESH)))
                .or(() -> Optional.of("egress").filter(egress -> name.endsWith(Names.OF_EGRESS)))
                .or(() -> Provisioners.isMover(object) ? Optional.of("replicas") : Optional.empty())
                .or(() -> Credentials.isOfApplication(object) ? Optional.of("applications") : Optional.empty())
                .or(() -> object instanceof ConfigMap && Provisioners.isOwn(object)
                        ? Optional.of(name.substring(cluster.name().length() + 1))
                        : Optional.empty())
                .map(purpose -> purpose + "-" + kind)
                .orElse(kind);
    }

    /** The routes of pools have the labels of the other brokers, but the range over these brokers must have its file alone. */
    private static boolean isRouteOfPool(KafkaCluster cluster, HasMetadata object) {
        return object.getKind().equals("TLSRoute")
                && Layout.of(cluster).allBrokers().stream()
                        .filter(brokers -> brokers.pool().isPresent())
                        .anyMatch(pool -> object.getMetadata().getName().matches(pool.name() + "-[0-9]+-.+"));
    }

    /** Objects for clients outside: those of all brokers are in one file, where a range repeats them. */
    private static Optional<String> ofListener(KafkaCluster cluster, String object) {
        return cluster.listeners().stream()
                .filter(Listener::isOutside)
                .filter(listener -> object.matches(".+-([0-9]+|bootstrap)-" + listener.name()))
                .map(listener -> {
                    if (object.endsWith("-bootstrap-" + listener.name())) {
                        return listener.name() + "-bootstrap";
                    }
                    // Where a value chooses the type, node ports have little in common with load balancers.
                    boolean isChosen = cluster.chartSwitches().contains(ChartSwitch.EXTERNAL_ACCESS);
                    return listener.name()
                            + (isChosen && listener.access() instanceof Access.NodePorts ? "-nodeport" : "");
                })
                .findFirst();
    }

    /** What a service is for: pods have several. */
    private static String purpose(KafkaCluster cluster, Service service) {
        String name = service.getMetadata().getName();
        if (name.equals(Names.bootstrapService(cluster))) {
            return "bootstrap";
        }
        return "None".equals(service.getSpec().getClusterIP())
                ? "headless"
                // The name of the release differs.
                : name.startsWith(cluster.name() + "-")
                        ? name.substring(cluster.name().length() + 1)
                        : name;
    }

    private Object tree(HasMetadata object) {
        Object tree = Yaml.tree(object);
        managedByHelm(tree);
        Map<?, ?> metadata = (Map<?, ?>) ((Map<?, ?>) tree).get("metadata");
        if (metadata.get("labels") instanceof Map<?, ?> labels) {
            put(labels, CHART_LABEL, chart());
            // A release can keep an older Kafka by the tag of its image. Objects of users have other versions.
            if (version.equals(labels.get(Labels.VERSION))) {
                put(labels, Labels.VERSION, new Raw("{{ include \"" + prefix + ".version\" $ }}"));
            }
        }
        if (((Map<?, ?>) tree).get("data") instanceof Map<?, ?> files && files.containsKey(RenderedKeys.MOVER)) {
            put(files, RenderedKeys.MOVER, job("replicas"));
        }
        if (((Map<?, ?>) tree).get("binaryData") instanceof Map<?, ?> files) {
            Stream.of(ProgramJar.values())
                    .filter(program -> program.base64().equals(files.get(program.file())))
                    .forEach(program -> put(files, program.file(), ProgramsChart.content(program)));
        }
        if (offersUsers && object instanceof Role && Credentials.isOfApplication(object)) {
            // The range around it knows only the name and the namespace of each user.
            put(tree, "rules", new Raw("{{ include \"" + prefix + ".userRules\" (list $ " + Actions.KEY + ") }}"));
        }
        if (Jobs.isOwn(object)) {
            // It follows from the pod, which the values change.
            String component = object.getMetadata().getLabels().get(Labels.COMPONENT);
            put(metadata, "name", job(Provisioners.isMover(object) ? "replicas" : component));
        }
        return tree;
    }

    private void managedByHelm(Object tree) {
        if (tree instanceof Map<?, ?> map) {
            if (map.containsKey(Labels.MANAGED_BY)) {
                put(map, Labels.MANAGED_BY, managedBy());
            }
            map.values().forEach(this::managedByHelm);
        } else if (tree instanceof List<?> list) {
            list.forEach(this::managedByHelm);
        }
    }

    /** Trees are read from JSON, so their maps take anything. */
    @SuppressWarnings("unchecked")
    private static void put(Object map, String key, Object value) {
        ((Map<String, Object>) map).put(key, value);
    }

    private static Raw managedBy() {
        return new Raw("{{ $.Release.Service }}");
    }

    private Raw job(String of) {
        return new Raw("{{ include \"" + prefix + ".job\" (list $ \"" + of + "\") }}");
    }

    private Raw chart() {
        return new Raw("{{ include \"" + prefix + ".chart\" $ }}");
    }
}
