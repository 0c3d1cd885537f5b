package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.check.network.PeerRules;
import io.github.kafkak8s.yaml.Part;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who may connect: one entry of {@code from} in a NetworkPolicy. Two entries are equal if they admit the same clients.
 *
 * @param cidr a range of addresses; empty for pods
 * @param exceptions ranges that are left out
 * @param namespaces what the labels of a namespace must be, each as {@code name=value} or as an expression; none for all namespaces
 * @param pods what the labels of a pod must be
 */
record Peer(String cidr, Set<String> exceptions, Set<String> namespaces, Set<String> pods) {
    /** All pods, wherever they run. */
    static final Peer ANY_POD = new Peer("", Set.of(), Set.of(), Set.of());
    /** All addresses. */
    static final Peer OUTSIDE = new Peer("0.0.0.0/0", Set.of(), Set.of(), Set.of());

    /** The label that Kubernetes gives each namespace. */
    private static final String NAMESPACE = "kubernetes.io/metadata.name=";

    /** All pods of one namespace. */
    static Peer namespace(String name) {
        return new Peer("", Set.of(), Set.of(NAMESPACE + name), Set.of());
    }

    /**
     * Reads an entry.
     *
     * @param namespace of the policy: entries without a selector of namespaces mean that one
     */
    static Peer of(Part from, String namespace) {
        Part addresses = from.at("ipBlock");
        if (!addresses.isEmpty()) {
            Set<String> exceptions = addresses.at("except").items().stream()
                    .map(Part::text)
                    .collect(Collectors.toCollection(TreeSet::new));
            return new Peer(addresses.at("cidr").text(), exceptions, Set.of(), Set.of());
        }
        Part namespaces = from.at("namespaceSelector");
        return new Peer(
                "",
                Set.of(),
                namespaces.isEmpty() ? Set.of(NAMESPACE + namespace) : requirements(namespaces),
                requirements(from.at("podSelector")));
    }

    /** What a selector of labels asks for. */
    static Set<String> requirements(Part selector) {
        Set<String> all = pairs(selector.at("matchLabels"));
        selector.at("matchExpressions").items().forEach(expression -> all.add(requirement(expression)));
        return all;
    }

    /** Labels, each as {@code name=value}. */
    static Set<String> pairs(Part labels) {
        return labels.texts().entrySet().stream().map(Object::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String requirement(Part expression) {
        String values = expression.at("values").items().stream()
                .map(Part::text)
                .sorted()
                .collect(Collectors.joining(", "));
        String operator = expression.at("operator").text();
        return expression.at("key").text()
                + (operator.equals("In") && !values.contains(",") ? "=" + values : " " + operator + " " + values);
    }

    /** Whether everybody whom another entry admits may connect with this one, too. */
    boolean admits(Peer other) {
        return admitsPods(other) && other.namespaces.containsAll(namespaces);
    }

    /** Whether that depends on labels that the namespace of the other entry may have. */
    boolean mayAdmit(Peer other) {
        return admitsPods(other)
                && other.isOneNamespace()
                && namespaces.stream().noneMatch(label -> label.startsWith(NAMESPACE));
    }

    private boolean admitsPods(Peer other) {
        if (cidr.isEmpty() || other.cidr.isEmpty()) {
            return cidr.equals(other.cidr) && other.pods.containsAll(pods);
        }
        return PeerRules.contains(cidr, other.cidr) && other.exceptions.containsAll(exceptions);
    }

    private boolean isOneNamespace() {
        return namespaces.stream().anyMatch(label -> label.startsWith(NAMESPACE));
    }

    /** How a description of a cluster in a namespace says it; empty if it cannot. */
    Optional<String> java(String own) {
        boolean isKnown = exceptions.isEmpty()
                && Stream.concat(namespaces.stream(), pods.stream()).allMatch(label -> label.matches("[^ =]+=.*"));
        return isKnown ? Optional.of(factory(own) + calls("podLabel", pods)) : Optional.empty();
    }

    private String factory(String own) {
        if (!cidr.isEmpty()) {
            return "NetworkPeer.cidr(\"" + cidr + "\")";
        }
        if (namespaces.equals(namespace(own).namespaces)) {
            return "NetworkPeer.ownNamespace()";
        }
        return namespaces.size() == 1 && isOneNamespace()
                ? "NetworkPeer.namespace(\"" + String.join("", namespaces).replace(NAMESPACE, "") + "\")"
                : "NetworkPeer.anyNamespace()" + calls("namespaceLabel", namespaces);
    }

    private static String calls(String method, Set<String> labels) {
        return labels.stream()
                .map(label -> "." + method + "(\"" + label.replaceFirst("=", "\", \"") + "\")")
                .collect(Collectors.joining());
    }

    /** In words, after "clients". */
    @Override
    public String toString() {
        if (equals(OUTSIDE)) {
            return "outside the Kubernetes cluster";
        }
        if (!cidr.isEmpty()) {
            return "with addresses in " + cidr;
        }
        String all = String.join(", ", namespaces);
        return (pods.isEmpty() ? "" : "with the labels " + String.join(", ", pods) + " ")
                + (namespaces.isEmpty()
                        ? "in other namespaces"
                        : all.startsWith(NAMESPACE) && namespaces.size() == 1
                                ? "in the namespace " + all.substring(NAMESPACE.length())
                                : "in namespaces with the labels " + all);
    }
}
