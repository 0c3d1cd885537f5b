package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.takeover.input.PropertiesFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that {@code generate} writes for a valid description. All answers are read from these objects. */
public record Rendering(Layout layout, List<HasMetadata> objects) {
    public static Rendering of(KafkaCluster cluster) {
        return new Rendering(Layout.of(cluster), ClusterResources.of(cluster).objects());
    }

    /** The new pods that replace the pods of an old StatefulSet. */
    public Optional<PodSet> successor(String statefulSet) {
        return layout.podSets().stream()
                .filter(podSet -> podSet.name().equals(statefulSet))
                .findFirst();
    }

    Map<String, String> settings(PodSet podSet) {
        return PropertiesFile.values(
                object(ConfigMap.class, podSet.configMap()).getData().get("server.properties"));
    }

    ObjectMeta podMetadata(PodSet podSet) {
        return object(StatefulSet.class, podSet.name()).getSpec().getTemplate().getMetadata();
    }

    List<Service> services() {
        return objects.stream()
                .filter(Service.class::isInstance)
                .map(Service.class::cast)
                .toList();
    }

    PodSecurityContext securityContext(PodSet podSet) {
        return pod(podSet).getSecurityContext();
    }

    /** Each log directory as {@code CLAIM/FOLDER}, with the name of a claim template or of an existing claim. */
    public List<String> logFolders(PodSet podSet) {
        PodSpec pod = pod(podSet);
        return Stream.of(settings(podSet).get("log.dirs").split(",", -1))
                .flatMap(dir -> pod.getContainers().get(0).getVolumeMounts().stream()
                        .filter(mount -> (dir + "/").startsWith(mount.getMountPath() + "/"))
                        .max(Comparator.comparing(mount -> mount.getMountPath().length()))
                        .map(mount -> claim(pod, mount) + "/"
                                + dir.substring(mount.getMountPath().length()).replaceFirst("^/", ""))
                        .stream())
                .toList();
    }

    private static String claim(PodSpec pod, VolumeMount mount) {
        return pod.getVolumes().stream()
                .filter(volume -> volume.getName().equals(mount.getName()) && volume.getPersistentVolumeClaim() != null)
                .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .findFirst()
                .orElse(mount.getName());
    }

    /** Who can connect to a port. */
    Reach reach(PodSet podSet, int port) {
        List<NetworkPolicyIngressRule> rules = rules(podSet, port);
        if (rules.isEmpty()) {
            return Reach.NOBODY;
        }
        boolean isForClients = rules.stream().anyMatch(rule -> rule.getFrom().isEmpty())
                || podSet.clientListeners().stream().anyMatch(listener -> listener.port() == port);
        return isForClients ? Reach.CLIENTS : Reach.OWN_PODS;
    }

    /** The peers that may connect to a listener. Absent if every client may connect. */
    Optional<Set<NetworkPolicyPeer>> peers(Listener listener) {
        List<NetworkPolicyIngressRule> rules = rules(layout.brokers(), listener.port());
        if (rules.stream().anyMatch(rule -> rule.getFrom().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                rules.stream().flatMap(rule -> rule.getFrom().stream()).collect(Collectors.toSet()));
    }

    /** The number of the container port with this name; 0 if there is none. */
    int portNumber(PodSet podSet, String name) {
        return ports(podSet)
                .filter(port -> port.getName().equals(name))
                .mapToInt(ContainerPort::getContainerPort)
                .findFirst()
                .orElse(0);
    }

    private Stream<ContainerPort> ports(PodSet podSet) {
        return pod(podSet).getContainers().stream().flatMap(container -> container.getPorts().stream());
    }

    boolean hasPolicy(String name) {
        return objects.stream()
                .anyMatch(object -> object instanceof NetworkPolicy
                        && object.getMetadata().getName().equals(name));
    }

    /** A rule names a port by its number, or by its name in the pod. */
    private List<NetworkPolicyIngressRule> rules(PodSet podSet, int port) {
        Set<IntOrString> names = ports(podSet)
                .filter(one -> one.getContainerPort() == port)
                .flatMap(one -> Stream.of(new IntOrString(one.getName()), new IntOrString(port)))
                .collect(Collectors.toSet());
        return object(NetworkPolicy.class, podSet.name()).getSpec().getIngress().stream()
                .filter(rule -> rule.getPorts().stream().anyMatch(one -> names.contains(one.getPort())))
                .toList();
    }

    private PodSpec pod(PodSet podSet) {
        return object(StatefulSet.class, podSet.name()).getSpec().getTemplate().getSpec();
    }

    private <T extends HasMetadata> T object(Class<T> kind, String name) {
        return objects.stream()
                .filter(object -> kind.isInstance(object)
                        && object.getMetadata().getName().equals(name))
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    /** The peers that a NetworkPolicy admits to a port. */
    enum Reach {
        CLIENTS,
        OWN_PODS,
        NOBODY
    }
}
