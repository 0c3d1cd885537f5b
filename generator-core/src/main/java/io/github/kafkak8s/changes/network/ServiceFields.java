package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes of Services and of the mesh that Kubernetes rejects, or that clients notice although the brokers advertise the same addresses. */
record ServiceFields(RunningCluster before, RunningCluster after, Findings findings) {

    void check() {
        recreate(
                (was, is) -> isBalancer(was)
                        && isBalancer(is)
                        && !was.at("spec", "loadBalancerClass").equals(is.at("spec", "loadBalancerClass")),
                "Kubernetes does not update loadBalancerClass. Delete these Services, then apply.");
        recreate(
                (was, is) -> !primary(was).isEmpty()
                        && !primary(is).isEmpty()
                        && !primary(was).equals(primary(is)),
                "Kubernetes does not update the first IP family. Delete these Services, then apply.");
        recreate(
                (was, is) -> primary(was).isEmpty() && !primary(is).isEmpty(),
                "Kubernetes does not update the first IP family. Only if the running Services have another first IP family"
                        + " than ipFamilies(…), delete them before you apply.");
        before.objects().ofKind("Service").filter(this::isAdmitted).forEach(this::entrance);
        before.objects()
                .ofKind("NetworkPolicy")
                .filter(this::losesTunnel)
                .findFirst()
                .ifPresent(policy -> findings.first(
                        Effect.ONE_WAY,
                        "networking.mesh: the NetworkPolicies no longer allow port " + tunnel(policy)
                                + ", at which pods in the previous service mesh receive all connections."
                                + " Remove the pods from that mesh before you apply, or the cluster stops."));
    }

    private boolean losesTunnel(Part policy) {
        String name = policy.name();
        return name.endsWith(Names.OF_MESH)
                && !tunnel(policy).isEmpty()
                && !tunnel(policy).equals(tunnel(after.objects().same(policy)))
                && !after.objects()
                        .find("NetworkPolicy", after.namespace(), name.substring(0, name.lastIndexOf('.')))
                        .isEmpty();
    }

    /** The first rule of a policy for a mesh is for probes or metrics, and all others are for the tunnel. */
    private static String tunnel(Part policy) {
        return policy.at("spec", "ingress").items().stream()
                .skip(1)
                .flatMap(rule -> rule.at("ports").items().stream())
                .map(port -> port.at("port").text())
                .findFirst()
                .orElse("");
    }

    private void recreate(BiPredicate<Part, Part> isRejected, String text) {
        List<Part> services = before.objects()
                .ofKind("Service")
                .filter(was -> !after.objects().same(was).isEmpty()
                        && isRejected.test(was, after.objects().same(was)))
                .toList();
        if (!services.isEmpty()) {
            List<String> names = services.stream().map(Part::name).toList();
            boolean hasBalancers = services.stream().anyMatch(ServiceFields::isBalancer);
            findings.first(
                    hasBalancers ? Effect.ONE_WAY : Effect.RECREATION,
                    "Service " + String.join(", ", names) + ": " + text
                            + " Until then, clients cannot connect through them."
                            + (hasBalancers ? " New load balancers may get other IP addresses." : ""),
                    "kubectl delete service " + String.join(" ", names) + " -n " + before.namespace());
        }
    }

    /** Kubernetes lets a headless Service change its IP families. */
    private static String primary(Part service) {
        return service.at("spec", "ipFamilies").items().stream()
                .filter(family -> !service.at("spec", "clusterIP").text().equals("None"))
                .map(Part::text)
                .findFirst()
                .orElse("");
    }

    private static boolean isBalancer(Part service) {
        return service.at("spec", "type").text().equals("LoadBalancer");
    }

    /** Whether no refusal speaks about the clients of this Service yet. */
    private boolean isAdmitted(Part service) {
        return !findings.refuses(Harm.CLIENTS, service.name()) && !ServiceChanges.isRefused(service, before, findings);
    }

    private void entrance(Part was) {
        Part is = after.objects().same(was);
        String pod = was.at("spec", "selector", Labels.POD_NAME).text();
        if (pod.isEmpty()) {
            String old = address(before, was);
            if (!is.isEmpty() && !old.isEmpty() && !old.equals(address(after, is))) {
                findings.first(
                        Effect.ONE_WAY,
                        "Service " + was.name() + ": clients can no longer start at " + old
                                + ". Check that no client has this address in bootstrap.servers.");
            }
        } else if (stays(pod) && !was.at("spec", "type").equals(is.at("spec", "type"))) {
            findings.first(
                    Effect.ONE_WAY,
                    "listener "
                            + was.at("spec", "ports").items().get(0).at("name").text()
                            + ": the brokers' Services of the type "
                            + was.at("spec", "type").text()
                            + " are removed or replaced. Check that the advertised addresses still lead to the brokers.");
        }
    }

    private boolean stays(String pod) {
        return after.sets().values().stream()
                .anyMatch(
                        set -> IntStream.range(0, set.pods()).mapToObj(set::pod).anyMatch(pod::equals));
    }

    /** Where clients outside reach a bootstrap Service; empty for other Services. */
    private static String address(RunningCluster cluster, Part service) {
        List<Part> ports = service.at("spec", "ports").items();
        if (ports.size() != 1
                || !service.name()
                        .endsWith("-bootstrap-" + ports.get(0).at("name").text())) {
            return "";
        }
        if (isBalancer(service)) {
            String host =
                    service.at("metadata", "annotations", Names.HOST_ANNOTATION).text()
                            + service.at("spec", "loadBalancerIP").text();
            return (host.isEmpty() ? "port " : Names.inAddress(host) + ":")
                    + ports.get(0).at("port").text();
        }
        Part route = cluster.objects().find("TLSRoute", cluster.namespace(), service.name());
        return Stream.concat(
                        route.at("spec", "hostnames").items().stream().map(Part::text),
                        Stream.of(ports.get(0).at("nodePort").text())
                                .filter(port -> !port.isEmpty())
                                .map(port -> "the node port " + port))
                .collect(Collectors.joining(", "));
    }
}
