package io.github.kafkak8s.changes.objects;

import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.yaml.Part;

/**
 * Claim templates of another size or class. Kubernetes refuses them, so they are refused before they are written: the next
 * comparison would take them for what runs.
 */
final class ClaimSizes {
    private ClaimSizes() {}

    static void check(RunningCluster before, RunningCluster after, RunningSet was, RunningSet is, Findings findings) {
        for (Part old : was.claimTemplates()) {
            String claim = old.name() + "-" + was.pod(0);
            boolean isStatic = !before.objects().volumeOf(claim).isEmpty();
            // A new kind of volume has no old size.
            if (isStatic == !after.objects().volumeOf(claim).isEmpty()) {
                is.claimTemplates().stream()
                        .filter(now -> now.name().equals(old.name()))
                        .forEach(now -> {
                            String from = ClaimObjects.size(old);
                            String to = ClaimObjects.size(now);
                            String had = size(before, was, claim, from);
                            String gets = size(after, is, claim, to);
                            String size = size(from, to, larger(had, gets), isStatic);
                            refuse(was, old.name(), from, to, size, findings);
                            if (from.equals(to) && isSmaller(gets, had)) {
                                refuse(was, old.name(), had, gets, size, findings);
                            }
                            // Else ClaimObjects refuses it for more: a new claim for the only copy.
                            if (ClaimObjects.claim(before, was, claim).isEmpty()
                                    || !ClaimObjects.isAlone(before, after, was)) {
                                String instead = Replicas.toOtherDisks(was);
                                refuse(was, old.name(), storageClass(old), storageClass(now), instead, findings);
                            }
                        });
            }
        }
    }

    private static void refuse(
            RunningSet set, String claim, String before, String after, String instead, Findings findings) {
        if (!before.equals(after)) {
            findings.refuse(new Refusal(
                    Harm.CLAIM_SIZE,
                    set.name(),
                    set.path() + (claim.equals(DataVolume.METADATA) ? ".metadataStorage" : ".storage"),
                    before,
                    after,
                    "Kubernetes does not update volume claim templates, so the existing claims would not change.",
                    instead));
        }
    }

    /** The line for the description: the template as it was, and claims as large as anybody asked for. */
    private static String size(String from, String to, String most, boolean isStatic) {
        String claim = isStatic
                ? dsl(from)
                : "Storage.claim(" + dsl(most) + ")" + (isSmaller(from, most) ? ".grownFrom(" + dsl(from) + ")" : "");
        return isSmaller(to, from)
                ? "Keep " + claim + "." + (to.equals("1Gi") ? " If you added small(), remove it." : "")
                        + " Accept this change only if the running StatefulSet still has " + to + "."
                : (isStatic ? "Keep " : "Write ") + claim + ".";
    }

    /** What a claim asks for: by itself, or as its template says. */
    private static String size(RunningCluster cluster, RunningSet set, String claim, String template) {
        Part own = ClaimObjects.claim(cluster, set, claim);
        return own.isEmpty() ? template : ClaimObjects.size(own);
    }

    private static String larger(String one, String other) {
        return isSmaller(one, other) ? other : one;
    }

    private static boolean isSmaller(String one, String other) {
        try {
            return Size.of(one).compareTo(Size.of(other)) < 0;
        } catch (IllegalArgumentException edited) {
            return false;
        }
    }

    private static String storageClass(Part template) {
        Part name = template.at("spec", "storageClassName");
        return name.isEmpty()
                ? "the default StorageClass"
                : name.text().isEmpty() ? "no StorageClass" : "the StorageClass " + name.text();
    }

    private static String dsl(String size) {
        String number = size.replaceFirst("[A-Za-z]+$", "");
        return switch (size.substring(number.length())) {
            case "Mi" -> "Size.mebibytes(" + number + ")";
            case "Gi" -> "Size.gibibytes(" + number + ")";
            case "Ti" -> "Size.tebibytes(" + number + ")";
            default -> "Size.of(\"" + size + "\")";
        };
    }
}
