package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.KafkaSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The racks of brokers: the zones of their nodes, one name for each StatefulSet, or a problem.
 *
 * @param sets all that have brokers
 * @param kubectlImage with which pods look up their zone, where Kubernetes does not tell them
 */
public record RackOptions(List<KafkaSet> sets, Optional<String> kubectlImage, ImportProblems findings) {
    /** Adds the version of Kubernetes, if the racks need it. */
    public JavaExpression<KafkaCluster> withKubernetes(JavaExpression<KafkaCluster> cluster) {
        return areZones() && podsKnowZones()
                ? cluster.call(KafkaCluster::kubernetes, new KubernetesVersion(Racks.FIRST_MINOR_WITH_ZONES))
                : cluster;
    }

    /** For a new cluster, which has one group of brokers. */
    public JavaExpression<Brokers> ofNewCluster(JavaExpression<Brokers> brokers) {
        long racks = sets.stream().map(set -> set.values(Racks.KEY)).distinct().count();
        return racks == 1 || areZones() ? of(sets.get(0), brokers) : leave(brokers);
    }

    JavaExpression<Brokers> of(KafkaSet set, JavaExpression<Brokers> brokers) {
        if (sets.stream().noneMatch(one -> one.settings().containsKey(Racks.KEY))) {
            return brokers;
        } else if (areZones() && podsKnowZones()) {
            set.settings().get(Racks.KEY).keep();
            return brokers.with(Brokers::rack, JavaExpression.<Rack.OfZone>of(Rack::ofZone));
        } else if (areZones() && kubectlImage.isPresent()) {
            set.settings().get(Racks.KEY).keep();
            return brokers.with(Brokers::rack, JavaExpression.from(Rack::ofZone, image(kubectlImage.get())));
        } else if (sets.stream().allMatch(RackOptions::hasOneRack)) {
            set.settings().get(Racks.KEY).keep();
            return brokers.with(
                    Brokers::rack,
                    JavaExpression.of(Rack::of, set.values(Racks.KEY).get(0)));
        }
        return leave(brokers);
    }

    private static JavaExpression<Image> image(String reference) {
        try {
            return JavaExpression.of(Image::of, reference);
        } catch (IllegalArgumentException e) {
            throw new ImportException("kafka-k8s.kubectlImage: " + e.getMessage());
        }
    }

    private JavaExpression<Brokers> leave(JavaExpression<Brokers> brokers) {
        Field field = sets.stream()
                .filter(set -> set.settings().containsKey(Racks.KEY))
                .findFirst()
                .orElseThrow()
                .settings()
                .get(Racks.KEY);
        findings.add("setting:" + Racks.KEY, field, "the new brokers would have no rack. " + advice());
        return brokers;
    }

    private String advice() {
        if (areZones()) {
            return "The old racks are the zones of the nodes. Before Kubernetes 1." + Racks.FIRST_MINOR_WITH_ZONES
                    + ", pods need kubectl to look them up. To keep the racks, run import again with -Dkafka-k8s.kubectlImage=IMAGE,"
                    + " naming an image that contains kubectl and sh.";
        } else if (sets.stream().allMatch(KafkaSet::isCollected)) {
            return "The old racks are "
                    + sets.stream()
                            .flatMap(set -> set.values(Racks.KEY).stream())
                            .map(rack -> rack.isEmpty() ? "none" : rack)
                            .collect(Collectors.joining(", "))
                    + ", but a rack is either the zone of the node, or one name for all brokers of a pool. To choose one, add"
                    + " rack(…) to the description; see docs/scheduling.md.";
        }
        return "Add rack(…) to the description; see docs/scheduling.md. To see the old racks, " + RunningPods.COLLECT;
    }

    private static boolean hasOneRack(KafkaSet set) {
        List<String> racks = set.values(Racks.KEY);
        return racks.size() == 1 && !racks.get(0).isEmpty() && !KafkaSettings.isComputed(racks.get(0));
    }

    private boolean areZones() {
        return sets.stream()
                .allMatch(set -> set.isCollected()
                        && set.runningSettings().stream()
                                .allMatch(running -> running.pod()
                                        .zone()
                                        .filter(zone ->
                                                zone.equals(running.values().get(Racks.KEY)))
                                        .isPresent()));
    }

    private boolean podsKnowZones() {
        return sets.get(0).facts().kubernetesMinor().orElse(0) >= Racks.FIRST_MINOR_WITH_ZONES;
    }
}
