package io.github.kafkak8s.changes;

import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Fact;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses what a {@link Fact} does not allow. */
final class FactChanges {
    private FactChanges() {}

    static void check(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            int both = Math.min(was.pods(), is.pods());
            Map<String, String> beforeFacts = was.facts();
            Map<String, String> afterFacts = is.facts();
            for (Fact fact : Fact.values()) {
                String name = fact.isOfCluster() ? before.name() : was.name();
                String old = value(fact, was, beforeFacts, both);
                String now = value(fact, is, afterFacts, both);
                if (!fact.allows(old, now) && !(fact.isOfCluster() && findings.refuses(fact.harm(), name))) {
                    findings.refuse(new Refusal(
                            fact.harm(),
                            name,
                            path(fact, was, beforeFacts),
                            fact == Fact.REMOTE_STORAGE ? settingsOf(old, now) : old,
                            fact == Fact.REMOTE_STORAGE ? settingsOf(now, old) : now,
                            fact.effect(),
                            instead(fact, beforeFacts)));
                }
            }
        });
    }

    private static String value(Fact fact, RunningSet set, Map<String, String> facts, int pods) {
        return fact == Fact.NODE_IDS
                ? set.nodeIds(0, pods).stream().map(Object::toString).collect(Collectors.joining(", "))
                : facts.getOrDefault(fact.key(), "");
    }

    /** The settings of one list that another one lacks. */
    private static String settingsOf(String list, String other) {
        List<String> others = List.of(other.split(", ", -1));
        String settings = Stream.of(list.split(", ", -1))
                .filter(setting -> !others.contains(setting))
                .collect(Collectors.joining(", "));
        return settings.isEmpty() ? "none" : settings;
    }

    private static String path(Fact fact, RunningSet was, Map<String, String> facts) {
        return switch (fact) {
            case CLUSTER_ID -> "clusterId";
            case NODE_IDS -> was.path() + (isInRow(facts) ? ".firstNodeId" : ".nodeIds");
            case REMOTE_STORAGE -> was.path() + ".config";
            case CLAIMS_WHEN_SCALED, CLAIMS_WHEN_DELETED -> was.path() + ".claimRetention";
            default -> fact.isOfCluster() ? fact.words() : was.path() + ", " + fact.words();
        };
    }

    private static String instead(Fact fact, Map<String, String> facts) {
        return switch (fact) {
            case CLUSTER_ID -> "Keep clusterId(\"" + facts.get(fact.key()) + "\").";
            case NODE_IDS ->
                "Keep " + (isInRow(facts) ? "firstNodeId(" : "nodeIds(")
                        + facts.get(fact.key()).replace(" ", ", ") + ").";
            case FORMAT -> "Use that version of kafka-k8s, or a newer one.";
            case CLAIMS_WHEN_SCALED, CLAIMS_WHEN_DELETED -> "Keep RETAIN, and delete claims by hand.";
            case REMOTE_STORAGE ->
                "Keep the old settings. Accept this change only if the new settings point to the same records.";
            default -> "Keep the " + fact.words() + ".";
        };
    }

    private static boolean isInRow(Map<String, String> facts) {
        return !facts.getOrDefault(Fact.NODE_IDS.key(), "").contains(" ");
    }
}
