package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.PodData;
import io.github.kafkak8s.changes.running.Quorum;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Connections;
import io.github.kafkak8s.facts.Harm;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What is to do if somebody accepts a change whose new pods cannot work with the old ones: all of them stop together. */
public final class FullStop {
    /** The end of such a refusal. */
    public static final String ADVICE = "Or, if a few minutes of downtime are acceptable, accept this"
            + " change; generate then prints the steps to stop all pods at once.";

    private FullStop() {}

    /** Comes last: what must be deleted for other reasons is gone then. */
    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        Map<RunningSet, RunningSet> common = before.common(after);
        boolean isReissued = common.entrySet().stream()
                .anyMatch(sets ->
                        isReissued(sets.getKey().connections(), sets.getValue().connections()));
        if (findings.refuses(Harm.ENCRYPTION, before.name())
                || common.entrySet().stream().anyMatch(sets -> hasMoved(sets.getKey(), sets.getValue()))) {
            findings.first(
                    Effect.RECREATION,
                    (isReissued ? "Unless the same CA signs both certificates, stop all pods" : "Stop all pods")
                            + " at once, because old and new pods cannot work with each other.",
                    commands(before, isReissued ? secrets(after) : ""));
            before.sets().values().stream()
                    .filter(set -> new PodData(before.objects(), set).isInEmptyDirs())
                    .forEach(
                            set -> findings.first(
                                    Effect.ONE_WAY,
                                    set.name()
                                            + ": its data is in emptyDirs. If you stop all pods at once, you lose all of this data."));
        }
    }

    /** Whether both have certificates, of another origin. */
    private static boolean isReissued(Connections was, Connections is) {
        return is.uses().stream().anyMatch(Connections::isCertificates)
                && was.missingIn(is).stream().anyMatch(Connections::isCertificates);
    }

    private static boolean hasMoved(RunningSet was, RunningSet is) {
        Optional<Quorum> old = Quorum.of(List.of(was));
        Optional<Quorum> now = Quorum.of(List.of(is));
        return old.isPresent() && now.isPresent() && old.get().hasMoved(now.get());
    }

    private static String secrets(RunningCluster after) {
        return after.objects()
                .ofKind("Certificate")
                .map(certificate -> certificate.at("spec", "secretName").text())
                .collect(Collectors.joining(" "));
    }

    /** @param secrets that pods must not start with: else they never hear of those of another issuer */
    private static String[] commands(RunningCluster before, String secrets) {
        String options = " -n " + before.namespace() + " --ignore-not-found ";
        Collection<RunningSet> sets = before.sets().values();
        String names = sets.stream().map(RunningSet::name).collect(Collectors.joining(" "));
        String pods = sets.stream()
                .flatMap(set -> IntStream.range(0, set.pods()).mapToObj(set::pod))
                .collect(Collectors.joining(" "));
        return Stream.of(
                        "kubectl delete statefulset --cascade=orphan" + options + names,
                        "kubectl delete pod" + options + pods,
                        secrets.isEmpty() ? "" : "kubectl delete certificate,secret" + options + secrets)
                .filter(command -> !command.isEmpty())
                .toArray(String[]::new);
    }
}
