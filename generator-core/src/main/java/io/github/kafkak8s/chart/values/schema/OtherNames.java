package io.github.kafkak8s.chart.values.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names of values in other charts: the schema refuses them, and says what to write instead. */
public final class OtherNames {
    /** The successors, some with an example. Controllers and ZooKeeper have these values in sections of their own. */
    private static final Map<String, String> RENAMED = new TreeMap<>(Map.ofEntries(
            Map.entry("configurationOverrides", "config"),
            Map.entry("extraConfig", "config, which is a map such as {num.partitions: 6}"),
            Map.entry("extraDeploy", "extraObjects"),
            Map.entry("extraEnvVars", "env, which is a map such as {TZ: Etc/UTC}"),
            Map.entry("extraEnvVarsSecret", "envFromSecrets, which is a list"),
            Map.entry("heapOpts", "heap, which is a size such as 4Gi"),
            Map.entry("image.pullSecrets", "imagePullSecrets"),
            Map.entry("loglevel", "logLevel"),
            Map.entry("nameOverride", "fullnameOverride"),
            Map.entry("pdb", "podDisruptionBudget"),
            Map.entry("persistence", "storage"),
            Map.entry("podAntiAffinityPreset", "podAntiAffinity, which is one of required, preferred or none"),
            Map.entry("provisioning", "topics, which is a list such as [{name: orders, partitions: 6}]"),
            Map.entry("replicas", "replicaCount"),
            Map.entry("resourcesPreset", "resources"),
            Map.entry("storage.storageClass", "storage.className"),
            Map.entry("storage.storageClassName", "storage.className"),
            Map.entry("storageClass", "storage.className"),
            Map.entry("topologySpreadConstraints", "topologySpread, which is true or false")));

    private static final String FIXED =
            "removed, because it is fixed in this chart (see its README.md). Change the Java description, and generate the chart again";
    private static final String ON_OPENSHIFT =
            "removed, because the security context is fixed in the chart. On OpenShift, set openshift to true";
    private static final List<String> WITHOUT_VALUE = List.of(
            "auth",
            "broker",
            "containerSecurityContext",
            "externalAccess",
            "extraVolumes",
            "initContainers",
            "podSecurityContext",
            "sasl",
            "sidecars",
            "tls",
            "metrics",
            "replicas");

    private OtherNames() {}

    /** Completes the schema of all values. */
    public static void refuse(Map<String, Object> root) {
        for (String section : List.of("", "controller.", "zookeeper.")) {
            RENAMED.forEach((other, name) -> {
                if (find(root, section + name.split("[,:]", 2)[0]) != null) {
                    refuse(root, section + other, Schemas.never("renamed to " + section + name));
                }
            });
            refuse(root, section + "replicaCount", Schemas.never(FIXED));
        }
        boolean isForOpenShift = find(root, "openshift") != null;
        for (String other : WITHOUT_VALUE) {
            String reason = other.equals("broker")
                    ? "removed, because broker values are at the top level. For example, use resources instead of broker.resources"
                    : isForOpenShift && other.endsWith("SecurityContext") ? ON_OPENSHIFT : FIXED;
            refuse(root, other, Schemas.never(reason));
        }
        String moved = "moved to listeners.NAME.peers, for each listener. Set this value to null";
        refuse(root, "networkPolicy.clientPeers", Schemas.ordered("enum", Arrays.asList(moved, null)));
    }

    /** Does nothing if the chart has such a value, or no such section. */
    private static void refuse(Map<String, Object> root, String path, Map<String, Object> schema) {
        int dot = path.lastIndexOf('.');
        Map<String, Object> section = dot < 0 ? root : find(root, path.substring(0, dot));
        if (section != null) {
            Schemas.fields(section.get("properties")).putIfAbsent(path.substring(dot + 1), schema);
        }
    }

    /** The schema of a value or a section; null if the chart has none. */
    private static Map<String, Object> find(Map<String, Object> root, String path) {
        Map<String, Object> at = root;
        for (String key : path.split("[.]", -1)) {
            at = at == null || at.get("properties") == null
                    ? null
                    : Schemas.fields(Schemas.fields(at.get("properties")).get(key));
        }
        return at;
    }
}
