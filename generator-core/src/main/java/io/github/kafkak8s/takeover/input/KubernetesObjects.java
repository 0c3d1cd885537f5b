package io.github.kafkak8s.takeover.input;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.records.Spelling;
import io.github.kafkak8s.yaml.ForeignYaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code kubectl get … -o yaml} or {@code helm get manifest} printed. An object is known by its API group, kind, namespace and name.
 */
public final class KubernetesObjects {
    /** What prints all that an import reads of an installation without an operator, up to its namespace. */
    public static final String EXPORT =
            "kubectl get statefulset,deployment,service,configmap,pvc,networkpolicy -o yaml -n ";

    /** What to do about an input beyond the limits of size. */
    public static final String EXPORT_LESS =
            "Export only Kafka's namespace, without -A. If that is still too large, select Kafka's"
                    + " objects by a label, such as -l app.kubernetes.io/instance=NAME, or name them, as in statefulset/NAME service/NAME.";

    /** Kubernetes' own notes in the metadata, which say nothing about how somebody installed something, and which nobody can apply. */
    public static final Set<String> NOTES = Set.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "finalizers",
            "generateName",
            "generation",
            "managedFields",
            "ownerReferences",
            "resourceVersion",
            "selfLink",
            "uid");

    /** Names get into commands: none that a shell takes for something else. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

    private static final Pattern CORE = Pattern.compile("v1");
    private static final Pattern APPS = Pattern.compile("(apps|extensions)/.*");
    private static final Pattern COLLECTED = Pattern.compile("kafka-k8s/v1");
    private static final Pattern STRIMZI = Pattern.compile("kafka\\.strimzi\\.io/[a-z0-9]+");

    /** The kinds that an import reads, each with its {@code apiVersion}. Other API groups have kinds with the same names. */
    private static final Map<String, Pattern> KINDS = Map.ofEntries(
            Map.entry("ConfigMap", CORE),
            Map.entry("PersistentVolumeClaim", CORE),
            Map.entry("Service", CORE),
            Map.entry("Deployment", APPS),
            Map.entry("StatefulSet", APPS),
            Map.entry("NetworkPolicy", Pattern.compile("(networking\\.k8s\\.io|extensions)/.*")),
            Map.entry("Kafka", STRIMZI),
            Map.entry("KafkaNodePool", STRIMZI),
            Map.entry("KafkaTopic", STRIMZI),
            Map.entry("Kafkacluster", Pattern.compile(".*")),
            Map.entry("Collection", COLLECTED),
            Map.entry("RunningPod", COLLECTED));

    private final List<Field> all;
    private final String namespace;
    private final Map<String, List<Field>> byKind;
    private final Map<String, Field> byPath = new HashMap<>();

    private KubernetesObjects(List<Field> all, String namespace) {
        this.all = all;
        this.namespace = namespace;
        byKind = all.stream()
                .filter(KubernetesObjects::isRead)
                .collect(Collectors.groupingBy(object -> object.text("kind")));
        byKind.values().stream()
                .flatMap(List::stream)
                .filter(object -> namespaceOf(object).equals(namespace))
                .forEach(object -> byPath.put(object.path(), object));
    }

    /** Each is named by its kind and name. */
    public List<Field> all() {
        return all;
    }

    /** That of the objects that name none. */
    public String namespace() {
        return namespace;
    }

    /**
     * Reads all documents, and the elements of lists.
     *
     * @param namespace of the objects that name none; if absent, the only one that others name, or {@code default}
     * @throws ImportException if the text is not what kubectl prints, or has a Secret
     */
    public static KubernetesObjects of(String yaml, Optional<String> namespace) {
        List<Field> all = new ArrayList<>();
        Documents.of(yaml).forEach(document -> add(document, all));
        List<String> named = all.stream()
                .flatMap(object -> object.given("metadata", "namespace").stream())
                .distinct()
                .toList();
        KubernetesObjects objects =
                new KubernetesObjects(all, namespace.orElse(named.size() == 1 ? named.get(0) : "default"));
        objects.refuseRepeated();
        return objects;
    }

    private static void add(ForeignYaml.Part object, List<Field> all) {
        String kind = object.at("kind").text();
        if (object.entries().containsKey("items")) {
            if (!kind.endsWith("List")) {
                throw new ImportException("The input is cut off: the list that starts at line " + object.line()
                        + " lacks \"kind: List\", which kubectl prints last. Export the objects again.");
            }
            object.at("items").items().forEach(item -> add(item, all));
            return;
        }
        if (kind.equals("Secret")) {
            throw new ImportException("The input contains a Secret at line " + object.line()
                    + ", and import needs no Secrets. Delete the file, and use the output of " + EXPORT + "NAMESPACE.");
        }
        if (kind.isEmpty()) {
            throw new ImportException("The YAML at line " + object.line()
                    + " of the input is not a Kubernetes object. import cannot read chart values."
                    + " Use the output of " + EXPORT + "NAMESPACE.");
        }
        String name = object.at("metadata").at("name").text();
        Field field = Field.of(kind + " " + name, object);
        if ((isRead(field) && !NAME.matcher(name).matches()) || !kind.matches("[A-Za-z][A-Za-z0-9]*")) {
            throw new ImportException(
                    "The object at line " + object.line() + " of the input has an invalid kind or name: "
                            + Spelling.literal(field.path()) + ". Use the output of kubectl get … -o yaml.");
        }
        all.add(field);
    }

    /** Either of two could be the older one. */
    private void refuseRepeated() {
        Map<String, Field> seen = new HashMap<>();
        for (Field object : all) {
            Field first = isRead(object) ? seen.put(namespaceOf(object) + " " + object.path(), object) : null;
            if (first != null) {
                throw new ImportException("The input contains " + object.path() + " twice, at lines " + first.line()
                        + " and " + object.line()
                        + ". Export the objects again, and write the file with > instead of >>.");
            }
        }
    }

    /** Whether an import reads objects of its kind and API group. */
    public static boolean isRead(Field object) {
        Pattern apiVersion = KINDS.get(object.text("kind"));
        return apiVersion != null
                && apiVersion.matcher(object.text("apiVersion")).matches();
    }

    /** Whether {@code collect.sh} made an object of its own facts. */
    public static boolean isCollected(Field object) {
        return COLLECTED.matcher(object.text("apiVersion")).matches();
    }

    /** Whether kafka-k8s rendered an object, for example in an earlier attempt at the takeover. */
    public static boolean isGenerated(Field object) {
        return object.text("metadata", "labels", Labels.MANAGED_BY).equals("kafka-k8s");
    }

    public String namespaceOf(Field object) {
        return object.given("metadata", "namespace").orElse(namespace);
    }

    /** Those that an object can refer to, which are those of its namespace. */
    public KubernetesObjects around(Field object) {
        String own = namespaceOf(object);
        return new KubernetesObjects(
                all.stream().filter(other -> namespaceOf(other).equals(own)).toList(), own);
    }

    /** Those of a kind that an import reads. */
    public Stream<Field> ofKind(String kind) {
        return byKind.getOrDefault(kind, List.of()).stream();
    }

    /** One of {@link #namespace}, by kind and name. */
    public Optional<Field> find(String kind, String name) {
        return Optional.ofNullable(byPath.get(kind + " " + name));
    }
}
