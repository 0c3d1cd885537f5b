package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The commands of the takeover page that are repeated for each StatefulSet or Service. Each command ends with a line break.
 *
 * @param installation the installation whose pods the commands hand over
 */
record PodCommands(Installation installation) {
    /** Keeps the claims if somebody deletes a StatefulSet without {@code --cascade=orphan}. */
    String retainClaims() {
        return each(set -> set.object()
                        .text("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")
                        .equals("Delete")
                ? patch(
                        set,
                        "{\"persistentVolumeClaimRetentionPolicy\":{\"whenDeleted\":\"Retain\",\"whenScaled\":\"Retain\"}}")
                : "");
    }

    /**
     * Stops the rolling update, and waits for all pods except the last pod of each StatefulSet. An old StatefulSet replaces its last pod
     * first, even if another pod is down. Without the wait, two of three controllers could be down.
     */
    String pause() {
        List<String> others = installation.sets().stream()
                .flatMap(set -> set.pods().subList(0, set.replicas() - 1).stream())
                .toList();
        if (others.isEmpty()) {
            return "";
        }
        return each(set ->
                        patch(set, "{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":" + set.replicas() + "}}}"))
                + kubectl("wait pods", Shell.words(others) + " --for=condition=Ready --timeout=5m");
    }

    private String patch(KafkaSet set, String spec) {
        return kubectl("patch statefulset", set.name() + " -p '{\"spec\":" + spec + "}'");
    }

    /** Gives the pods the labels that the new StatefulSets select. */
    String labelAsNew() {
        return each(set -> label(set, installation.labels(set)));
    }

    /** Restores the pods' old labels and the Services' old selectors. Helm would not remove a selector's label that it did not add. */
    String labelAsOld() {
        return each(set -> label(set, set.object().texts("spec", "selector", "matchLabels")))
                + installation.own().stream()
                        .filter(object -> object.text("kind").equals("Service"))
                        .filter(service -> !service.entries("spec", "selector").isEmpty())
                        .map(service -> select(service, service.texts("spec", "selector")))
                        .collect(Collectors.joining());
    }

    private String label(KafkaSet set, Map<String, String> labels) {
        return kubectl("label pods", "--overwrite " + Shell.words(set.pods()) + " " + Shell.pairs(labels));
    }

    /** Makes the kept Services select labels that both old and new pods have. Their old selectors would miss the new pods. */
    String selectForBoth() {
        return installation.keptServices().stream()
                .map(service -> select(
                        service,
                        OutsideServices.pod(service)
                                .map(pod -> Map.of(Labels.POD_NAME, pod))
                                .orElseGet(() -> installation.labels(
                                        installation.brokers().get(0)))))
                .collect(Collectors.joining());
    }

    /** Replaces the selector of a Service. */
    private String select(Field service, Map<String, String> labels) {
        return kubectl(
                "set selector",
                "service " + Shell.word(service.name()) + " "
                        + Shell.pairs(labels).replace(' ', ','));
    }

    /** Waits for the number of updated pods first, because {@code rollout status} reports success after the first pod. */
    String await() {
        return each(set -> kubectl(
                        "wait",
                        "statefulset/" + set.name() + " --for='jsonpath={.status.updatedReplicas}'=" + set.replicas()
                                + " --timeout=2h")
                + kubectl("rollout status", "statefulset/" + set.name() + " --timeout=2h"));
    }

    private String kubectl(String command, String arguments) {
        return "kubectl " + command + " -n " + installation.namespace() + " " + arguments + "\n";
    }

    private String each(Function<KafkaSet, String> command) {
        return installation.sets().stream().map(command).collect(Collectors.joining());
    }
}
