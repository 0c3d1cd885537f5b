package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Job that makes topics, users and Secrets.
 *
 * @param cluster whose it is
 */
record TopicsJob(KafkaPods cluster) {
    private static final Duration END = Duration.ofMinutes(8);

    /** Deletes those that ran, as the review page says, so that the same one can run again. */
    void forget() {
        jobs().forEach(job -> Kubernetes.get().client().resource(job).delete());
        Waits.await("the end of old Jobs", Waits.SHORT_STEP).until(() -> jobs().isEmpty() && pods().isEmpty());
    }

    /** Waits until it has ended, and returns what its last pod wrote. */
    String log() {
        Waits.await("the end of the Job for topics of " + cluster.cluster(), END)
                .until(() -> end().isPresent());
        return pods().stream()
                .max((one, other) -> one.getMetadata()
                        .getCreationTimestamp()
                        .compareTo(other.getMetadata().getCreationTimestamp()))
                .map(pod -> cluster.resource(pod.getMetadata().getName()).getLog())
                .orElseThrow();
    }

    /** Deletes the Job's pods, and waits until their processes have ended. Kubernetes then starts another pod. */
    void kill() {
        List<Pod> pods = pods();
        assertThat(pods).as("pods of the Job").isNotEmpty();
        for (Pod pod : pods) {
            var resource = cluster.resource(pod.getMetadata().getName());
            resource.withGracePeriod(1).delete();
            Waits.await("the end of the Job's pod", END).until(() -> resource.get() == null);
        }
    }

    boolean failed() {
        return end().filter("Failed"::equals).isPresent();
    }

    List<Pod> pods() {
        return Kubernetes.get()
                .client()
                .pods()
                .inNamespace(cluster.namespace())
                .withLabels(labels())
                .list()
                .getItems();
    }

    /** Those of the CronJob aside, which nobody has started. */
    List<Job> jobs() {
        return Kubernetes.get()
                .client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(cluster.namespace())
                .withLabels(labels())
                .list()
                .getItems();
    }

    private Optional<String> end() {
        return jobs().stream()
                .flatMap(job -> job.getStatus().getConditions().stream())
                .filter(condition -> condition.getStatus().equals("True"))
                .map(JobCondition::getType)
                .filter(type -> type.equals("Complete") || type.equals("Failed"))
                .findFirst();
    }

    private Map<String, String> labels() {
        return Map.of("app.kubernetes.io/instance", cluster.cluster(), "app.kubernetes.io/component", "topics");
    }
}
