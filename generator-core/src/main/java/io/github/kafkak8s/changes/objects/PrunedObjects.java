package io.github.kafkak8s.changes.objects;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.yaml.Part;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Objects with records or addresses that leave the folder while the cluster stays. GitOps tools that prune delete them, unless
 * the running object says otherwise; {@code kubectl apply} does not.
 */
public final class PrunedObjects {
    private static final List<String> PROGRAMS = List.of("CronJob", "Deployment", "PodMonitor", "PrometheusRule");
    private static final List<String> LIMITS = List.of("NetworkPolicy", "PodDisruptionBudget");

    private PrunedObjects() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        List<String> namespaces = pruned(before, after, "Namespace", "", List.of(before.namespace()));
        if (!namespaces.isEmpty()) {
            findings.refuse(refusal(before.name(), "namespace", "namespace", namespaces, ""));
        }
        if (before.name().equals(after.name())) {
            mirror(before, after, findings);
            programs(before, after, findings);
            limits(before, after, findings);
        }
        Set<String> taken = taken("Service", before, after);
        if (!taken.isEmpty()) {
            findings.first(
                    Effect.RECREATION,
                    "Kubernetes rejects a node port that another Service still uses. Delete the old Services first.",
                    delete("service", after, taken));
        }
        Set<String> routes = taken("TLSRoute", before, after);
        if (!routes.isEmpty()) {
            findings.first(
                    Effect.RECREATION,
                    "If two TLSRoutes have the same host name, the older one wins. Delete the old TLSRoutes first.",
                    delete("tlsroute", after, routes));
        }
        before.common(after).forEach((was, is) -> {
            List<String> claims = IntStream.range(0, Math.min(was.pods(), is.pods()))
                    .mapToObj(was::claims)
                    .flatMap(List::stream)
                    .toList();
            List<String> gone = pruned(before, after, "PersistentVolumeClaim", was.namespace(), claims);
            if (!gone.isEmpty()) {
                findings.refuse(refusal(was.name(), was.path() + ".storage", "pvc", gone, " -n " + was.namespace()));
            }
            services(before, after, was, is, taken, findings);
        });
    }

    /** The comparison runs in MirrorMaker's pod, so nothing shows afterwards which records are missing. */
    private static void mirror(RunningCluster before, RunningCluster after, Findings findings) {
        List<String> name = List.of(before.name() + "-" + MirrorMaker.NAME);
        if (!pruned(before, after, "Deployment", after.namespace(), name).isEmpty()) {
            findings.first(
                    Effect.ONE_WAY,
                    "Without MirrorMaker, nothing copies further records and offsets from the old cluster."
                            + " If clients still use the old cluster, switch them first; see docs/mirror-maker.md.");
        }
    }

    /** What goes on without its manifest: a page that people can open, alerts about metrics that are gone, or a daily comparison. */
    private static void programs(RunningCluster before, RunningCluster after, Findings findings) {
        for (String kind : PROGRAMS) {
            end(kind, object -> !object.at("spec", "suspend").text().equals("true"), before, after, findings);
        }
    }

    /** What still holds for pods that stay: a port that is closed, or a budget beside the user's own, with which no node can be drained. */
    private static void limits(RunningCluster before, RunningCluster after, Findings findings) {
        Set<String> components = Stream.concat(
                        before.common(after).keySet().stream().map(set -> set.label("component")),
                        after.objects().ofKind("Deployment").map(PrunedObjects::component))
                .collect(Collectors.toSet());
        for (String kind : LIMITS) {
            end(
                    kind,
                    object -> object.name().endsWith(Names.OF_EGRESS) || components.contains(component(object)),
                    before,
                    after,
                    findings);
        }
    }

    private static String component(Part object) {
        return object.at("metadata", "labels", Labels.COMPONENT).text();
    }

    private static void end(
            String kind, Predicate<Part> which, RunningCluster before, RunningCluster after, Findings findings) {
        List<String> names =
                before.objects().ofKind(kind).filter(which).map(Part::name).toList();
        for (String name : pruned(before, after, kind, after.namespace(), names)) {
            findings.afterwards(
                    Effect.NONE,
                    kind + " " + name
                            + ": is no longer in the manifests, but kubectl apply does not remove it. Delete it yourself.",
                    delete(kind.toLowerCase(Locale.ROOT), after, List.of(name)));
        }
    }

    private static String delete(String kind, RunningCluster cluster, Collection<String> names) {
        return "kubectl delete " + kind + " -n " + cluster.namespace() + " " + String.join(" ", names);
    }

    /** Objects with what a new one cannot have while they have it. */
    private static Set<String> taken(String kind, RunningCluster before, RunningCluster after) {
        Map<String, String> wanted = after.objects()
                .ofKind(kind)
                .filter(object -> !wanted(object).isEmpty())
                .collect(Collectors.toMap(PrunedObjects::wanted, Part::name, (one, other) -> one));
        return before.objects()
                .ofKind(kind)
                .filter(old -> !old.name().equals(wanted.getOrDefault(wanted(old), old.name())))
                .map(Part::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The node port or host name of an object, which no other can have. */
    private static String wanted(Part object) {
        return Stream.of(object.at("spec", "ports"), object.at("spec", "hostnames"))
                .flatMap(part -> part.items().stream().limit(1))
                .map(part -> part.at("nodePort").text() + part.text())
                .findFirst()
                .orElse("");
    }

    private static void services(
            RunningCluster before,
            RunningCluster after,
            RunningSet was,
            RunningSet is,
            Set<String> taken,
            Findings findings) {
        String headless = was.object().at("spec", "serviceName").text();
        List<String> names = before.objects()
                .ofKind("Service")
                .filter(service -> service.at("metadata", "labels", Labels.COMPONENT)
                        .text()
                        .equals(was.label("component")))
                .map(Part::name)
                .filter(name -> !taken.contains(name))
                .toList();
        Map<Boolean, List<String>> gone = pruned(before, after, "Service", was.namespace(), names).stream()
                .collect(Collectors.partitioningBy(
                        name -> leads(before.objects().find("Service", was.namespace(), name), is)));
        for (String name : gone.get(true)) {
            findings.first(
                    Effect.DYNAMIC,
                    "Service " + name + ": is still needed, but Helm and GitOps tools that prune"
                            + " would delete it immediately. Annotate it to keep it.",
                    "kubectl annotate service -n " + was.namespace() + " " + name + " " + PruneAnnotations.NEVER + " "
                            + PruneAnnotations.HELM + "=keep");
            findings.afterwards(
                    Effect.DYNAMIC,
                    "Service " + name + ": "
                            + (name.equals(headless)
                                    ? "pods that have not restarted need it for their DNS names. Delete it when all pods have restarted."
                                    : "clients may still connect to this name. Delete the Service when no client uses it."));
        }
        if (!gone.get(false).isEmpty()) {
            findings.afterwards(
                    Effect.NONE,
                    "Delete the Services whose broker or port was removed, because kubectl apply leaves them in place.",
                    delete("service", before, gone.get(false)));
        }
    }

    /** Whether a service still leads somewhere: to a pod that stays, and to one of its ports. */
    private static boolean leads(Part service, RunningSet set) {
        String pod = service.at("spec", "selector", Labels.POD_NAME).text();
        List<Part> ports = set.ports().stream().map(port -> port.at("name")).toList();
        return (pod.isEmpty()
                        || IntStream.range(0, set.pods()).mapToObj(set::pod).anyMatch(pod::equals))
                && service.at("spec", "ports").items().stream()
                        .map(port -> port.at("targetPort"))
                        .anyMatch(ports::contains);
    }

    private static List<String> pruned(
            RunningCluster before, RunningCluster after, String kind, String namespace, List<String> names) {
        return names.stream()
                .map(name -> before.objects().find(kind, namespace, name))
                .filter(object ->
                        !object.isEmpty() && after.objects().same(object).isEmpty())
                .filter(object -> object.at("metadata", "annotations", PruneAnnotations.FLUX)
                        .isEmpty())
                .map(Part::name)
                .toList();
    }

    private static Refusal refusal(String name, String path, String kind, List<String> objects, String option) {
        String all = kind + " " + String.join(" ", objects);
        return new Refusal(
                Harm.CLAIMS_DELETED,
                name,
                path,
                all,
                "nothing",
                "A GitOps tool that prunes would delete the removed objects, and your records with them.",
                "If you use such a tool, first run: kubectl annotate " + all + option + " " + PruneAnnotations.NEVER
                        + ".");
    }
}
