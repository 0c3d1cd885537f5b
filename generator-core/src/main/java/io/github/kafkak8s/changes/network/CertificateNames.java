package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.yaml.Part;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hosts that a certificate needs after a change. Users add them to their own certificates; cert-manager or a Job adds them to the others. */
final class CertificateNames {
    private static final Pattern HOST = Pattern.compile("(?m)^host=\"[$]POD_NAME([^\"]+)\"");

    private CertificateNames() {}

    static void check(RunningCluster before, RunningCluster after, Findings findings) {
        Map<String, SortedSet<String>> old = names(before);
        names(after).forEach((secret, names) -> {
            boolean isOfUser = Stream.of("Certificate", "Secret")
                    .allMatch(kind -> after.objects()
                            .find(kind, after.namespace(), secret)
                            .isEmpty());
            Set<String> known = old.getOrDefault(secret, new TreeSet<>(names));
            names.removeAll(known);
            if (isOfUser) {
                names.removeIf(name -> known.contains(name.replaceFirst("^[^.]*", "*")));
            } else if (names.isEmpty()) {
                names.addAll(requested(after, secret));
                List<String> earlier = requested(before, secret);
                names.removeIf(name -> earlier.isEmpty() || earlier.contains(name));
            }
            if (names.isEmpty()) {
                return;
            }
            if (isOfUser) {
                // Today's clients follow their partitions to new brokers. They need no other new host.
                findings.first(
                        after.brokerPods() > before.brokerPods() ? Effect.ONE_WAY : Effect.DYNAMIC,
                        "Secret " + secret + ": its certificate must also be valid for " + String.join(", ", names)
                                + ". Otherwise, clients cannot connect to these hosts, and brokers cannot replicate from new brokers.");
            } else if (restartsAfterRenewal(after, secret)) {
                findings.note(
                        Effect.DYNAMIC,
                        "Secret " + secret + ": gets a new certificate for " + String.join(", ", names)
                                + ". Within a week, each Kafka container that still has the old certificate restarts, one at a time.");
            }
        });
    }

    /** What cert-manager or the Job is asked for. No start script contains a bootstrap host. */
    static List<String> requested(RunningCluster cluster, String secret) {
        Part spec = cluster.objects()
                .find("Certificate", cluster.namespace(), secret)
                .at("spec");
        Stream<String> issued = Stream.of("dnsNames", "ipAddresses")
                .flatMap(field -> spec.at(field).items().stream())
                .map(Part::text);
        Stream<String> generated = cluster.objects()
                .ofKind("CronJob")
                .flatMap(
                        job -> job.at("spec", "jobTemplate", "spec", "template", "spec", "containers").items().stream())
                .map(container -> container.at("env"))
                .filter(env -> env.named("TLS_SECRET").at("value").text().equals(secret))
                .flatMap(env -> Stream.of("HOSTS", "OTHER_HOSTS").map(env::named))
                .flatMap(hosts -> Stream.of(hosts.at("value").text().split(" ", -1)));
        return Stream.concat(issued, generated).toList();
    }

    /** Connections to KRaft controllers cannot reload the cluster's own certificate. */
    static boolean restartsAfterRenewal(RunningCluster cluster, String secret) {
        return cluster.sets().values().stream()
                .filter(RunningSet::isController)
                .anyMatch(set -> secret(set, TlsSecret.CLUSTER).equals(secret));
    }

    /** By the Secret. */
    private static Map<String, SortedSet<String>> names(RunningCluster all) {
        Map<String, SortedSet<String>> names = new LinkedHashMap<>();
        for (RunningSet set : all.sets().values()) {
            Matcher host = HOST.matcher(set.script());
            if (host.find()) {
                add(names, secret(set, TlsSecret.CLUSTER), "*" + host.group(1));
            }
            RunningListeners listeners = RunningListeners.of(set);
            listeners.clients().forEach((listener, port) -> {
                String address = listeners.address(listener);
                if (port.endsWith("SSL") && address.contains(":")) {
                    for (String one : address.split(", ", -1)) {
                        add(names, secret(set, listener), TlsSecret.host(one).replace("$POD_NAME", "*"));
                    }
                }
            });
        }
        return names;
    }

    /** With the certificates of the cluster, or of a listener. */
    static Part volume(RunningSet set, String owner) {
        return set.podSpec().at("volumes").named(PodNames.TLS + "-" + owner);
    }

    /** The Secret whose certificate a listener shows: the listener's own, else the cluster's. Empty if there is neither. */
    static String secret(RunningSet set, String owner) {
        Part own = volume(set, owner);
        return (own.isEmpty() ? volume(set, TlsSecret.CLUSTER) : own)
                .at("secret", "secretName")
                .text();
    }

    private static void add(Map<String, SortedSet<String>> names, String secret, String name) {
        if (!secret.isEmpty()) {
            names.computeIfAbsent(secret, first -> new TreeSet<>()).add(name);
        }
    }
}
