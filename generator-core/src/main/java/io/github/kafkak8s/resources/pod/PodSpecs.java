package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.PodSettings;
import java.util.Optional;

/** What the pods of a set have in common with others that run where and how they do. */
public final class PodSpecs {
    private PodSpecs() {}

    /** Without containers and volumes. */
    public static PodSpecBuilder of(PodSet podSet) {
        PodSettings pods = podSet.group().pods();
        return new PodSpecBuilder()
                .withImagePullSecrets(podSet.cluster().pods().imagePullSecrets().stream()
                        .map(LocalObjectReference::new)
                        .toList())
                .withAutomountServiceAccountToken(false)
                // A service named kafka would otherwise set KAFKA_PORT, which Kafka's images take for a setting.
                .withEnableServiceLinks(false)
                .withSecurityContext(SecurityContexts.ofPod(pods.security()))
                .withPriorityClassName(pods.classes().priority().orElse(null))
                .withSchedulerName(pods.classes().scheduler().orElse(null))
                .withRuntimeClassName(pods.classes().runtime().orElse(null))
                .withNodeSelector(pods.placement().nodeSelector())
                .withTolerations(Scheduling.tolerations(pods.placement().tolerations()));
    }

    /** The template of the pods of a StatefulSet, Deployment, Job or CronJob. */
    public static Optional<PodTemplateSpec> template(HasMetadata object) {
        if (object instanceof StatefulSet set) {
            return Optional.ofNullable(set.getSpec().getTemplate());
        } else if (object instanceof Deployment deployment) {
            return Optional.ofNullable(deployment.getSpec().getTemplate());
        } else if (object instanceof CronJob job) {
            return Optional.ofNullable(job.getSpec().getJobTemplate().getSpec().getTemplate());
        }
        return object instanceof Job job ? Optional.ofNullable(job.getSpec().getTemplate()) : Optional.empty();
    }
}
