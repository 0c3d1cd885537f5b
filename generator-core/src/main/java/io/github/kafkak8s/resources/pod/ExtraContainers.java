package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Mount;
import io.github.kafkak8s.model.pod.NamedPort;
import io.github.kafkak8s.model.pod.Resources;
import java.util.List;

/** What users and features add to pods, except for volumes. */
public final class ExtraContainers {
    private static final String EPHEMERAL = "ephemeral-storage";

    private ExtraContainers() {}

    public static List<Container> of(List<ExtraContainer> containers) {
        return containers.stream().map(ExtraContainers::container).toList();
    }

    /** Init containers: "kubectl describe pod" says why one fails. */
    public static List<Container> first(List<ExtraContainer> containers) {
        List<Container> first = of(containers);
        first.forEach(container -> container.setTerminationMessagePolicy("FallbackToLogsOnError"));
        return first;
    }

    public static List<ContainerPort> ports(List<NamedPort> ports) {
        return ports.stream()
                .map(port -> new ContainerPortBuilder()
                        .withName(port.name())
                        .withContainerPort(port.number())
                        .withProtocol("TCP")
                        .build())
                .toList();
    }

    public static List<VolumeMount> mounts(List<Mount> mounts) {
        return mounts.stream()
                .map(mount -> Volumes.mount(mount.volume(), mount.path(), mount.readOnly()))
                .toList();
    }

    public static List<HostAlias> hostAliases(List<io.github.kafkak8s.model.pod.HostAlias> aliases) {
        return aliases.stream()
                .map(alias -> new HostAlias(alias.hostnames(), alias.ip()))
                .toList();
    }

    private static Container container(ExtraContainer extra) {
        return UnusedVolumes.cover(builder(extra).build(), extra.image());
    }

    /** A container without the mounts that {@link UnusedVolumes} adds. */
    public static ContainerBuilder builder(ExtraContainer extra) {
        return new ContainerBuilder()
                .withName(extra.name())
                .withImage(extra.image().reference())
                .withImagePullPolicy(extra.image().pullPolicy().toString())
                .withCommand(extra.command())
                .withArgs(extra.args())
                .withEnv(Environments.of(extra.environment()))
                .withEnvFrom(Environments.secrets(extra.environment()))
                .withPorts(ports(extra.ports()))
                .withResources(resources(extra.resources()))
                .withSecurityContext(SecurityContexts.ofContainer())
                .withVolumeMounts(mounts(extra.mounts()));
    }

    /** Memory is request and limit, CPU only a request unless asked for. */
    private static ResourceRequirements resources(Resources resources) {
        Quantity memory = new Quantity(resources.memory().toString());
        ResourceRequirementsBuilder requirements = new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity(resources.cpu().toString()))
                .addToRequests("memory", memory)
                .addToLimits("memory", memory);
        resources.cpuLimit().ifPresent(limit -> requirements.addToLimits("cpu", new Quantity(limit.toString())));
        resources
                .ephemeralStorage()
                .ifPresent(size -> requirements.addToRequests(EPHEMERAL, new Quantity(size.toString())));
        resources
                .ephemeralStorageLimit()
                .ifPresent(size -> requirements.addToLimits(EPHEMERAL, new Quantity(size.toString())));
        return requirements.build();
    }
}
