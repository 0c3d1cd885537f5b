package io.github.kafkak8s.model.pod;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * A group of pods to which you can add containers, volumes and ports.
 *
 * @param <G> the group's own type, so that calls can be chained
 */
public interface Extensible<G> {

    /** Changes the containers, volumes, mounts, ports and host aliases that are added to the pods. */
    G additions(UnaryOperator<Additions> change);

    /**
     * Adds a container to each pod. A pod is ready only while all its containers are ready.
     *
     * <p>Caution: the container's CPU and memory requests are added to every pod of the group.
     */
    default G container(ExtraContainer container) {
        return additions(added -> added.container(container));
    }

    /**
     * Adds an init container to each pod. Init containers run in the order in which you add them, and must finish before the other
     * containers start.
     */
    default G initContainer(ExtraContainer container) {
        return additions(added -> added.initContainer(container));
    }

    /** Adds a volume to each pod. A container can use the volume only if it mounts it. For the main container, use {@link #mount}. */
    default G volume(PodVolume volume) {
        return additions(added -> added.volume(volume));
    }

    /** Mounts an {@linkplain #volume added volume} read-only in the main container. */
    default G mount(String volume, String path) {
        return additions(added -> added.mount(new Mount(volume, path, true)));
    }

    /** Mounts an {@linkplain #volume added volume} in the main container, with write access. */
    default G mountWritable(String volume, String path) {
        return additions(added -> added.mount(new Mount(volume, path, false)));
    }

    /**
     * Adds a port to the main container, for an image that serves something in addition to Kafka. Writes {@code ports} in the container and
     * in the headless Service. NetworkPolicies allow all clients to connect to this port.
     */
    default G port(String name, int number) {
        return additions(added -> added.port(new NamedPort(name, number)));
    }

    /** Adds a line to each pod's {@code /etc/hosts}. Writes an entry of {@code hostAliases}. */
    default G hostAlias(String ip, String... hostnames) {
        return additions(added -> added.hostAlias(new HostAlias(ip, Arrays.asList(hostnames))));
    }
}
