package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.takeover.description.OldListener;
import io.github.kafkak8s.takeover.description.PasswordOptions;
import io.github.kafkak8s.takeover.description.PeerOptions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** What a cluster next to an old one has, whatever runs the old one: a name of its own, listeners for the same clients, and MirrorMaker. */
final class NewCluster {
    /** In the old cluster: the user of MirrorMaker. In Kubernetes: the Secret with its password or certificate. */
    static final String MIRROR_USER = "mirror-maker";

    private static final int CONTROLLERS = 3;
    private static final String OWN_LISTENER = " Describe this listener yourself; see docs/listeners.md.";

    private NewCluster() {}

    static JavaExpression<KafkaCluster> named(String old, String namespace) {
        return JavaExpression.of(KafkaCluster::named, old + "-new").call(KafkaCluster::namespace, namespace);
    }

    /** Asks for consent, because dynamic settings stay behind in the old cluster's metadata. */
    static void lacksDynamicSettings(Field old, ImportProblems findings) {
        findings.add(
                "dynamic:" + old.name(),
                old.withoutOutcome(),
                "collect.sh could not read the dynamic settings, so the new cluster may keep records for a shorter time."
                        + " Run kafka-configs --describe --entity-type brokers, and add what it lists to the description.");
    }

    /** Gives it controllers of its own, unless its brokers make a good quorum. */
    static JavaExpression<KafkaCluster> withQuorum(JavaExpression<KafkaCluster> cluster, int brokers) {
        return brokers == 1 || brokers == CONTROLLERS
                ? cluster
                : cluster.with(KafkaCluster::coordination, JavaExpression.of(KRaft::dedicated, CONTROLLERS));
    }

    /**
     * Gives it a listener for each old one. New clusters have logins only with TLS.
     *
     * @param users adds the PLAIN users of an old listener
     */
    static JavaExpression<KafkaCluster> withListeners(
            JavaExpression<KafkaCluster> cluster,
            List<OldListener> listeners,
            AclOptions acls,
            ImportProblems findings,
            BiFunction<JavaExpression<Listener>, OldListener, JavaExpression<Listener>> users) {
        PeerOptions peers = new PeerOptions(cluster.value().name(), acls.choices());
        List<JavaExpression<Listener>> clients = new ArrayList<>();
        for (OldListener old : listeners) {
            // Clients get a new address anyway, and the ports after 9092 are those of brokers and controllers.
            int port = clients.isEmpty() ? 9092 : 9100 + clients.size();
            Optional<String> reason = withoutEqual(old);
            if (reason.isPresent()) {
                findings.add(
                        "listener:" + old.name(),
                        old.field(),
                        "the listener " + old.name() + " " + reason.get() + OWN_LISTENER);
                continue;
            }
            JavaExpression<Listener> listener = old.hasPasswords()
                    ? users.apply(PasswordOptions.scram(old, port), old)
                    : old.asksForCertificate()
                            ? JavaExpression.of(Listener::mutualTls, old.describedName(), port)
                            : JavaExpression.of(Listener::plaintext, old.describedName(), port);
            old.field().otherwise(Outcome.OURS, "the new cluster has a listener for the same clients");
            clients.add(peers.addTo(listener, old));
        }
        JavaExpression<KafkaCluster> secured = listeners.stream().noneMatch(old -> old.hasLogin() || old.tls())
                        || onlyPlaintext(clients)
                ? cluster
                : cluster.because("Name an Issuer of cert-manager, or use Certificates.secret(…); see docs/tls.md.")
                        .change(
                                KafkaCluster::security,
                                "s",
                                Security.none(),
                                security -> acls.addTo(security.with(
                                        Security::certificates,
                                        JavaExpression.of(Certificates::issuedBy, "kafka-ca"))));
        return secured.withAll(KafkaCluster::listeners, clients, Listener[]::new);
    }

    /** False for none: a cluster whose old listeners all had TLS or logins must not get the default listener without them. */
    private static boolean onlyPlaintext(List<JavaExpression<Listener>> clients) {
        return !clients.isEmpty()
                && clients.stream().noneMatch(listener -> listener.value().isEncrypted());
    }

    private static Optional<String> withoutEqual(OldListener old) {
        if (old.isOutside()) {
            return Optional.of("is for clients outside Kubernetes, who need new addresses.");
        }
        if (!old.mechanisms().isEmpty() && !old.hasPasswords()) {
            return Optional.of(
                    "accepts " + String.join(" and ", old.mechanisms()) + ", which import does not carry over.");
        }
        return Optional.of("uses TLS without a login, which kafka-k8s does not offer.")
                .filter(reason -> old.tls() && !old.hasLogin());
    }

    /** The listener that MirrorMaker reads from with the least preparation. With ACLs, it needs a login. */
    static Optional<OldListener> forMirror(List<OldListener> listeners, boolean acls) {
        return listeners.stream()
                .filter(old -> old.mechanisms().isEmpty() || old.hasPasswords())
                .min(Comparator.comparing(OldListener::isOutside)
                        .thenComparing(old -> old.hasLogin() != acls)
                        .thenComparing(OldListener::asksForCertificate)
                        .thenComparing(OldListener::tls));
    }

    /**
     * MirrorMaker for a listener, apart from a client certificate.
     *
     * @param authority the Secret with the CA of the old cluster
     */
    static JavaExpression<MirrorMaker> mirror(OldListener old, String authority) {
        JavaExpression<MirrorMaker> mirror = JavaExpression.of(MirrorMaker::from, old.address());
        mirror = old.tls()
                ? mirror.call((JavaExpression.Method2<MirrorMaker, String, MirrorMaker>) MirrorMaker::tls, authority)
                : mirror;
        // PLAIN comes first: where it is on, it has users, whereas charts turn on SCRAM without any.
        Optional<MirrorMaker.Mechanism> mechanism = Stream.of(MirrorMaker.Mechanism.values())
                .filter(one -> old.mechanisms().contains(one.toString()))
                .findFirst();
        return mechanism.isEmpty()
                ? mirror
                : mirror.because("Name a user of the old cluster who may read all topics and groups.")
                        .call(MirrorMaker::login, mechanism.get(), MIRROR_USER, MIRROR_USER);
    }

    /** Kafka 4 cannot read from brokers before 2.1. */
    static JavaExpression<MirrorMaker> forOldBrokers(JavaExpression<MirrorMaker> mirror) {
        return mirror.with(
                MirrorMaker::image, JavaExpression.of(Image::kafka, "docker.io/apache/kafka:" + KafkaVersion.V3_9_1));
    }

    static JavaExpression<KafkaCluster> withMirror(
            JavaExpression<KafkaCluster> cluster,
            Optional<JavaExpression<MirrorMaker>> mirror,
            ImportProblems findings) {
        if (mirror.isEmpty()) {
            findings.error(
                    "MirrorMaker needs a listener of the old cluster without a login, or with PLAIN, SCRAM or client certificates."
                            + " Add such a listener, and export the objects again.");
        }
        return cluster.because("Temporary: remove MirrorMaker once all clients use this cluster.")
                .withAll(KafkaCluster::companions, mirror.stream().toList(), MirrorMaker[]::new);
    }

    /** @param source the old listener that MirrorMaker reads from */
    static void checkMirrorIsAdmitted(KafkaCluster cluster, OldListener source, ImportProblems findings) {
        Map<String, String> labels =
                Labels.selector(cluster, MirrorMaker.from(source.address()).name());
        source.admissions().stream()
                .filter(old -> !old.admits(cluster.namespace().name(), labels))
                .findFirst()
                .ifPresent(old -> findings.risk(
                        old.brokers(),
                        "the old NetworkPolicies do not admit MirrorMaker to the listener " + source.name()
                                + ", so MirrorMaker would copy nothing. Admit the pods with the labels " + labels
                                + " to the port " + source.port() + "."));
    }
}
