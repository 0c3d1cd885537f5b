package io.github.kafkak8s.changes.objects;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Claims and volumes that are objects of the rendering: whoever wants others must make them anew, pod by pod. */
final class ClaimObjects {
    private ClaimObjects() {}

    static void check(RunningCluster before, RunningCluster after, RunningSet set, RunningSet now, Findings findings) {
        List<String> commands = new ArrayList<>();
        Set<String> fields = new TreeSet<>();
        for (int ordinal = 0; ordinal < Math.min(set.pods(), now.pods()); ordinal++) {
            for (String claim : set.claims(ordinal)) {
                Part volume = before.objects().volumeOf(claim);
                List<String> source = ImmutableFields.changed(
                        "PersistentVolume", volume, after.objects().volumeOf(claim));
                Set<String> changed = new TreeSet<>(source);
                changed.addAll(ImmutableFields.changed(
                        "PersistentVolumeClaim", claim(before, set, claim), claim(after, set, claim)));
                // Directories of nodes outlive their volumes and claims.
                if (!changed.isEmpty() && source.isEmpty() && isAlone(before, after, set)) {
                    findings.refuse(onlyCopy(set, claim, changed));
                } else if (!changed.isEmpty() && fields.addAll(changed) && commands.isEmpty()) {
                    // Those of the first pod are an example.
                    if (!source.isEmpty()) {
                        commands.add("kubectl delete pv " + volume.name() + " --wait=false");
                    }
                    commands.add("kubectl delete pvc " + claim + " -n " + set.namespace() + " --wait=false");
                    commands.add("kubectl delete pod " + set.pod(ordinal) + " -n " + set.namespace());
                }
            }
        }
        if (isTakenOver(before, after, now)) {
            findings.takeOver("The volume claims of " + set.name()
                    + " become part of the manifests. For this one update, use kubectl apply --server-side"
                    + " --force-conflicts, or helm upgrade --take-ownership (with Helm 4, add"
                    + " --server-side=true --force-conflicts). The StorageClass must have"
                    + " allowVolumeExpansion: true. From now on, kubectl delete -k also deletes these claims"
                    + " and their data.");
        }
        if (!commands.isEmpty()) {
            findings.first(
                    Effect.RECREATION,
                    "Volume claims of " + set.name() + ": Kubernetes does not update " + String.join(" or ", fields)
                            + ". Undo the change, or replace the claims with empty ones, one pod at"
                            + " a time. After each pod, wait until all replicas are in sync."
                            + (set.isBroker()
                                    ? " Topics with one replica would lose records, so add replicas first."
                                    : ""),
                    commands.toArray(String[]::new));
        }
    }

    /** Whether no other pod has a copy of what this one has: of the records, or of the metadata. */
    static boolean isAlone(RunningCluster before, RunningCluster after, RunningSet set) {
        return set.voters() == 1
                || before.common(after).entrySet().stream()
                                .filter(sets -> (set.isBroker() && !set.isController())
                                        ? sets.getKey().isBroker()
                                        : sets.getKey().name().equals(set.name()))
                                .mapToInt(sets -> Math.min(
                                        sets.getKey().pods(), sets.getValue().pods()))
                                .sum()
                        == 1;
    }

    private static Refusal onlyCopy(RunningSet set, String claim, Set<String> changed) {
        return new Refusal(
                Harm.STORAGE,
                set.name(),
                set.path() + ".storage",
                "the claim " + claim,
                "a claim with different " + String.join(" and ", changed),
                "Kubernetes cannot update the claim. A new claim would be empty, and no other pod has this data.",
                Replicas.toOtherDisks(set));
    }

    /** Server-side apply asks before it takes a field from somebody else. */
    private static boolean isTakenOver(RunningCluster before, RunningCluster after, RunningSet set) {
        return set.claimTemplates().stream().anyMatch(template -> {
            String claim = template.name() + "-" + set.pod(0);
            Part now = claim(after, set, claim);
            return !now.isEmpty()
                    && claim(before, set, claim).isEmpty()
                    && !size(now).equals(size(template));
        });
    }

    static Part claim(RunningCluster cluster, RunningSet set, String name) {
        return cluster.objects().find("PersistentVolumeClaim", set.namespace(), name);
    }

    /** Of a claim, or of a template. */
    static String size(Part claim) {
        return claim.at("spec", "resources", "requests", "storage").text();
    }
}
