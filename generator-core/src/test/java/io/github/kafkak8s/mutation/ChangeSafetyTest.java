package io.github.kafkak8s.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RenderedObjects;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No change of one component of a description costs records without a refusal, and none is refused for nothing. */
class ChangeSafetyTest {
    /** Unless the run is thorough, only this share of the components is tried. {@code ChangesPageTest} judges all known changes. */
    private static final int ONE_COMPONENT_OF = 8;

    /** Left out, to be fast. */
    private static final Set<String> WITHOUT_DATA = Set.of(
            "CronJob",
            "Deployment",
            "Job",
            "NetworkPolicy",
            "PodDisruptionBudget",
            "Role",
            "RoleBinding",
            "Secret",
            "Service",
            "ServiceAccount");

    /** Kubernetes refuses smaller claims, and takes the rest of the update; pods that let nobody in keep their records. */
    private static final Set<Harm> HARMLESS = Set.of(Harm.CLAIM_SIZE, Harm.ENCRYPTION, Harm.CLIENTS);

    private final Map<String, String> silent = new TreeMap<>();
    private final Map<String, String> needless = new TreeMap<>();
    private int compared;
    private int atRisk;

    @TempDir
    Path folder;

    /** A description and what runs of it. */
    private record Rendered(
            KafkaCluster cluster, List<HasMetadata> objects, RunningCluster running, Map<String, RunningNode> nodes) {}

    @Test
    void whatPutsRecordsAtRiskIsRefusedAndNothingElse() throws Exception {
        Map<String, Integer> places = new HashMap<>();
        for (Map.Entry<String, KafkaCluster> base : Mutants.bases().entrySet()) {
            Rendered before = null;
            for (Map.Entry<String, List<Object>> mutated :
                    Mutants.of(base.getValue()).entrySet()) {
                for (Object mutant : mutated.getValue()) {
                    KafkaCluster changed = (KafkaCluster) mutant;
                    if (!Thorough.hasTurn(mutated.getKey().hashCode(), ONE_COMPONENT_OF)
                            || !Thorough.triesAt(places.getOrDefault(mutated.getKey(), 0) + 1)
                            || !ChartSwitchRules.allProblems(changed).isEmpty()) {
                        continue;
                    }
                    places.merge(mutated.getKey(), 1, Integer::sum);
                    before = before == null ? rendered(base.getValue(), withData(base.getValue())) : before;
                    List<HasMetadata> objects = withData(changed);
                    if (!objects.equals(before.objects)) {
                        Rendered after = rendered(changed, objects);
                        compare(mutated.getKey() + " of " + base.getKey(), before, after);
                        compare(mutated.getKey() + " back to " + base.getKey(), after, before);
                    }
                }
            }
        }

        System.out.println("changes: " + compared + " compared, " + atRisk + " put records at risk");
        assertThat(silent).as("puts records at risk without a refusal").isEmpty();
        assertThat(needless).as("refused, though every node finds all it had").isEmpty();
        assertThat(atRisk).isPositive();
    }

    private Rendered rendered(KafkaCluster cluster, List<HasMetadata> objects) throws Exception {
        RunningCluster running = RunningCluster.of(
                RenderedObjects.of(objects.stream().map(Yaml::tree).toList()));
        return new Rendered(cluster, objects, running, RunningNode.all(objects, folder));
    }

    private static List<HasMetadata> withData(KafkaCluster cluster) {
        return ClusterResources.of(cluster).objects().stream()
                .filter(object -> !WITHOUT_DATA.contains(object.getKind()))
                .filter(object ->
                        !Labels.TOPICS.equals(object.getMetadata().getLabels().get(Labels.COMPONENT)))
                .toList();
    }

    private void compare(String change, Rendered before, Rendered after) {
        String lost = lost(before, after);
        // A new disk costs no records: its pods crash until they have it.
        List<Refusal> refusals = Changes.between(before.running, after.running).refusals().stream()
                .filter(refusal -> refusal.harm() != Harm.NEW_DISK)
                .toList();
        compared++;
        if (!lost.isEmpty()) {
            atRisk++;
        }
        if (refusals.isEmpty() && !lost.isEmpty()) {
            silent.put(change, lost);
        } else if (lost.isEmpty() && !refusals.stream().allMatch(ChangeSafetyTest::isHarmless)) {
            needless.put(change, refusals.toString());
        }
    }

    /** Brokers that miss a phase of a migration find all partitions, but take them for those of another cluster. */
    private static boolean isHarmless(Refusal refusal) {
        return HARMLESS.contains(refusal.harm()) || refusal.path().equals("coordination.phase");
    }

    /** What is not there any more for a node, or may soon be deleted; or nothing. */
    private static String lost(Rendered before, Rendered after) {
        for (Map.Entry<String, RunningNode> node : before.nodes.entrySet()) {
            RunningNode is = after.nodes.get(node.getKey());
            if (is == null || !node.getValue().isContinuedBy(is)) {
                return node.getKey() + " was " + node.getValue() + " and is " + is;
            }
        }
        KafkaVersion old = before.cluster.version();
        KafkaVersion now = after.cluster.version();
        if (now.major() * 100 + now.minor() < old.major() * 100 + old.minor()) {
            return "metadata of " + old + " for " + now;
        }
        Set<String> deletions = deletions(after.objects);
        deletions.removeAll(deletions(before.objects));
        return !deletions.isEmpty()
                ? deletions.toString()
                : Stream.of(pruned(before, after), resized(before, after))
                        .filter(loss -> !loss.isEmpty())
                        .findFirst()
                        .orElse("");
    }

    /** A claim template that Kubernetes does not update, so that nobody knows from the folder what claims there are; or nothing. */
    private static String resized(Rendered before, Rendered after) {
        Map<String, String> now = templates(after.objects);
        return templates(before.objects).entrySet().stream()
                .filter(old ->
                        now.containsKey(old.getKey()) && !now.get(old.getKey()).equals(old.getValue()))
                .map(old -> old + " is " + now.get(old.getKey()))
                .findFirst()
                .orElse("");
    }

    /** Size and class of each, by name; those for volumes that are objects by others, since no size of one becomes the other's. */
    private static Map<String, String> templates(List<HasMetadata> objects) {
        Map<String, String> templates = new TreeMap<>();
        Set<String> reserved = objects.stream()
                .filter(PersistentVolume.class::isInstance)
                .map(volume ->
                        ((PersistentVolume) volume).getSpec().getClaimRef().getName())
                .collect(Collectors.toSet());
        for (HasMetadata object : objects) {
            if (object instanceof StatefulSet set) {
                set.getSpec().getVolumeClaimTemplates().forEach(template -> {
                    String claim = template.getMetadata().getName() + "-"
                            + set.getMetadata().getName();
                    templates.put(
                            claim + (reserved.contains(claim + "-0") ? " with a volume" : ""),
                            template.getSpec().getResources().getRequests() + " of "
                                    + template.getSpec().getStorageClassName());
                });
            }
        }
        return templates;
    }

    /** When Kubernetes deletes the claims of a StatefulSet. */
    private static Set<String> deletions(List<HasMetadata> objects) {
        Set<String> deletions = new TreeSet<>();
        for (HasMetadata object : objects) {
            if (object instanceof StatefulSet set) {
                var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
                deletions.add(set.getMetadata().getName() + " deleted: " + policy.getWhenDeleted());
                deletions.add(set.getMetadata().getName() + " scaled: " + policy.getWhenScaled());
            }
        }
        deletions.removeIf(deletion -> deletion.endsWith("Retain"));
        return deletions;
    }

    /** What a GitOps tool deletes with its records, since it left the folder, while a pod still uses it; or nothing. */
    private static String pruned(Rendered before, Rendered after) {
        Set<String> stay = new TreeSet<>();
        after.objects.forEach(
                object -> stay.add(object.getKind() + object.getMetadata().getName()));
        return before.objects.stream()
                .filter(object -> object instanceof Namespace
                        || (object instanceof PersistentVolumeClaim && isUsed(object, after.nodes.keySet())))
                .filter(object ->
                        !stay.contains(object.getKind() + object.getMetadata().getName()))
                .filter(object ->
                        !object.getMetadata().getAnnotations().containsKey("kustomize.toolkit.fluxcd.io/prune"))
                .map(object -> object.getKind() + " " + object.getMetadata().getName() + " is pruned")
                .findFirst()
                .orElse("");
    }

    private static boolean isUsed(HasMetadata claim, Set<String> pods) {
        return pods.stream().anyMatch(pod -> claim.getMetadata().getName().endsWith(pod.replaceFirst(".*/", "-")));
    }
}
