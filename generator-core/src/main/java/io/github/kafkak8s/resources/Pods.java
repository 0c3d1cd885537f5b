package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.containers.PodAdditions;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.resources.monitoring.Scraping;
import io.github.kafkak8s.resources.pod.CpuLimits;
import io.github.kafkak8s.resources.pod.Environments;
import io.github.kafkak8s.resources.pod.ExtraContainers;
import io.github.kafkak8s.resources.pod.HealthProbes;
import io.github.kafkak8s.resources.pod.PodSpecs;
import io.github.kafkak8s.resources.pod.Scheduling;
import io.github.kafkak8s.resources.pod.UnusedVolumes;
import io.github.kafkak8s.resources.pod.Volumes;
import io.github.kafkak8s.scripts.SyncScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What each pod of a set is. */
final class Pods {
    private Pods() {}

    static PodTemplateSpec template(PodSet podSet, SortedMap<String, String> files) {
        Map<String, String> annotations =
                new TreeMap<>(podSet.group().pods().metadata().annotations());
        annotations.putAll(ConfigMaps.checksums(files));
        annotations.putAll(MeshProxy.annotations(podSet));
        annotations.putAll(Scraping.annotations(podSet.cluster(), Port.of(JmxExporter.of(podSet))));
        annotations.put("kubectl.kubernetes.io/default-container", PodNames.main(podSet));
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withLabels(Labels.ofPods(podSet))
                .withAnnotations(annotations)
                .build();
        return new PodTemplateSpec(metadata, pod(podSet));
    }

    private static PodSpec pod(PodSet podSet) {
        Additions additions = PodAdditions.of(podSet);
        PodSpec pod = PodSpecs.of(podSet)
                .withServiceAccountName(podSet.serviceAccount())
                .withTerminationGracePeriodSeconds(StopDelay.untilKilled(podSet).toSeconds())
                .withHostAliases(ExtraContainers.hostAliases(additions.hostAliases()))
                .withAffinity(Scheduling.affinity(podSet))
                .withTopologySpreadConstraints(Scheduling.spread(podSet))
                .build();
        List<Container> containers = new ArrayList<>(List.of(container(podSet, additions)));
        containers.addAll(ExtraContainers.of(additions.containers()));
        List<Volume> volumes = new ArrayList<>(Volumes.of(podSet));
        additions.volumes().forEach(volume -> volumes.add(Volumes.of(volume)));
        pod.setInitContainers(ExtraContainers.first(additions.initContainers()));
        pod.setContainers(containers);
        pod.setVolumes(volumes);
        UnusedVolumes.addTo(pod);
        return pod;
    }

    private static Container container(PodSet podSet, Additions additions) {
        ExtraContainer described = ExtraContainer.of(PodNames.main(podSet), podSet.image(), CpuLimits.complete(podSet))
                .command("/bin/sh", PodPaths.CONFIG_DIR + "/start.sh");
        for (Port port : podSet.ports()) {
            described = described.port(port.name(), port.number());
        }
        ContainerBuilder container = ExtraContainers.builder(described)
                .addAllToPorts(ExtraContainers.ports(additions.ports()))
                .withEnv(Environments.variables(podSet))
                .withEnvFrom(Environments.secrets(podSet.group().pods().environment()))
                .withVolumeMounts(Volumes.mounts(podSet))
                .addAllToVolumeMounts(ExtraContainers.mounts(additions.mounts()))
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand(SyncScripts.command(SyncScripts.STOP))
                .endExec()
                .endPreStop()
                .endLifecycle();
        HealthProbes.addTo(container, podSet);
        return UnusedVolumes.cover(container.build(), podSet.image());
    }
}
