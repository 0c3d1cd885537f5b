package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.check.provisioning.TopicRules;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.check.settings.TopicKeys;
import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.provisioning.RebalancingFile;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.provisioning.Provisioning;
import io.github.kafkak8s.model.unit.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** What the templates of the frame know about topics, and about the Job that makes them. */
final class FrameTopics {
    private final KafkaCluster cluster;
    private final Layout layout;
    private final HelmExpressions helm;

    FrameTopics(Layout layout, HelmExpressions helm) {
        this.cluster = layout.cluster();
        this.layout = layout;
        this.helm = helm;
    }

    /** @param named the expression for a name, which follows from the release's unless the description gives it */
    void putTo(Map<String, Object> context, BiFunction<String, Boolean, String> named) {
        context.put("disk", disk());
        context.put("disks", disks());
        context.put(
                "brokerSets",
                layout.allBrokers().stream()
                        .map(podSet -> Map.of(
                                "name", named.apply(podSet.name(), podSet.isNamed()),
                                "service", named.apply(podSet.service(), podSet.isServiceNamed()),
                                "count", helm.count(podSet),
                                "id", id(podSet),
                                "leaving", helm.leaving(podSet)))
                        .toList());
        context.put("leavingIds", RebalancingFile.leaving(layout));
        context.put("featuresFile", RenderedKeys.FEATURES);
        context.put(
                "featureLevels",
                KafkaVersion.LINES.stream()
                        .map(line -> "\"" + line + "\" \"" + FeaturesFile.levels(line) + "\"")
                        .toList());
        Provisioning provisioning = cluster.provisioning();
        context.put("partitionsAtOnce", TopicRules.MOST_PARTITIONS);
        context.put("limits", provisioning.limits());
        List<String> needed = new ArrayList<>(provisioning.testTopic().stream().toList());
        provisioning
                .applications()
                .forEach(application -> needed.addAll(
                        ApplicationRules.needed(provisioning, application).keySet()));
        context.put("longestWithTopics", TopicRules.LONGEST_CLUSTER);
        context.put("topicComparisons", comparisons());
        context.put("neededTopics", needed.stream().distinct().toList());
    }

    /** What Kafka compares of which topics have a part: both keys of topics, if there are, and of brokers, with their defaults. */
    private List<Map<String, String>> comparisons() {
        Map<String, String> ofTopics = new HashMap<>();
        SettableKeys.ofTopics(cluster.version())
                .keySet()
                .forEach(key -> TopicKeys.brokerKey(key).ifPresent(ofBrokers -> ofTopics.put(ofBrokers, key)));
        BrokerKeys keys = BrokerKeys.of(cluster.version());
        return keys.comparisons(cluster).stream()
                .filter(pair -> ofTopics.containsKey(pair.lesser()) || ofTopics.containsKey(pair.greater()))
                .map(pair -> Map.of(
                        "lesser", ofTopics.getOrDefault(pair.lesser(), pair.lesser()),
                        "greater", ofTopics.getOrDefault(pair.greater(), pair.greater()),
                        "lesserOfBrokers", pair.lesser(),
                        "greaterOfBrokers", pair.greater(),
                        "lesserDefault", keys.find(pair.lesser()).orElseThrow().standard(),
                        "greaterDefault",
                                keys.find(pair.greater()).orElseThrow().standard()))
                .toList();
    }

    /** The bytes of the smallest disk, as an expression; empty if no disk has a size. */
    private String disk() {
        List<String> sizes = new ArrayList<>();
        if (helm.isValue("storage.size")) {
            sizes.add("include \"" + ChartValues.prefix(cluster) + ".bytes\" " + helm.capacity() + " | int64");
        }
        layout.allBrokers().stream()
                .filter(podSet -> podSet.pool().isPresent() || sizes.isEmpty())
                .map(DataVolume::leastCapacity)
                .flatMap(Optional::stream)
                .min(Size::compareTo)
                .ifPresent(size -> sizes.add("int64 " + size.bytes()));
        return sizes.size() < 2 ? String.join("", sizes) : "min (" + String.join(") (", sizes) + ")";
    }

    /** How many disks with records the brokers have, as an expression. */
    private String disks() {
        int constant = layout.allBrokers().stream()
                .filter(podSet -> podSet.pool().isPresent() || !helm.isValue("replicaCount"))
                .mapToInt(podSet -> (podSet.group().count() - podSet.leaving().size()) * volumes(podSet))
                .sum();
        if (!helm.isValue("replicaCount")) {
            return Integer.toString(constant);
        }
        int volumes = volumes(layout.brokers());
        // Other checks say that all brokers cannot leave.
        return "sub $root.Values.replicaCount $root.Values.leavingBrokers"
                + (volumes == 1 ? "" : " | mul " + volumes)
                + (constant == 0 ? "" : " | add " + constant)
                + " | max 1";
    }

    /** The expression for the id of the broker {@code $ordinal}. */
    private static String id(PodSet podSet) {
        NodeIds ids = podSet.nodeIds();
        return ids.isInRow()
                ? (ids.first() == 0 ? "$ordinal" : "add " + ids.first() + " $ordinal")
                : "index (list " + ids.toString().replace(",", "") + ") $ordinal";
    }

    private static int volumes(PodSet podSet) {
        return DataVolume.ofRecords(podSet).size();
    }
}
