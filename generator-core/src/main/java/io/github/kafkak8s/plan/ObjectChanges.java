package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.objects.ImmutableFields;
import io.github.kafkak8s.changes.running.RenderedObjects;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.plan.ObjectChange.Role;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What Kubernetes does with each object that differs. */
final class ObjectChanges {
    /** What pods read when they start. */
    private static final Set<String> FILES = Set.of("ConfigMap", "Secret");

    /** How many entries a row names, because a comment in a pull request has a size limit. */
    private static final int NAMED = 10;

    private ObjectChanges() {}

    /** In the order of kinds and names. */
    static List<ObjectChange> between(RenderedObjects before, RenderedObjects after) {
        Set<RenderedObjects.Id> all = new TreeSet<>(before.byId().keySet());
        all.addAll(after.byId().keySet());
        Set<String> claims = runningClaims(before);
        List<ObjectChange> changes = new ArrayList<>();
        for (RenderedObjects.Id id : all) {
            Part was = before.byId().get(id);
            Part is = after.byId().get(id);
            if (was == null) {
                changes.add(new ObjectChange(
                        Effect.DYNAMIC,
                        id,
                        id.kind().equals("PersistentVolumeClaim") && claims.contains(id.namespace() + "/" + id.name())
                                ? "already exists, keeps its data, and becomes part of the manifests"
                                : "is new"));
            } else if (is == null) {
                changes.add(new ObjectChange(Effect.NONE, id, stays(was) + stops(id, was)));
            } else if (!was.equals(is)) {
                changes.add(change(id, was, is));
            }
        }
        return changes;
    }

    /** The claims that StatefulSets have created for their pods, as {@code namespace/name}. */
    private static Set<String> runningClaims(RenderedObjects before) {
        Set<String> claims = new HashSet<>();
        for (RunningSet set : RunningCluster.of(before).sets().values()) {
            for (int ordinal = 0; ordinal < set.pods(); ordinal++) {
                set.claims(ordinal).forEach(claim -> claims.add(set.namespace() + "/" + claim));
            }
        }
        return claims;
    }

    private static String stays(Part removed) {
        Part annotations = removed.at("metadata", "annotations");
        boolean isKept = annotations.at(PruneAnnotations.FLUX).text().equals("disabled")
                && annotations.at(PruneAnnotations.ARGO_CD).text().contains("Prune=false");
        return "stays until you delete it"
                + (isKept ? ", because Argo CD and Flux do not prune it" : " or a GitOps tool prunes it");
    }

    private static String stops(RenderedObjects.Id id, Part removed) {
        boolean isOfBrokers =
                removed.at("metadata", "labels", Labels.COMPONENT).text().startsWith("broker");
        return id.kind().equals("StatefulSet") ? "; its " + (isOfBrokers ? "brokers" : "pods") + " then stop" : "";
    }

    private static ObjectChange change(RenderedObjects.Id id, Part was, Part is) {
        boolean isOfJobs =
                Labels.isOfJobs(is.at("metadata", "labels", Labels.COMPONENT).text());
        if (id.kind().equals("Job") && isOfJobs) {
            return new ObjectChange(Effect.DYNAMIC, id, "runs again", Role.JOB);
        }
        List<String> immutable = ImmutableFields.changed(id.kind(), was, is);
        List<String> pods = restarts(id, was, is);
        if (!immutable.isEmpty()) {
            return new ObjectChange(
                    Effect.RECREATION,
                    id,
                    "must be deleted first, because of changes to " + String.join(", ", immutable)
                            + (pods.isEmpty() ? "" : "; pods restart"),
                    pods,
                    Role.OTHER);
        }
        String size = size(was, is);
        if (!pods.isEmpty()) {
            return new ObjectChange(
                    Effect.ROLLING_RESTART,
                    id,
                    size + "pods restart",
                    pods,
                    size.isEmpty() ? Role.RESTART : Role.OTHER);
        }
        if (!size.isEmpty()) {
            return new ObjectChange(Effect.DYNAMIC, id, size.replace(", ", ""));
        }
        Set<String> fields = was.differences(is);
        if (fields.equals(Set.of("metadata"))) {
            return new ObjectChange(Effect.NONE, id, "labels or annotations change", Role.METADATA);
        }
        if (FILES.contains(id.kind()) && isOfJobs) {
            return new ObjectChange(
                    Effect.DYNAMIC,
                    id,
                    "a Job applies it" + entries(was.at("data"), is.at("data")),
                    id.name().endsWith("-program") ? Role.OTHER : Role.JOB_INPUT);
        }
        if (!is.at("metadata", "labels", "grafana_dashboard").isEmpty()) {
            return new ObjectChange(Effect.NONE, id, "the Grafana dashboard changes");
        }
        if (FILES.contains(id.kind())) {
            return new ObjectChange(
                    Effect.NONE,
                    id,
                    "pods read it when they start",
                    is.at("data", RenderedFormat.FILE).isEmpty() ? Role.OTHER : Role.POD_FILES);
        }
        fields.remove("metadata");
        if (fields.remove("spec")) {
            fields.addAll(was.at("spec").differences(is.at("spec")));
        }
        return new ObjectChange(
                Effect.DYNAMIC,
                id,
                "changes to " + String.join(", ", fields),
                isOfJobs && id.kind().equals("Role") ? Role.JOB_INPUT : Role.OTHER);
    }

    /** Each topic and each application is an entry, so a reviewer sees which of them the change concerns. */
    private static String entries(Part was, Part is) {
        Map<String, List<String>> byKind = new TreeMap<>();
        for (String key : was.differences(is)) {
            String kind = was.at(key).isEmpty() ? "added" : is.at(key).isEmpty() ? "no longer listed" : "changed";
            byKind.computeIfAbsent(kind, unused -> new ArrayList<>()).add(key);
        }
        return byKind.entrySet().stream()
                .map(keys -> "; " + keys.getKey() + ": " + some(keys.getValue()))
                .collect(Collectors.joining());
    }

    private static String some(List<String> names) {
        return names.size() <= NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED)) + " and " + (names.size() - NAMED) + " more";
    }

    private static String size(Part was, Part is) {
        Part old = was.at("spec", "replicas");
        Part now = is.at("spec", "replicas");
        return old.equals(now)
                ? ""
                : "scales from " + old.text() + " to " + now.text()
                        + (now.text().equals("1") ? " pod, " : " pods, ");
    }

    /** A StatefulSet's controller begins with the last pod. That of a Deployment replaces one whose name nobody knows. */
    private static List<String> restarts(RenderedObjects.Id id, Part was, Part is) {
        boolean rolls = Set.of("StatefulSet", "Deployment").contains(id.kind())
                && !was.at("spec", "template").equals(is.at("spec", "template"));
        List<String> pods = new ArrayList<>();
        if (rolls && id.kind().equals("Deployment")) {
            pods.add(id.name());
        } else if (rolls) {
            int both = Math.min(
                    was.at("spec", "replicas").number(1),
                    is.at("spec", "replicas").number(1));
            for (int ordinal = both - 1; ordinal >= 0; ordinal--) {
                pods.add(id.name() + "-" + ordinal);
            }
        }
        return pods;
    }
}
