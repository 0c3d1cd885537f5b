package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.Service;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The old installation, as far as a rendering is compared with it.
 *
 * @param objects all objects of the installation's namespace
 * @param settings of each group of old servers. A move takes its settings from the first group.
 * @param pods all pods of the old cluster; none if their labels are unknown
 * @param replaced the StatefulSets that a takeover replaces; none for a move
 */
public record Comparison(
        KubernetesObjects objects, List<OldSettings> settings, List<OldPods> pods, List<KafkaSet> replaced) {
    public static Comparison ofTakeover(List<KafkaSet> sets) {
        return new Comparison(
                sets.get(0).objects(),
                sets.stream().map(OldSettings::of).toList(),
                sets.stream().map(OldPods::of).toList(),
                sets);
    }

    public static Comparison ofMove(KubernetesObjects objects, List<OldSettings> settings, List<OldPods> pods) {
        return new Comparison(objects, settings, pods, List.of());
    }

    /** The settings to add to the description, by the path of their brokers. The first brokers come before the pools. */
    public Map<String, Map<String, String>> missingSettings(Rendering rendering, ImportProblems findings) {
        Map<String, Map<String, String>> missing = new LinkedHashMap<>();
        List<SettingComparison> all = compareSettings(rendering);
        for (PodSet brokers : rendering.layout().allBrokers()) {
            all.stream()
                    .filter(one -> one.podSet().equals(brokers))
                    .findFirst()
                    .ifPresent(one -> missing.put(brokers.path(), one.missing(findings)));
        }
        return missing;
    }

    /**
     * Sets the verdicts of the compared fields, and adds a finding for each difference that needs consent.
     *
     * @param admissions by the name of a described listener, the clients of the old listener
     */
    public Changes judge(Rendering rendering, Map<String, List<OldAdmission>> admissions, ImportProblems findings) {
        List<Changes.Setting> changed = new ArrayList<>();
        for (SettingComparison comparison : compareSettings(rendering)) {
            comparison.judge(findings);
            changed.addAll(comparison.changes());
            PodMetadata.judge(comparison.oldObject(), rendering.podMetadata(comparison.podSet()), findings);
        }
        judgePolicies(rendering, findings);
        List<String> ofPods = new ArrayList<>();
        for (Listener listener : rendering.layout().cluster().listeners()) {
            ofPods.add(new PeerComparison(rendering, listener, findings).judge(admissions.get(listener.name())));
        }
        for (KafkaSet set : replaced) {
            rendering.successor(set.name()).ifPresent(podSet -> {
                PolicyComparison policies = new PolicyComparison(OldPods.of(set), podSet, rendering);
                ofPods.addAll(PortComparison.judge(
                        set, port -> rendering.reach(podSet, port), policies::stillAdmitting, findings));
                UserComparison.judge(set, rendering.securityContext(podSet), findings)
                        .ifPresent(ofPods::add);
            });
        }
        ofPods.addAll(judgeServices(rendering, findings));
        replaced.forEach(set ->
                PortComparison.judgeAdvertised(set, rendering.layout().cluster().listeners(), findings));
        OverwrittenObjects.judge(objects, replaced, rendering, findings);
        return new Changes(changed, ofPods);
    }

    private void judgePolicies(Rendering rendering, ImportProblems findings) {
        RunningPods facts = RunningPods.of(objects, "");
        if (facts.lackPolicies()) {
            findings.add(
                    "policies:" + objects.namespace(),
                    facts.collection().at("networkPolicies"),
                    "collect.sh could not list the NetworkPolicies, so the description may open listeners that are restricted today."
                            + " Run collect.sh with the permission to list NetworkPolicies.");
        }
        for (OldPolicy policy : OldPolicy.in(objects)) {
            policy.invalidValues()
                    .forEach(value -> findings.add(
                            PolicyComparison.id(policy),
                            value.withoutOutcome(),
                            "is not valid in a NetworkPolicy, so import can misjudge who may connect."
                                    + " Use the output of kubectl get … -o yaml."));
        }
        for (OldPods old : pods) {
            successor(old.owner(), rendering)
                    .ifPresent(podSet -> new PolicyComparison(old, podSet, rendering).judge(pods, isMove(), findings));
        }
    }

    private List<String> judgeServices(Rendering rendering, ImportProblems findings) {
        List<String> lost = new ArrayList<>();
        for (Service rendered : rendering.services()) {
            objects.find("Service", rendered.getMetadata().getName())
                    .ifPresent(old -> replaced.stream()
                            .filter(set -> set.isSelectedBy(old))
                            .max(Comparator.comparing(KafkaSet::isBroker))
                            .ifPresent(set -> lost.addAll(new ServiceComparison(set, old, rendered).judge(findings))));
        }
        return lost;
    }

    private List<SettingComparison> compareSettings(Rendering rendering) {
        return settings.stream()
                .flatMap(old -> successor(old.object(), rendering)
                        .map(podSet -> new SettingComparison(old, rendering, podSet, isMove()))
                        .stream())
                .toList();
    }

    private Optional<PodSet> successor(Field old, Rendering rendering) {
        return isMove() ? Optional.of(rendering.layout().brokers()) : rendering.successor(old.name());
    }

    private boolean isMove() {
        return replaced.isEmpty();
    }
}
