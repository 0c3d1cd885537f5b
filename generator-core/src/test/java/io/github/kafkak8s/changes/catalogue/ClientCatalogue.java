package io.github.kafkak8s.changes.catalogue;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.ServiceMesh;
import io.github.kafkak8s.model.provisioning.Application;
import java.util.List;

/** Changes of where clients run, and of how they reach the brokers. */
final class ClientCatalogue {
    private ClientCatalogue() {}

    static List<Change> changes(KafkaCluster cluster) {
        KafkaCluster secured = cluster.security(
                s -> s.certificates(Certificates.secret("shop-tls").subject("CN=shop")));
        Application cart = Application.named("cart").owns("cart-*");
        Application billing = Application.named("billing").owns("billing-*");
        KafkaCluster inShop = secured.applications(billing, cart.namespace("shop"));
        Access.Addresses names = Access.addresses("kafka-{id}.example.com:9094");
        KafkaCluster outside = outside(secured, names);
        KafkaCluster meshed = cluster.networking(n -> n.mesh(ServiceMesh.ISTIO_AMBIENT));
        return List.of(
                Change.of("Add an application in another namespace", secured.applications(billing), inShop)
                        .advice("Create [the namespace](../topics.md#applications-in-other-namespaces) first."),
                Change.of("Move an application to another namespace", secured.applications(billing, cart), inShop)
                        .advice("First copy its password with the command that `plan` prints."),
                Change.of("Remove the last application of a namespace", inShop, secured.applications(billing))
                        .advice("Accept it when no pod in that namespace connects to Kafka."),
                Change.of("Add a listener for external clients", secured, outside)
                        .advice("If you supply the certificate, first add the new hosts to it."),
                Change.of(
                                "Change the brokers' external addresses",
                                outside,
                                outside(secured, Access.addresses("broker-{id}.example.com:9094")))
                        .advice("Add a second listener, move the clients to it, then remove the first."),
                Change.of(
                                "Change the external bootstrap address",
                                outside(secured, bootstrap(names, "kafka")),
                                outside(secured, bootstrap(names, "entrance")))
                        .advice("First check that no client has the old address in `bootstrap.servers`."
                                + " If you supply the certificate, add the new host to it."),
                Change.of("Join Istio's ambient mesh", cluster, meshed)
                        .advice("Apply [`mesh(…)`](../mesh.md) before you add the pods to the mesh."),
                Change.of("Leave Istio's ambient mesh", meshed, cluster)
                        .advice("First remove the pods from the mesh. Otherwise, the NetworkPolicies block all"
                                + " their connections."),
                Change.of("Join a mesh with sidecars", cluster, cluster.networking(n -> n.mesh(ServiceMesh.LINKERD)))
                        .advice("Apply [`mesh(…)`](../mesh.md) before you add the pods to the mesh."));
    }

    private static Access bootstrap(Access.Addresses names, String host) {
        return names.bootstrap(host + ".example.com:9094").viaLoadBalancers();
    }

    private static KafkaCluster outside(KafkaCluster cluster, Access access) {
        return cluster.listeners(
                Listener.scram("client", 9092), Listener.scram("public", 9094).access(access));
    }
}
