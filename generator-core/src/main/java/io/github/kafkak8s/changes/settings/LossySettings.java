package io.github.kafkak8s.changes.settings;

import static io.github.kafkak8s.records.Spelling.count;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Settings with which Kafka deletes, or may lose, what it has; each pool of brokers has its own. */
final class LossySettings {
    private static final String POLICY = "log.cleanup.policy";
    private static final String SIZE = "log.retention.bytes";
    private static final String LAG = "log.cleaner.min.compaction.lag.ms";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String OFFSETS = "offsets.retention.minutes";
    private static final String SOON = " soon after the restart";
    private static final long WEEK = 10_080;

    private LossySettings() {}

    static void check(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            if (was.isBroker()) {
                ClientLimits.ofBrokers(after, was, is, findings);
                effects(was.settings(), is.settings())
                        .forEach(effect -> findings.note(
                                Effect.ONE_WAY,
                                was.name() + ": " + effect.says() + effect.soon()
                                        + ". This affects all topics without their own " + effect.lacks() + "."));
                long minutes = number(is.settings(), OFFSETS, WEEK);
                if (isLess(minutes, number(was.settings(), OFFSETS, WEEK))) {
                    findings.note(
                            Effect.ONE_WAY,
                            was.name() + ": with the new " + OFFSETS + ", consumer groups lose their offsets after "
                                    + count(minutes, "minute")
                                    + " without members. Their consumers then start from auto.offset.reset.");
                }
            }
        });
    }

    /**
     * What a change deletes, or may lose.
     *
     * @param says the key and what happens
     * @param soon when it happens on brokers, which read their settings at the start
     * @param lacks what topics do not have that it concerns
     */
    record Loss(String says, String soon, String lacks) {}

    static List<Loss> effects(Map<String, String> old, Map<String, String> now) {
        List<Loss> effects = new ArrayList<>();
        long time = milliseconds(now);
        boolean isOn = now.getOrDefault(POLICY, "delete").contains("delete");
        if (isOn && isLess(time, milliseconds(old))) {
            effects.add(new Loss(
                    "with the new log.retention, records older than " + inWords(time) + " are deleted",
                    SOON,
                    "retention"));
        }
        long size = number(now, SIZE, -1);
        if (isOn && isLess(size, number(old, SIZE, -1))) {
            effects.add(new Loss(
                    "with the new " + SIZE + ", all but the newest " + size + " bytes of each partition are deleted",
                    SOON,
                    "size limit"));
        }
        if (isAdded("compact", old, now)) {
            effects.add(new Loss(
                    "with the new " + POLICY + ", all but the newest record of each key are deleted",
                    "",
                    "cleanup policy"));
        }
        if (isAdded("delete", old, now)) {
            effects.add(new Loss(
                    "with the new " + POLICY
                            + ", records past the retention limit are deleted, even the newest record of a key",
                    "",
                    "cleanup policy"));
        }
        if (isLess(number(now, LAG, 0), number(old, LAG, 0))) {
            effects.add(new Loss(
                    "with the new " + LAG + ", compaction deletes the older records of a key sooner", "", "setting"));
        }
        if (isTrue(now, UNCLEAN) && !isTrue(old, UNCLEAN)) {
            effects.add(new Loss(
                    "with " + UNCLEAN + ", acknowledged records can be lost, because an out-of-sync"
                            + " replica may become leader when all in-sync replicas are down",
                    "",
                    "setting"));
        }
        return effects;
    }

    private static String inWords(long milliseconds) {
        if (milliseconds % 60_000 != 0) {
            return milliseconds % 1000 == 0 ? count(milliseconds / 1000, "second") : count(milliseconds, "millisecond");
        }
        long minutes = milliseconds / 60_000;
        return minutes % 1440 == 0 && minutes > 1440
                ? minutes / 1440 + " days"
                : minutes % 60 == 0 && minutes > 60 ? minutes / 60 + " hours" : count(minutes, "minute");
    }

    private static boolean isAdded(String policy, Map<String, String> old, Map<String, String> now) {
        return now.getOrDefault(POLICY, "delete").contains(policy)
                && !old.getOrDefault(POLICY, "delete").contains(policy);
    }

    private static boolean isTrue(Map<String, String> settings, String key) {
        return settings.getOrDefault(key, "").equalsIgnoreCase("true");
    }

    /** Negative is without a limit. */
    private static boolean isLess(long now, long old) {
        return now >= 0 && (old < 0 || now < old);
    }

    /** The one of three keys that counts; negative for ever. */
    private static long milliseconds(Map<String, String> settings) {
        return settings.containsKey("log.retention.ms")
                ? number(settings, "log.retention.ms", -1)
                : settings.containsKey("log.retention.minutes")
                        ? number(settings, "log.retention.minutes", -1) * 60_000
                        : number(settings, "log.retention.hours", 168) * 3_600_000;
    }

    /** What is no number is like no limit. */
    static long number(Map<String, String> settings, String key, long standard) {
        try {
            return Long.parseLong(settings.getOrDefault(key, Long.toString(standard)));
        } catch (NumberFormatException edited) {
            return -1;
        }
    }
}
