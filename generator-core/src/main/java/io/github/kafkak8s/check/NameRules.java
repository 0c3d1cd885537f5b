package io.github.kafkak8s.check;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks the names of objects and hosts. The generator never truncates a name. */
public final class NameRules {
    /** A Service name, RFC 1035: stricter than RFC 1123 in its first character. */
    private static final Pattern LABEL = Pattern.compile("[a-z]([a-z0-9-]*[a-z0-9])?");

    private static final Pattern DOMAIN =
            Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*");
    public static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    public static final int LONGEST_STATEFUL_SET = 52;
    public static final int LONGEST_LABEL = 63;
    public static final int LONGEST_HOST = 253;

    /** The fix for a name that is not a DNS subdomain. */
    public static final String OBJECT_RULE =
            "Use at most 253 lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit.";

    private NameRules() {}

    static void check(Layout layout, Problems problems) {
        boolean usable = grammar(problems.at("name"), layout.cluster().name());
        namespace(problems, layout.cluster().namespace());
        problems.addIf(
                !isDomain(layout.cluster().networking().clusterDomain()),
                "networking.clusterDomain",
                quote(layout.cluster().networking().clusterDomain())
                        + " is not a valid DNS name. Use e.g. \"cluster.local\".");
        problems.addIf(
                layout.cluster().networking().clusterDomain().startsWith("svc."),
                "networking.clusterDomain",
                "begins with \"svc.\", which is already part of each Service's DNS name."
                        + " Pods would not find each other. Remove \"svc.\".");
        if (usable) {
            derived(layout, problems);
        }
        duplicates(layout, problems);
        secrets(problems.at("imagePullSecrets"), layout.cluster().pods().imagePullSecrets());
    }

    /** Whether it is a name that DNS can resolve. */
    public static boolean isDomain(String text) {
        return text.length() <= LONGEST_HOST && DOMAIN.matcher(text).matches();
    }

    /** Checks a list of Secrets. */
    public static void secrets(Problems problems, List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            object(problems, "Secret", name);
            problems.addIf(names.indexOf(name) < i, quote(name) + " is listed twice. Remove one.");
        }
    }

    /** Checks the name of an object, for most kinds of objects. */
    public static void object(Problems problems, String kind, String name) {
        problems.addIf(
                !LabelRules.isDnsSubdomain(name), quote(name) + " is not a valid " + kind + " name. " + OBJECT_RULE);
    }

    /** The name of a namespace may begin with a digit (RFC 1123), unlike the name of a Service. */
    private static void namespace(Problems problems, Namespace namespace) {
        problems.addIf(
                !NAMESPACE.matcher(namespace.name()).matches(),
                "namespace",
                quote(namespace.name())
                        + " is not a valid namespace name. Use at most 63 lower-case letters, digits and \"-\", with"
                        + " no \"-\" at either end, e.g. \"kafka\".");
        problems.addIf(
                namespace.created()
                        && (namespace.name().equals("default")
                                || namespace.name().startsWith("kube-")),
                "namespace",
                quote(namespace.name()) + " is reserved by Kubernetes and must not be generated."
                        + " Use Namespace.existing, or choose a different name.");
    }

    private static void derived(Layout layout, Problems problems) {
        // Otherwise the name of a StatefulSet is too long before that of the cluster or its service is.
        boolean fits = layout.podSets().stream().allMatch(PodSet::isNamed)
                && length(problems.at("name"), layout.cluster().name());
        if (fits || layout.cluster().networking().bootstrapService().isPresent()) {
            label(problems.at("networking.bootstrapService"), Names.bootstrapService(layout.cluster()));
        }
        for (PodSet podSet : layout.podSets()) {
            if (podSet.pool().filter(pool -> !LABEL.matcher(pool).matches()).isPresent()) {
                continue;
            }
            boolean given = podSet.isNamed();
            if (!given || grammar(problems.at(podSet.path() + ".name"), podSet.name())) {
                int excess = podSet.name().length() - LONGEST_STATEFUL_SET;
                problems.addIf(
                        excess > 0,
                        given ? podSet.path() + ".name" : "name",
                        "results in the StatefulSet name " + quote(podSet.name()) + ", which has "
                                + podSet.name().length()
                                + " characters. With more than " + LONGEST_STATEFUL_SET
                                + ", the label controller-revision-hash is too long and pods cannot start. Shorten the name by "
                                + excess + ".");
                if (excess <= 0 && label(problems.at(podSet.path() + ".serviceName"), podSet.service())) {
                    host(problems, podSet);
                }
            }
        }
        for (Listener listener : layout.clientListeners()) {
            if (Outside.hasBootstrapService(layout.cluster(), listener)) {
                label(
                        problems.at("listeners[" + listener.name() + "]"),
                        Names.bootstrapService(layout.cluster(), listener));
            }
            for (PodSet brokers : withServices(layout, listener)) {
                String last = brokers.pod(Math.max(0, brokers.group().count() - 1));
                label(problems.at("listeners[" + listener.name() + "]"), Names.service(last, listener));
            }
        }
    }

    /** The brokers that have a Service for each pod at a listener. */
    private static List<PodSet> withServices(Layout layout, Listener listener) {
        return Outside.via(listener) != Access.Via.NOTHING ? layout.allBrokers() : List.of();
    }

    private static void duplicates(Layout layout, Problems problems) {
        Map<String, String> services = new HashMap<>();
        Map<String, String> statefulSets = new HashMap<>();
        for (PodSet podSet : layout.podSets()) {
            // A migration describes two sets of pods in one place.
            String path = podSet.kind() == PodSet.Kind.ZOOKEEPER ? "ZooKeeper" : podSet.path();
            unique(problems, statefulSets, path + ".name", podSet.name());
            unique(problems, services, path + ".serviceName", podSet.service());
        }
        unique(problems, services, "networking.bootstrapService", Names.bootstrapService(layout.cluster()));
        for (Companion<?> companion : layout.cluster().companions()) {
            String path = "companions[" + companion.name() + "]";
            String name = Names.companion(layout.cluster(), companion.name());
            unique(problems, services, path, name);
            unique(problems, companion.isSidecar() ? new HashMap<>() : statefulSets, path, name);
        }
        // They have objects of the same kinds as a set of pods, such as a ServiceAccount.
        if (layout.hasJobs()) {
            unique(problems, statefulSets, "the Job for topics", Names.topics(layout.cluster()));
        }
        if (layout.generatesCertificates()) {
            unique(problems, statefulSets, "the Job for certificates", Names.certificates(layout.cluster()));
        }
        layout.cluster()
                .provisioning()
                .testTopic()
                .ifPresent(topic -> unique(
                        problems, statefulSets, "provisioning.testClients", Names.testClients(layout.cluster())));
        for (Listener listener : layout.clientListeners()) {
            String path = "listeners[" + listener.name() + "]";
            if (Outside.hasBootstrapService(layout.cluster(), listener)) {
                unique(problems, services, path, Names.bootstrapService(layout.cluster(), listener));
            }
            for (PodSet brokers : withServices(layout, listener)) {
                // QuorumRules refuses more brokers, whose names might not fit into memory.
                int count = Math.min(brokers.group().count(), Layout.MOST_BROKERS);
                for (int ordinal = 0; ordinal < count; ordinal++) {
                    unique(problems, services, path, Names.service(brokers.pod(ordinal), listener));
                }
            }
        }
    }

    private static void unique(Problems problems, Map<String, String> taken, String path, String name) {
        String other = taken.putIfAbsent(name, path);
        // Two pools of one name have one path, which another rule reports.
        problems.addIf(
                other != null && !other.equals(path),
                path,
                quote(name) + " is already used by " + other + ". Use a different name.");
    }

    /** Whether it is a name that Services can have. */
    public static boolean label(Problems problems, String name) {
        return grammar(problems, name) && length(problems, name);
    }

    /** The same for what has other limits to its length. */
    public static boolean grammar(Problems problems, String name) {
        boolean matches = LABEL.matcher(name).matches();
        problems.addIf(
                !matches,
                quote(name)
                        + " is not a valid DNS label: lower-case letters, digits and \"-\", starting with a letter,"
                        + " and no \"-\" at the end. Use e.g. \"orders\".");
        return matches;
    }

    private static boolean length(Problems problems, String name) {
        problems.addIf(
                name.length() > LONGEST_LABEL,
                quote(name) + " has " + name.length() + " characters; a DNS label has at most " + LONGEST_LABEL
                        + ". Shorten it by " + (name.length() - LONGEST_LABEL) + ".");
        return name.length() <= LONGEST_LABEL;
    }

    private static void host(Problems problems, PodSet podSet) {
        String host = podSet.pod(Math.max(0, podSet.group().count() - 1)) + podSet.domain();
        problems.addIf(
                host.length() > LONGEST_HOST,
                podSet.path() + ".serviceName",
                "results in DNS names of up to " + host.length() + " characters, but DNS allows at most " + LONGEST_HOST
                        + ". Use shorter names, or a shorter networking.clusterDomain.");
    }

    private static String quote(String text) {
        return "\"" + text + "\"";
    }
}
