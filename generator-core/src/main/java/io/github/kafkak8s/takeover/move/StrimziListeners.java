package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.takeover.description.OldListener;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The listeners of a {@code Kafka} of Strimzi: those of the new cluster, and the one that MirrorMaker reads from. */
record StrimziListeners(Resource resource, AclOptions acls, ImportProblems findings) {
    /** Until Strimzi 0.21, listeners were keys with fixed ports. */
    private static final Map<String, Integer> OLD_PORTS = Map.of("plain", 9092, "tls", 9093, "external", 9094);

    JavaExpression<KafkaCluster> addTo(JavaExpression<KafkaCluster> cluster) {
        Field kafka = resource.object().at("spec", "kafka");
        List<OldListener> listeners = new ArrayList<>();
        kafka.entries("listeners")
                .forEach((name, field) -> listeners.add(listener(
                        field,
                        name,
                        OLD_PORTS.getOrDefault(name, 9094),
                        !name.equals("plain") && !field.text("tls").equals("false"),
                        name.equals("external"))));
        for (Field field : kafka.items("listeners")) {
            listeners.add(listener(
                    field,
                    field.name(),
                    port(field),
                    field.text("tls").equals("true"),
                    !field.text("type").matches("internal|cluster-ip")));
        }
        Optional<OldListener> source = NewCluster.forMirror(listeners, acls.areOn());
        source.ifPresent(old -> NewCluster.checkMirrorIsAdmitted(cluster.value(), old, findings));
        return NewCluster.withMirror(
                NewCluster.withListeners(cluster, listeners, acls, findings, (listener, old) -> listener),
                source.map(this::mirror),
                findings);
    }

    /** The brokers, with the names that Strimzi gives the listeners' ports. */
    static OldPods pods(Resource resource) {
        Map<String, Integer> ports = new HashMap<>(Map.of("tcp-clients", 9092, "tcp-clientstls", 9093));
        resource.object()
                .items("spec", "kafka", "listeners")
                .forEach(field -> ports.put("tcp-" + field.name(), port(field)));
        return OldPods.ofStrimzi(resource, ports);
    }

    private static int port(Field listener) {
        return listener.given("port")
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .orElse(9092);
    }

    private OldListener listener(Field field, String name, int port, boolean tls, boolean isOutside) {
        String login = field.text("authentication", "type");
        List<String> mechanisms = switch (login) {
            case "", "tls" -> List.of();
            case "scram-sha-512" -> List.of("SCRAM-SHA-512");
            default -> List.of("logins of the type " + login);
        };
        // Only internal listeners share a Service, and Strimzi says in the status what it has made for the others.
        String service = resource.name()
                + (field.text("type").equals("cluster-ip") || isOutside
                        ? "-kafka-" + name + "-bootstrap."
                        : "-kafka-bootstrap.");
        String address = resource.object()
                .at("status", "listeners")
                .named(name)
                .given("bootstrapServers")
                .orElse(service + resource.objects().namespace() + ".svc:" + port);
        List<OldAdmission> admissions = OldAdmission.of(pods(resource), name, port, field.at("networkPolicyPeers"));
        return new OldListener(field, name, port, tls, mechanisms, login.equals("tls"), isOutside, address, admissions);
    }

    /** The Secrets and their keys are those that Strimzi writes for the cluster, and for a KafkaUser. */
    private JavaExpression<MirrorMaker> mirror(OldListener old) {
        JavaExpression<MirrorMaker> mirror = NewCluster.mirror(old, resource.name() + "-cluster-ca-cert");
        return old.asksForCertificate()
                ? mirror.call(MirrorMaker::clientCertificate, NewCluster.MIRROR_USER, "user.crt", "user.key")
                : mirror;
    }
}
