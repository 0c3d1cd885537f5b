package io.github.kafkak8s.changes.finding;

import io.github.kafkak8s.facts.Harm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what the comparisons find, in the order in which they run, and each thing once. */
public final class Findings {
    private final Set<Refusal> refusals = new LinkedHashSet<>();
    private final Set<Finding> others = new LinkedHashSet<>();

    public void refuse(Refusal refusal) {
        refusals.add(refusal);
    }

    /** Whether that much is said of a StatefulSet already. */
    public boolean refuses(Harm harm, String set) {
        return refusals.stream()
                .anyMatch(refusal -> refusal.harm() == harm && refusal.name().equals(set));
    }

    /** What to do before the new manifests are applied. */
    public void first(Effect effect, String text, String... commands) {
        others.add(new Finding(effect, Finding.Time.FIRST, text, List.of(commands)));
    }

    /** How to run a Job whose name an earlier description may have used. */
    public void runAgain(String namespace, String job, String does) {
        others.add(new Finding(
                Effect.NONE,
                Finding.Time.FIRST,
                "If you applied this same description before, delete its old Job so that it runs again. This Job "
                        + does + ".",
                List.of("kubectl delete job -n " + namespace + " " + job + " --ignore-not-found"),
                "Job/" + job));
    }

    /** Why the pods of a StatefulSet restart. */
    public void restart(String set, String text) {
        others.add(new Finding(
                Effect.ROLLING_RESTART, Finding.Time.MEANWHILE, set + ": " + text, List.of(), "StatefulSet/" + set));
    }

    /** What the new manifests take over from others. */
    public void takeOver(String text) {
        others.add(new Finding(Effect.DYNAMIC, Finding.Time.APPLYING, text, List.of()));
    }

    /** What to do as soon as the new manifests are applied. */
    public void applied(Effect effect, String text, String... commands) {
        others.add(new Finding(effect, Finding.Time.APPLIED, text, List.of(commands)));
    }

    /** What is worth knowing. */
    public void note(Effect effect, String text) {
        others.add(new Finding(effect, Finding.Time.MEANWHILE, text, List.of()));
    }

    /** What to do when all pods are as described. */
    public void afterwards(Effect effect, String text, String... commands) {
        others.add(new Finding(effect, Finding.Time.AFTERWARDS, text, List.of(commands)));
    }

    public void addAll(Findings more) {
        refusals.addAll(more.refusals);
        others.addAll(more.others);
    }

    public List<Refusal> refusals() {
        return List.copyOf(refusals);
    }

    /** All that is no refusal. */
    public List<Finding> others() {
        return List.copyOf(others);
    }
}
