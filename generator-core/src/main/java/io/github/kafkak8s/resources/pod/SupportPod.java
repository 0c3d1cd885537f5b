package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.pod.Additions;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** Pods that run where and how brokers may: the nodes, labels and classes that these need hold for them, too. */
public final class SupportPod {
    private SupportPod() {}

    /**
     * The template of a Job or a Deployment.
     *
     * @param component of its labels
     * @param additions all that it has
     */
    public static PodTemplateSpec template(Layout layout, String component, Additions additions, String restartPolicy) {
        PodSettings brokers = layout.brokers().group().pods();
        Map<String, String> labels = new TreeMap<>(brokers.metadata().labels());
        labels.putAll(Labels.of(layout.cluster(), component));
        labels.putAll(layout.cluster().pods().supportPods().labels());
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withLabels(labels)
                .withAnnotations(annotations(layout.cluster()))
                .build();
        return new PodTemplateSpec(metadata, pod(layout.brokers(), additions, restartPolicy));
    }

    /** The brokers' annotations, overridden by those of a mesh, and then by those for these pods. */
    public static Map<String, String> annotations(KafkaCluster cluster) {
        Map<String, String> annotations =
                new TreeMap<>(cluster.brokers().pods().metadata().annotations());
        annotations.putAll(MeshProxy.annotations(cluster));
        annotations.putAll(cluster.pods().supportPods().annotations());
        return annotations;
    }

    /** A Deployment of one such pod, which runs until it is deleted. */
    public static Deployment deployment(Layout layout, ObjectMeta metadata, String component, Additions additions) {
        return new DeploymentBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withReplicas(1)
                .withNewSelector()
                .withMatchLabels(Labels.selector(layout.cluster(), component))
                .endSelector()
                .withTemplate(template(layout, component, additions, "Always"))
                .endSpec()
                .build();
    }

    private static PodSpec pod(PodSet brokers, Additions additions, String restartPolicy) {
        PodSpec pod = PodSpecs.of(brokers).withRestartPolicy(restartPolicy).build();
        // Init containers say why they failed; here nothing runs behind them.
        pod.setContainers(new ArrayList<>(ExtraContainers.first(additions.containers())));
        pod.setVolumes(new ArrayList<>(additions.volumes().stream()
                .map(volume -> Volumes.of(brokers.layout(), volume))
                .toList()));
        UnusedVolumes.addTo(pod);
        return pod;
    }
}
