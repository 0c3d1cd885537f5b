package io.github.kafkak8s.changes.objects;

import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.PodData;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import java.util.Set;
import java.util.TreeSet;

/** Whether each pod finds after the change what it wrote before. */
public final class StorageChanges {
    private StorageChanges() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            PodData old = new PodData(before.objects(), was);
            PodData now = new PodData(after.objects(), is);
            int both = Math.min(was.pods(), is.pods());
            for (int ordinal = 0; ordinal < both && !findings.refuses(Harm.STORAGE, was.name()); ordinal++) {
                check(was, old, now, ordinal, findings);
            }
        });
    }

    private static void check(RunningSet set, PodData old, PodData now, int ordinal, Findings findings) {
        Set<String> lost = new TreeSet<>(old.data(ordinal));
        Set<String> found = new TreeSet<>(now.data(ordinal));
        lost.removeAll(found);
        found.removeAll(old.data(ordinal));
        String was = old.metadata(ordinal);
        String is = now.metadata(ordinal);
        if (!lost.isEmpty()) {
            findings.refuse(new Refusal(
                    Harm.STORAGE,
                    set.name(),
                    set.path() + ".storage",
                    String.join(", ", lost),
                    found.isEmpty() ? "nothing" : String.join(", ", found),
                    "The pod " + set.pod(ordinal) + " would start without the data in the old location.",
                    !set.setting("log.dirs").equals(now.set().setting("log.dirs"))
                                    && old.volumes(ordinal).equals(now.volumes(ordinal))
                            ? "Keep logFolder(…) as it was."
                            : Replicas.toOtherDisks(set)));
        } else if (!was.isEmpty() && !is.isEmpty() && !was.equals(is)) {
            boolean isBesideRecords = now.data(ordinal).contains(was);
            if (isBesideRecords || set.isController()) {
                findings.refuse(new Refusal(
                        Harm.STORAGE,
                        set.name(),
                        set.path() + ".metadataStorage",
                        was,
                        is,
                        isBesideRecords
                                ? "Kafka would find the old metadata log next to the records, and would not start."
                                : "The controllers would start without their metadata. Once"
                                        + " a majority has restarted, all topics are lost.",
                        set.isController() ? "Keep the storage as it was." : Replicas.toOtherDisks(set)));
            }
        }
    }
}
