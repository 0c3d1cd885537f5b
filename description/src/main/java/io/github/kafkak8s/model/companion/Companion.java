package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.text.TextFile;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A companion is a program that is deployed with the cluster. It runs in its own Deployment, or as a sidecar container in each broker pod.
 *
 * <p>To run a program that kafka-k8s does not include, write a record that implements {@code Companion}. {@code docs/reference/own-companion.md} has an
 * example. For the same cluster, each method must always return the same result.
 *
 * @param <C> the companion's own type, so that calls can be chained
 */
public interface Companion<C extends Companion<C>> {
    /** Returns the companion's image, resources and peers. */
    CompanionSettings settings();

    /** Replaces the companion's image, resources and peers. */
    C settings(CompanionSettings settings);

    /**
     * Replaces the companion's container image.
     *
     * <p>Caution: the image must have the same file layout as the default image. It must be able to run as any user, with a read-only root
     * file system.
     */
    default C image(Image image) {
        return settings(settings().image(image));
    }

    /** Sets the CPU and memory of the companion's container. */
    default C resources(Resources resources) {
        return settings(settings().resources(resources));
    }

    /**
     * Replaces the list of clients that may connect to the companion's ports. This restriction needs a network plugin that enforces
     * NetworkPolicies. {@code kubectl port-forward} always works, and a port named {@code metrics} is open to all clients.
     */
    default C peers(NetworkPeer... peers) {
        return settings(settings().peers(Arrays.asList(peers)));
    }

    /**
     * Returns the name of the companion's container, which must be unique within the Kafka cluster. The name of the companion's Deployment
     * ends with this name.
     */
    String name();

    /**
     * Returns whether the companion runs as a sidecar in each broker pod, instead of in its own Deployment.
     *
     * <p>Caution: a broker pod is ready only while all its containers run. Wrap the container's command with the method {@link
     * #restarting}, so that the broker stays ready if the program exits.
     */
    default boolean isSidecar() {
        return false;
    }

    /**
     * Adds the command, ports and environment variables to the companion's container, which already has a name, an image and resources. The
     * root file system is read-only. A companion that runs in its own pod can write to {@code /tmp}. Use {@link #peers} to allow clients to
     * connect to the ports.
     */
    ExtraContainer container(ExtraContainer container, ClusterAccess cluster);

    /**
     * Returns a container command for a companion that runs in the broker pods. The command runs {@code program} with the container's
     * arguments, and restarts the program whenever it exits. Without this command, the broker pod becomes unready when the program exits.
     * The image must contain {@code sh}.
     */
    static String[] restarting(String program) {
        return new String[] {
            "/bin/sh", "-c", TextFile.of(Companion.class, "restarting.sh").text(), program
        };
    }

    /**
     * Returns the companion's files, as a map from file name to content. The files are mounted in {@code /etc/kafka-k8s}. Changing a file
     * restarts the pods that mount it.
     */
    default SortedMap<String, String> files(ClusterAccess cluster) {
        return Collections.emptySortedMap();
    }

    /**
     * Returns the HTTP path for the readiness probe, which uses the container's first port. Applies only to a companion that runs in its
     * own pod.
     */
    default Optional<String> readyPath() {
        return Optional.empty();
    }

    /**
     * Returns the permissions that the companion needs in a cluster with ACLs, for example {@code application.describes("*")}. A companion
     * with permissions gets a user and a Secret, like any {@linkplain Application application}. Companions that run in the broker pods
     * cannot have permissions.
     *
     * @param application an application without permissions; by default, the method returns it unchanged
     */
    default Application access(Application application) {
        return application;
    }

    /** Returns whether the companion connects to ZooKeeper from its own pod. */
    default boolean usesZooKeeper() {
        return false;
    }

    /**
     * Returns one message for each reason why the companion cannot run with this cluster. Each message should include the fix. If the list
     * is not empty, {@code generate} refuses the description.
     */
    default List<String> problems(ClusterAccess cluster) {
        return List.of();
    }
}
