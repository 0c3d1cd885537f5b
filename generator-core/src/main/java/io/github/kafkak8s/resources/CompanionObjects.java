package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategyBuilder;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.resources.monitoring.Scraping;
import io.github.kafkak8s.resources.pod.SupportPod;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** A Deployment and its related objects for each companion that does not run in the brokers' pods. */
public final class CompanionObjects {
    private final Layout layout;
    private final Companion<?> companion;
    private final Additions pod;
    private final List<Port> ports;

    private CompanionObjects(Layout layout, Companion<?> companion) {
        this.layout = layout;
        this.companion = companion;
        this.pod = CompanionPods.pod(layout, companion);
        this.ports = Port.of(pod);
    }

    public static List<HasMetadata> of(Layout layout) {
        return CompanionPods.apart(layout).stream()
                .flatMap(companion -> new CompanionObjects(layout, companion).all().stream())
                .toList();
    }

    private List<HasMetadata> all() {
        SortedMap<String, String> files = CompanionPods.files(layout, companion);
        List<HasMetadata> objects = new ArrayList<>();
        if (!files.isEmpty()) {
            objects.add(configMap(files));
        }
        // Prometheus scrapes the pods directly, so the Service needs no metrics port.
        List<Port> served = ports.stream().filter(port -> !port.isMetrics()).toList();
        if (!served.isEmpty()) {
            objects.add(new ServiceBuilder()
                    .withMetadata(meta())
                    .withNewSpec()
                    .withType("ClusterIP")
                    .withSelector(Labels.selector(layout.cluster(), companion.name()))
                    .withPorts(Services.ports(served))
                    .endSpec()
                    .build());
        }
        if (layout.cluster().networking().networkPolicies()) {
            objects.addAll(NetworkPolicies.of(layout, meta(), companion, ports));
        }
        objects.add(deployment(files));
        return objects;
    }

    private HasMetadata configMap(SortedMap<String, String> files) {
        ConfigMapBuilder configMap = new ConfigMapBuilder().withMetadata(meta()).withData(files);
        if (companion instanceof MirrorMaker) {
            configMap.addToBinaryData(ProgramJar.MIRROR.file(), ProgramJar.MIRROR.base64());
        }
        return configMap.build();
    }

    private HasMetadata deployment(SortedMap<String, String> files) {
        Deployment deployment = SupportPod.deployment(layout, meta(), companion.name(), pod);
        if (companion instanceof MirrorMaker) {
            // Two MirrorMaker pods would share the tasks, but could not send each other new settings.
            deployment
                    .getSpec()
                    .setStrategy(
                            new DeploymentStrategyBuilder().withType("Recreate").build());
        }
        PodTemplateSpec template = deployment.getSpec().getTemplate();
        template.getMetadata().getAnnotations().putAll(ConfigMaps.checksums(files));
        template.getMetadata().getAnnotations().putAll(Scraping.annotations(layout.cluster(), ports));
        Container container = template.getSpec().getContainers().get(0);
        companion
                .readyPath()
                .ifPresent(path -> container.setReadinessProbe(new ProbeBuilder()
                        .withNewHttpGet()
                        .withPath(path)
                        .withNewPort(ports.get(0).name())
                        .endHttpGet()
                        .withPeriodSeconds(10)
                        .withTimeoutSeconds(5)
                        .build()));
        return deployment;
    }

    private ObjectMeta meta() {
        String name = Names.companion(layout.cluster(), companion.name());
        return Meta.of(layout.cluster(), companion.name(), name);
    }
}
