package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.Service;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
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
 * @param replaced the StatefulSets that a takeover replaces; none for a move
 */
public record Comparison(KubernetesObjects objects, List<OldSettings> settings, List<KafkaSet> replaced) {
    public static Comparison ofTakeover(List<KafkaSet> sets) {
        return new Comparison(
                sets.get(0).objects(), sets.stream().map(OldSettings::of).toList(), sets);
    }

    public static Comparison ofMove(KubernetesObjects objects, List<OldSettings> settings) {
        return new Comparison(objects, settings, List.of());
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

    /** Sets the verdicts of the compared fields, and adds a finding for each difference that needs consent. */
    public Changes judge(Rendering rendering, ImportProblems findings) {
        List<Changes.Setting> changed = new ArrayList<>();
        for (SettingComparison comparison : compareSettings(rendering)) {
            comparison.judge(findings);
            changed.addAll(comparison.changes());
            PodMetadata.judge(comparison.oldObject(), rendering.podMetadata(comparison.podSet()), findings);
        }
        List<String> ofPods = new ArrayList<>();
        for (KafkaSet set : replaced) {
            rendering.successor(set.name()).ifPresent(podSet -> {
                ofPods.addAll(PortComparison.judge(set, port -> rendering.reach(podSet, port), findings));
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
        boolean isMove = replaced.isEmpty();
        return settings.stream()
                .flatMap(old -> (isMove
                                ? Optional.of(rendering.layout().brokers())
                                : rendering.successor(old.object().name()))
                        .map(podSet -> new SettingComparison(old, rendering, podSet, isMove)).stream())
                .toList();
    }
}
