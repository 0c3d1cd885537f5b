package io.github.kafkak8s.changes.finding;

import io.github.kafkak8s.facts.Harm;

/**
 * A change that puts the records or the clients of the running cluster at risk.
 *
 * @param environment of the description, whose name its tokens begin with; empty for none
 * @param harm what kind of risk
 * @param name the StatefulSet, with a listener or without; of what concerns the whole cluster, the cluster
 * @param path where to look in the description, e.g. {@code brokers.storage}
 * @param before what runs; empty if nobody knows
 * @param after what was rendered now
 * @param effect what would happen
 * @param instead what to do
 */
public record Refusal(
        String environment,
        Harm harm,
        String name,
        String path,
        String before,
        String after,
        String effect,
        String instead) {

    public Refusal(Harm harm, String name, String path, String before, String after, String effect, String instead) {
        this("", harm, name, path, before, after, effect, instead);
    }

    /** The same of a description for an environment. */
    public Refusal in(String environment) {
        return new Refusal(environment, harm, name, path, before, after, effect, instead);
    }

    /**
     * What accepts the change, e.g. {@code storage:orders-broker}, or {@code production/storage:orders-broker}. That of another number names
     * it, {@code fewer-brokers:orders-broker:3}, so that it does not cover the next step.
     */
    public String token() {
        boolean isNumber = path.matches(".*[.](count|size|voters)") || harm == Harm.FINALIZE;
        return (environment.isEmpty() ? "" : environment + "/") + harm + ":" + name + (isNumber ? ":" + after : "");
    }

    @Override
    public String toString() {
        String change = before.isEmpty() ? "" : "changes from " + before + " to " + after + ". ";
        return path + " (" + token() + "): " + change + effect + " " + instead;
    }
}
