package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;

/** Checks the number of brokers, and that quorums have an odd size. */
public final class QuorumRules {
    private static final int MOST_VOTERS = 9;

    private QuorumRules() {}

    public static void check(Layout layout, Problems problems) {
        for (PodSet podSet : layout.podSets()) {
            int size = podSet.group().count();
            if (podSet.kind() != PodSet.Kind.BROKER) {
                Problems here = problems.at("coordination.size");
                here.addIf(size < 1, size + " is less than 1. Use 3 or 5.");
                majority(here, podSet.isKafka() ? "a quorum" : "an ensemble", size, "");
            } else if (podSet.isQuorum()) {
                combined(problems, podSet);
            }
        }
        brokers(problems, layout.cluster().brokers().count(), layout.brokerCount());
    }

    private static void combined(Problems problems, PodSet brokers) {
        int voters = brokers.voters();
        if (brokers.layout().describedVoters().isEmpty()) {
            majority(
                    problems.at("brokers.count"),
                    "a quorum",
                    voters,
                    ", or set the number of controllers with KRaft.combined().voters(…)");
            return;
        }
        Problems here = problems.at("coordination.voters");
        int count = brokers.group().count();
        if (voters < 1) {
            here.add(voters + " is less than 1. Use 3 or 5.");
        } else if (voters > count && count >= 1) {
            here.add(voters + " is more than brokers.count, which is " + count
                    + ". Each controller runs in a broker's pod. Add brokers, or in a new cluster use fewer voters.");
        } else {
            majority(here, "a quorum", voters, "");
        }
    }

    private static void majority(Problems problems, String noun, int size, String alternative) {
        problems.addIf(
                size > MOST_VOTERS,
                size + " is more than " + MOST_VOTERS + ", and each write must wait for a majority. Use 3 or 5"
                        + alternative + ".");
        if (size >= 1 && size <= MOST_VOTERS && size % 2 == 0) {
            String advice = size == 2 ? "Use 1 or 3" : "Use " + (size - 1) + " or " + (size + 1);
            problems.add(size + " is even; " + noun + " of " + size + " survives no more failures than one of "
                    + (size - 1) + ". " + advice + alternative + ".");
        }
    }

    private static void brokers(Problems problems, int count, int all) {
        Problems here = problems.at("brokers.count");
        here.addIf(count < 1, count + " is less than 1. Use at least 1, or at least 3 in production.");
        here.addIf(
                count > Layout.MOST_BROKERS,
                count + " is more than " + Layout.MOST_BROKERS + ". Use several clusters.");
        problems.addIf(
                count <= Layout.MOST_BROKERS && all > Layout.MOST_BROKERS,
                "brokerPools",
                all + " brokers in total exceed the limit of " + Layout.MOST_BROKERS + ". Use several clusters.");
    }
}
