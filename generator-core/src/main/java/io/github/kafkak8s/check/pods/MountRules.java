package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.storage.StorageRules;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Mount;
import io.github.kafkak8s.model.pod.PodVolume;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks volumes and their mounts. */
public final class MountRules {
    /** What the container runtime itself mounts. */
    public static final List<String> OF_RUNTIME =
            List.of("/dev", "/etc/hostname", "/etc/hosts", "/etc/resolv.conf", "/proc", "/sys");

    private MountRules() {}

    public static void check(PodSet podSet, Problems problems) {
        Additions additions = podSet.group().pods().additions();
        Set<String> volumes = volumes(problems, podSet, additions);
        for (Mount mount : additions.mounts()) {
            Problems here = problems.at(".mount[" + mount.path() + "]");
            if (PodNames.isVolume(mount.volume())) {
                here.add("\"" + mount.volume() + "\" is already mounted by the generator. Remove this mount.");
            } else {
                declared(here, mount, volumes);
            }
        }
        paths(problems, additions.mounts(), taken(podSet), podSet.image());
        Set<String> readable = PodNames.readable(podSet);
        containers(problems.at(".initContainer"), additions.initContainers(), volumes, readable);
        containers(problems.at(".container"), additions.containers(), volumes, readable);
    }

    private static Set<String> volumes(Problems problems, PodSet podSet, Additions additions) {
        Set<String> mounted = new HashSet<>();
        Stream.concat(additions.initContainers().stream(), additions.containers().stream())
                .flatMap(container -> container.mounts().stream())
                .forEach(mount -> mounted.add(mount.volume()));
        additions.mounts().forEach(mount -> mounted.add(mount.volume()));
        Set<String> names = new HashSet<>();
        for (PodVolume volume : additions.volumes()) {
            Problems here = problems.at(".volume[" + volume.name() + "]");
            ContainerRules.name(here, "volume", "plugins", volume.name(), PodNames.isVolume(volume.name()), names);
            source(here, volume);
            if (volume instanceof PodVolume.OfImage of) {
                image(here, podSet, of);
            }
            here.addIf(
                    !mounted.contains(volume.name()) && !isInjected(podSet, volume),
                    "is not mounted by any container, and no annotation refers to it for an injected container."
                            + " Add mount(…), or remove the volume.");
        }
        return names;
    }

    private static void image(Problems problems, PodSet podSet, PodVolume.OfImage volume) {
        KubernetesVersion kubernetes = podSet.cluster().kubernetes();
        problems.addIf(
                kubernetes.minor() < KubernetesVersion.V1_33.minor(),
                "is an image volume, which Pod Security restricted forbids in Kubernetes " + kubernetes
                        + ". Set kubernetes(KubernetesVersion.V1_33) or newer, or copy the files into an emptyDir with initContainer(…).");
        ImageRules.scripts(problems, volume.image());
        problems.addIf(
                !volume.image().volumes().isEmpty(),
                "lists the image's VOLUME paths, which have no effect in an image volume. Use Image.of, without volumes(…).");
        Predicate<Mount> writes = mount -> mount.volume().equals(volume.name()) && !mount.readOnly();
        Additions additions = podSet.group().pods().additions();
        String readOnly = "is an image volume, which is always read-only. Use ";
        problems.addIf(additions.mounts().stream().anyMatch(writes), readOnly + "mount instead of mountWritable.");
        Stream.concat(additions.initContainers().stream(), additions.containers().stream())
                .filter(container -> container.mounts().stream().anyMatch(writes))
                .forEach(container ->
                        problems.add(readOnly + "mountReadOnly in the container " + container.name() + "."));
    }

    /** Whoever adds containers to new pods reads in annotations which volumes to mount, as the injector of Vault does. */
    private static boolean isInjected(PodSet podSet, PodVolume volume) {
        Pattern name = Pattern.compile("(?<![a-z0-9-])" + Pattern.quote(volume.name()) + "(?![a-z0-9-])");
        return podSet.group().pods().metadata().annotations().values().stream()
                .anyMatch(text -> name.matcher(text).find());
    }

    private static void source(Problems problems, PodVolume volume) {
        if (volume instanceof PodVolume.OfConfigMap of) {
            NameRules.object(problems, "ConfigMap", of.configMap());
        } else if (volume instanceof PodVolume.OfSecret of) {
            NameRules.object(problems, "Secret", of.secret());
        } else if (volume instanceof PodVolume.OfClaim of) {
            NameRules.object(problems, "PersistentVolumeClaim", of.claim());
        }
    }

    private static void containers(
            Problems problems, List<ExtraContainer> containers, Set<String> volumes, Set<String> readable) {
        for (ExtraContainer container : containers) {
            Problems here = problems.at("[" + container.name() + "]");
            for (Mount mount : container.mounts()) {
                Problems ofMount = here.at(".mount[" + mount.path() + "]");
                if (readable.contains(mount.volume())) {
                    ofMount.addIf(
                            !mount.readOnly(),
                            "\"" + mount.volume()
                                    + "\" is a generated volume, which this container may only read. Use mountReadOnly.");
                } else {
                    declared(ofMount, mount, volumes);
                }
            }
            paths(here, container.mounts(), OF_RUNTIME, container.image());
        }
    }

    private static void declared(Problems problems, Mount mount, Set<String> volumes) {
        problems.addIf(
                !volumes.contains(mount.volume()),
                "there is no volume \"" + mount.volume() + "\". Add it with volume(…).");
    }

    private static void paths(Problems problems, List<Mount> mounts, List<String> taken, Image image) {
        List<String> others = new ArrayList<>();
        for (Mount mount : mounts) {
            String at = mount.path();
            Problems here = problems.at(".mount[" + at + "]");
            if (!StorageRules.isPath(at)) {
                here.add(StorageRules.notAPath(at, "/opt/plugins"));
                continue;
            }
            taken.stream()
                    .filter(other -> StorageRules.collide(at, other) && !at.equals(PodVolume.TOKEN_DIR))
                    .findFirst()
                    .map(other -> "collides with " + other + ", which the container needs. Use e.g. \"/opt/plugins\".")
                    .or(() -> others.stream()
                            .filter(other -> StorageRules.collide(at, other))
                            .findFirst()
                            .map(other -> "collides with another mount, " + other + ". Use separate folders."))
                    .or(() -> image.volumes().stream()
                            .filter(volume -> StorageRules.isBelow(volume, at))
                            .findFirst()
                            .map(volume -> "is a parent of " + volume
                                    + ", which the image declares as a separate volume. Use \"" + volume
                                    + "\", or a folder next to it."))
                    .ifPresent(here::add);
            others.add(at);
        }
    }

    /** What the main container mounts or cannot do without. */
    public static List<String> taken(PodSet podSet) {
        List<String> taken = new ArrayList<>(StorageRules.TAKEN);
        OF_RUNTIME.stream().filter(path -> !taken.contains(path)).forEach(taken::add);
        if (podSet.isKafka()) {
            DataVolume.of(podSet).forEach(data -> taken.add(data.mountPath()));
            taken.addAll(StorageRules.scripts(podSet));
        } else {
            taken.addAll(List.of("/data", "/datalog"));
        }
        return taken;
    }
}
