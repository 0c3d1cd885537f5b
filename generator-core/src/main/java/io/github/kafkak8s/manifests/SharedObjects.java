package io.github.kafkak8s.manifests;

import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the manifests of several clusters have in common and only one can have: objects, of which whoever applies both gives one cluster the
 * settings, voters and claims of the other; places of records; and addresses outside.
 */
public final class SharedObjects {
    private static final int NAMED = 3;

    private static final String ELSEWHERE =
            " If they run in different Kubernetes clusters, override kubernetesCluster() in both descriptions.";

    private static final String LOST_RECORDS =
            "they would overwrite each other's records. Give each cluster its own storage.";

    /** What a cluster has to itself without an object of that name, with the harm. Environments that build on one description easily keep it. */
    private static final Map<String, String> NAMES = Map.of(
            "volume claim",
            LOST_RECORDS,
            "directory",
            LOST_RECORDS,
            "host name",
            "clients would reach the wrong cluster's brokers. Give each cluster its own domain.",
            "node port",
            "Kubernetes would reject the Services of the cluster that you apply last. Give each cluster its own ports in Access.nodePorts(…).");

    private SharedObjects() {}

    /** What no two objects of a Kubernetes cluster share, or a name of {@link #NAMES}. The namespace is empty where the object belongs to none. */
    private record Id(String group, String kind, String namespace, String name) {
        private static Id of(Part object) {
            String version = object.at("apiVersion").text();
            return new Id(
                    version.substring(0, Math.max(0, version.indexOf('/'))),
                    object.at("kind").text(),
                    object.at("metadata", "namespace").text(),
                    object.at("metadata", "name").text());
        }

        private String place() {
            return (namespace.isEmpty() ? "" : namespace + "/") + name;
        }

        @Override
        public String toString() {
            return kind + " " + place();
        }
    }

    /**
     * What is wrong, with its fix, for each pair of clusters; nothing if each object belongs to one cluster. StorageClasses
     * and the like, which all namespaces see, may be shared if they are equal.
     *
     * @param manifests text by file name, by what messages call the cluster; from {@code Generator.manifests}
     */
    public static List<String> problems(Map<String, ? extends Map<String, String>> manifests) {
        Map<String, Map<Id, Part>> earlier = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        manifests.forEach((cluster, files) -> {
            Map<Id, Part> objects = objects(files);
            earlier.forEach((other, others) -> compare(other + " and " + cluster, others, objects, problems));
            earlier.put(cluster, objects);
        });
        return problems;
    }

    private static void compare(String both, Map<Id, Part> one, Map<Id, Part> other, List<String> problems) {
        List<String> replaced = new ArrayList<>();
        SortedMap<String, SortedSet<String>> names = new TreeMap<>();
        one.forEach((id, object) -> {
            if (!other.containsKey(id)) {
                return;
            }
            if (NAMES.containsKey(id.kind())) {
                names.computeIfAbsent(id.kind(), kind -> new TreeSet<>()).add(id.place());
            } else if (!id.namespace().isEmpty()) {
                replaced.add(id.toString());
            } else if (id.kind().equals("Namespace")) {
                problems.add(both + " both create the " + id
                        + ": deleting one cluster would also delete the other cluster's volume claims."
                        + " Create the Namespace separately, and use Namespace.existing(\"" + id.name()
                        + "\") in both descriptions.");
            } else if (!object.equals(other.get(id))) {
                problems.add(both + " render the " + id
                        + " differently, but a Kubernetes cluster can have only one with that name."
                        + " Describe it identically in both, or rename one.");
            }
        });
        if (!replaced.isEmpty()) {
            problems.add(both + " both render " + shortened(replaced)
                    + ": applying one cluster would overwrite the other cluster's objects."
                    + " Give one cluster different names or a different namespace." + ELSEWHERE);
        }
        names.forEach((kind, common) -> problems.add(both + " both use the " + kind + " "
                + shortened(List.copyOf(common)) + ": " + NAMES.get(kind) + ELSEWHERE));
    }

    private static String shortened(List<String> objects) {
        return objects.size() <= NAMED
                ? String.join(", ", objects)
                : String.join(", ", objects.subList(0, NAMED)) + " and " + (objects.size() - NAMED) + " more";
    }

    /** The last files first: they have the StatefulSets, which say most. */
    private static Map<Id, Part> objects(Map<String, String> files) {
        Map<Id, Part> objects = new LinkedHashMap<>();
        new TreeMap<>(files).descendingMap().forEach((file, text) -> {
            if (file.endsWith(".yaml") && !file.equals("kustomization.yaml")) {
                Part object = new Part(Yaml.readAll(text).get(0));
                names(object).forEach(name -> objects.put(name, object));
                // They name the cluster, or say what holds for all of its objects.
                objects.put(Id.of(object), object.without("metadata", "labels").without("metadata", "annotations"));
            }
        });
        return objects;
    }

    /** The {@link #NAMES} that an object takes. */
    private static Stream<Id> names(Part object) {
        Part spec = object.at("spec");
        String namespace = object.at("metadata", "namespace").text();
        Part disk = spec.at("local", "path");
        // Claims that somebody else made: others are objects of a cluster.
        Stream<Id> claims = spec.at("template", "spec", "volumes").items().stream()
                .map(volume -> volume.at("persistentVolumeClaim", "claimName"))
                .map(claim -> new Id("", "volume claim", namespace, claim.text()));
        Stream<Id> ports = spec.at("ports").items().stream().map(port -> name("node port", port.at("nodePort")));
        Stream<Id> hosts = spec.at("hostnames").items().stream().map(host -> name("host name", host));
        Stream<Id> others = Stream.of(
                name("host name", object.at("metadata", "annotations", Names.HOST_ANNOTATION)),
                name("directory", spec.at("hostPath", "path")),
                name("directory", disk.isEmpty() ? disk : new Part(disk.text() + " on " + nodes(spec))));
        return Stream.of(claims, ports, hosts, others)
                .flatMap(names -> names)
                .filter(id -> !id.name().isEmpty());
    }

    private static Id name(String kind, Part name) {
        return new Id("", kind, "", name.text());
    }

    /** Where a disk is. */
    private static String nodes(Part volume) {
        return volume.at("nodeAffinity", "required", "nodeSelectorTerms").items().stream()
                .flatMap(term -> term.at("matchExpressions").items().stream())
                .flatMap(expression -> expression.at("values").items().stream())
                .map(Part::text)
                .collect(Collectors.joining(", "));
    }
}
