package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;

/**
 * An {@code ExtraContainer} is a container that you add to a pod. Like the generated containers, it has no privileges and a read-only root
 * file system, so it can write only to mounted volumes. It has no token for the Kubernetes API unless you mount one.
 *
 * <p>The container has no probes. It is ready while its process runs, and Kubernetes restarts it when the process exits.
 *
 * @param name {@code name}
 * @param image {@code image}
 * @param command {@code command}; empty to use the image's entry point
 * @param args {@code args}
 * @param environment {@code env} and {@code envFrom}
 * @param ports {@code ports}
 * @param mounts {@code volumeMounts}
 * @param resources {@code resources}
 */
public record ExtraContainer(
        String name,
        Image image,
        List<String> command,
        List<String> args,
        Environment environment,
        List<NamedPort> ports,
        List<Mount> mounts,
        Resources resources) {
    public ExtraContainer {
        command = List.copyOf(command);
        args = List.copyOf(args);
        ports = List.copyOf(ports);
        mounts = List.copyOf(mounts);
    }

    /** Defines a container that runs the default command of its image. */
    public static ExtraContainer of(String name, Image image, Resources resources) {
        return new ExtraContainer(
                name, image, List.of(), List.of(), Environment.empty(), List.of(), List.of(), resources);
    }

    /** Replaces the container's image. */
    public ExtraContainer image(Image image) {
        return Copy.with(this, ExtraContainer::image, image);
    }

    /** Replaces the container's resource requests and limits. */
    public ExtraContainer resources(Resources resources) {
        return Copy.with(this, ExtraContainer::resources, resources);
    }

    /** Replaces the image's entry point. */
    public ExtraContainer command(String... command) {
        return Copy.with(this, ExtraContainer::command, Arrays.asList(command));
    }

    /** Replaces the arguments of the entry point. */
    public ExtraContainer args(String... args) {
        return Copy.with(this, ExtraContainer::args, Arrays.asList(args));
    }

    /** Adds an environment variable. */
    public ExtraContainer env(String name, String value) {
        return environment(environment.with(name, value));
    }

    /** Adds an environment variable whose value comes from a pod field, a ConfigMap or a Secret. */
    public ExtraContainer env(String name, EnvironmentSource source) {
        return environment(environment.with(name, source));
    }

    /** Exposes each key of a Secret as an environment variable. */
    public ExtraContainer envFromSecret(String secret) {
        return environment(environment.withSecret(secret));
    }

    /**
     * Adds a port that other pods can connect to. Writes {@code ports} in the container and in the headless Service. NetworkPolicies allow
     * all clients to connect to this port. You do not need to declare ports that are used only inside the pod.
     */
    public ExtraContainer port(String portName, int number) {
        return Copy.with(this, ExtraContainer::ports, Copy.plus(ports, new NamedPort(portName, number)));
    }

    /** Mounts a volume that you added to the pod, with write access. */
    public ExtraContainer mount(String volume, String path) {
        return mount(new Mount(volume, path, false));
    }

    /**
     * Mounts a volume of the pod read-only. You can mount a volume that you added, or the generated volumes {@code config} and
     * {@code data}. The {@code config} volume contains the main container's configuration files.
     */
    public ExtraContainer mountReadOnly(String volume, String path) {
        return mount(new Mount(volume, path, true));
    }

    private ExtraContainer mount(Mount mount) {
        return Copy.with(this, ExtraContainer::mounts, Copy.plus(mounts, mount));
    }

    private ExtraContainer environment(Environment environment) {
        return Copy.with(this, ExtraContainer::environment, environment);
    }
}
