package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.KafkaSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * What pods of all roles have: names, user, resources, and where they run.
 *
 * @param path where the group is described, as messages of rules have it
 */
public record PodOptions(KafkaSet set, String path, Choices choices) {
    /** The group with all of them. */
    <G extends PodGroup<G>> JavaExpression<G> of(JavaExpression<G> group) {
        Field spec = set.object().at("spec");
        set.object().keep("metadata", "name");
        spec.keep("replicas");
        if (set.service().isPresent()) {
            spec.keep("serviceName");
        } else {
            spec.at("serviceName")
                    .became(
                            Outcome.OURS,
                            "this Service is for clients, so the new pods get a separate headless Service");
        }
        JavaExpression<G> pods =
                group.call(PodGroup::name, set.name()).callIfPresent(PodGroup::serviceName, set.service());
        return anew(security(pods));
    }

    /** The group without what only the old pods' successors need: their names, and the owner of their files. */
    public <G extends PodGroup<G>> JavaExpression<G> anew(JavaExpression<G> group) {
        set.pod().items("containers").stream()
                .filter(container -> container != set.container())
                .forEach(beside -> beside.became(
                        Outcome.LEFT,
                        "a sidecar container. If you still need it, add it with container(…); see docs/pods.md"));
        Field options = set.variable("KAFKA_HEAP_OPTS");
        JavaExpression<G> pods =
                new ResourceOptions(set.container().at("resources"), path, choices).of(group, options, heap(options));
        return new PlacementOptions(set.pod(), path, choices).of(timing(pods));
    }

    /** Kafka's start script sets 1 GiB if nobody chose a heap. The new pods' own default suits their memory better. */
    private String heap(Field options) {
        return set.running().stream()
                .flatMap(pod -> pod.heap().stream())
                .findFirst()
                .filter(option -> !option.equals("-Xmx1G"))
                .orElse(KafkaSettings.value(options));
    }

    public String[] pullSecrets() {
        return set.pod().items("imagePullSecrets").stream()
                .flatMap(secret -> choices.take(secret.at("name"), "imagePullSecrets").stream())
                .toArray(String[]::new);
    }

    private <G extends PodGroup<G>> JavaExpression<G> timing(JavaExpression<G> before) {
        Field scheduler = set.pod().at("schedulerName");
        Optional<String> own = scheduler.text().equals("default-scheduler")
                ? Optional.empty()
                : choices.take(scheduler, path + ".scheduler");
        JavaExpression<G> pods = before.callIfPresent(PodGroup::scheduler, own);
        Field grace = set.pod().at("terminationGracePeriodSeconds");
        Duration ours = pods.value().pods().timing().shutdownGrace();
        Optional<Duration> longer = choices.take(
                        grace, path + ".shutdownGrace", text -> Duration.ofSeconds(Long.parseLong(text)))
                .filter(given -> given.compareTo(ours) > 0);
        if (longer.isEmpty()) {
            grace.became(Outcome.OURS, "the new pods get at least as much time to shut down");
        }
        return pods.callIfPresent(PodGroup::shutdownGrace, longer);
    }

    /** The owner of the files on the volumes. */
    private <G extends PodGroup<G>> JavaExpression<G> security(JavaExpression<G> pods) {
        Field ofPod = set.pod().at("securityContext");
        Field ofContainer = set.container().at("securityContext");
        Field user = set.securityContext("runAsUser");
        ofPod.otherwise(Outcome.OURS, "the new pods run as an unprivileged user");
        ofContainer.otherwise(Outcome.OURS, "the new pods run as an unprivileged user");
        // The same user must be able to write the files again after a rollback.
        Optional<Long> id = user.isPresent() ? choices.take(user, path + ".security", Long::valueOf) : set.imageUser();
        if (id.isEmpty() || id.get() == 0) {
            return pods;
        }
        long files = choices.take(ofPod.at("fsGroup"), path + ".security.fsGroup", Long::valueOf)
                .orElse(id.get());
        return pods.with(PodGroup::security, JavaExpression.of(PodSecurity::of, id.get(), files));
    }
}
