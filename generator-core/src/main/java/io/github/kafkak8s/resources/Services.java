package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.containers.PodAdditions;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.Networking;
import java.util.ArrayList;
import java.util.List;

/** Services of the cluster. */
public final class Services {
    private Services() {}

    /** Gives each pod its DNS name, before it is ready too: a quorum would never form otherwise. */
    static HasMetadata headless(PodSet podSet) {
        return new ServiceBuilder()
                .withMetadata(Meta.of(podSet, podSet.service()))
                .withNewSpec()
                .withType("ClusterIP")
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Labels.selector(podSet))
                .withPorts(headlessPorts(podSet))
                .endSpec()
                .build();
    }

    /** Where clients ask for the first time: any broker that is ready, of any pool. */
    static HasMetadata bootstrap(PodSet brokers) {
        return new ServiceBuilder()
                .withNewMetadataLike(Meta.of(brokers, Names.bootstrapService(brokers.cluster())))
                .withAnnotations(brokers.cluster().networking().bootstrapServiceAnnotations())
                .endMetadata()
                .withNewSpec()
                .withType(brokers.cluster().networking().bootstrapType())
                .withSelector(Labels.brokers(brokers.cluster()))
                .withPorts(withNumbers(
                        brokers, ofServers(brokers, forClients(brokers.layout().clientListeners()))))
                .endSpec()
                .build();
    }

    /** Clients of other listeners would be sent to addresses outside; a service without ports is none. */
    private static List<Port> forClients(List<Listener> listeners) {
        List<Listener> inside =
                listeners.stream().filter(listener -> !listener.isOutside()).toList();
        return (inside.isEmpty() ? listeners : inside).stream().map(Port::of).toList();
    }

    private static List<ServicePort> headlessPorts(PodSet podSet) {
        List<ServicePort> ports = new ArrayList<>(ofServers(podSet, podSet.ports()));
        ports.addAll(ports(Port.of(PodAdditions.ofFeatures(podSet))));
        ports.addAll(ofAddedContainers(podSet));
        return withNumbers(podSet, ports);
    }

    /** The ports of the containers that a description adds, as the headless Service lists them. */
    public static List<ServicePort> ofAddedContainers(PodSet podSet) {
        return withNumbers(podSet, ports(Port.of(podSet.group().pods().additions())));
    }

    /** Ports of Kafka or ZooKeeper. The proxy of a service mesh need not look for HTTP there. */
    static List<ServicePort> ofServers(PodSet podSet, List<Port> ports) {
        List<ServicePort> all = ports(ports);
        if (MeshProxy.isSidecar(podSet.cluster().networking().mesh())) {
            all.forEach(port -> port.setAppProtocol("tcp"));
        }
        return all;
    }

    /** Gives the IP families of the description to an object, if it is a Service. */
    static void addIpFamilies(HasMetadata object, Networking networking) {
        if (object instanceof Service service) {
            networking.ipFamilyPolicy().ifPresent(policy -> service.getSpec().setIpFamilyPolicy(policy.toString()));
            networking
                    .ipFamilies()
                    .forEach(family -> service.getSpec().getIpFamilies().add(family.toString()));
        }
    }

    /** The pods of an installation that is taken over have other names for their ports. */
    private static List<ServicePort> withNumbers(PodSet podSet, List<ServicePort> ports) {
        if (podSet.layout().inherited().isPresent()) {
            ports.forEach(port -> port.setTargetPort(new IntOrString(port.getPort())));
        }
        return ports;
    }

    public static List<ServicePort> ports(List<Port> ports) {
        return ports.stream()
                .map(port -> new ServicePortBuilder()
                        .withName(port.name())
                        .withPort(port.number())
                        .withNewTargetPort(port.name())
                        .withProtocol("TCP")
                        .build())
                .toList();
    }
}
