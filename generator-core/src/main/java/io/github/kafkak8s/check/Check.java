package io.github.kafkak8s.check;

import io.github.kafkak8s.check.cluster.BrokerPoolRules;
import io.github.kafkak8s.check.cluster.CoordinationRules;
import io.github.kafkak8s.check.cluster.NodeIdRules;
import io.github.kafkak8s.check.cluster.QuorumRules;
import io.github.kafkak8s.check.cluster.RackRules;
import io.github.kafkak8s.check.cluster.ReplicationRules;
import io.github.kafkak8s.check.companions.CompanionRules;
import io.github.kafkak8s.check.companions.MetricsRules;
import io.github.kafkak8s.check.network.AccessRules;
import io.github.kafkak8s.check.network.InheritedRules;
import io.github.kafkak8s.check.network.ListenerRules;
import io.github.kafkak8s.check.network.SecurityRules;
import io.github.kafkak8s.check.pods.ContainerRules;
import io.github.kafkak8s.check.pods.EnvironmentRules;
import io.github.kafkak8s.check.pods.ImageRules;
import io.github.kafkak8s.check.pods.JvmRules;
import io.github.kafkak8s.check.pods.MetadataRules;
import io.github.kafkak8s.check.pods.MountRules;
import io.github.kafkak8s.check.pods.PlacementRules;
import io.github.kafkak8s.check.pods.PodRules;
import io.github.kafkak8s.check.pods.ResourceRules;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.check.provisioning.FeatureRules;
import io.github.kafkak8s.check.provisioning.RebalancingRules;
import io.github.kafkak8s.check.provisioning.TopicRules;
import io.github.kafkak8s.check.settings.AuthorizerRules;
import io.github.kafkak8s.check.settings.BrokerKeyRules;
import io.github.kafkak8s.check.settings.BrokerSettingRules;
import io.github.kafkak8s.check.settings.LoggerRules;
import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.check.settings.TieredStorageRules;
import io.github.kafkak8s.check.storage.CapacityRules;
import io.github.kafkak8s.check.storage.ClaimRules;
import io.github.kafkak8s.check.storage.EmptyDirRules;
import io.github.kafkak8s.check.storage.FillingDisks;
import io.github.kafkak8s.check.storage.StaticVolumeRules;
import io.github.kafkak8s.check.storage.StorageClassRules;
import io.github.kafkak8s.check.storage.StorageRules;
import io.github.kafkak8s.check.storage.VolumeRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.function.BiConsumer;

/** All rules for a description. The rules of its chart switches need the chart's code, so {@code ChartSwitchRules} adds them. */
public final class Check {
    private static final List<BiConsumer<Layout, Problems>> RULES = List.of(
            NameRules::check,
            CoordinationRules::check,
            NodeIdRules::check,
            QuorumRules::check,
            BrokerPoolRules::check,
            ReplicationRules::check,
            ResourceRules::check,
            ofPods(JvmRules::check),
            LoggerRules::check,
            ofPods(StorageRules::check),
            VolumeRules::check,
            StorageClassRules::check,
            ClaimRules::check,
            StaticVolumeRules::check,
            EmptyDirRules::check,
            CapacityRules::check,
            ofPods(PlacementRules::check),
            ofBrokers(RackRules::check),
            MetadataRules::check,
            ofPods(EnvironmentRules::check),
            ListenerRules::check,
            AccessRules::check,
            TopicRules::check,
            ApplicationRules::check,
            RebalancingRules::check,
            FeatureRules::check,
            SecurityRules::check,
            InheritedRules::check,
            ofBrokers(BrokerKeyRules::check),
            ofBrokers(BrokerSettingRules::check),
            ofBrokers(AuthorizerRules::check),
            TieredStorageRules::check,
            PluginRules::check,
            MetricsRules::check,
            ImageRules::check,
            ofPods(ContainerRules::check),
            CompanionRules::check,
            ofPods(MountRules::check),
            ofPods(PodRules::check));

    private Check() {}

    /** Has a rule look at each set of pods. Its problems are at the path of these pods. */
    private static BiConsumer<Layout, Problems> ofPods(BiConsumer<PodSet, Problems> rule) {
        return (layout, problems) ->
                layout.podSets().forEach(podSet -> rule.accept(podSet, problems.at(podSet.path())));
    }

    private static BiConsumer<Layout, Problems> ofBrokers(BiConsumer<PodSet, Problems> rule) {
        return (layout, problems) ->
                layout.allBrokers().forEach(podSet -> rule.accept(podSet, problems.at(podSet.path())));
    }

    /** Every problem of a description, except for those of its chart switches, always in the same order. */
    public static List<Problem> problems(KafkaCluster cluster) {
        return check(cluster, RULES).found();
    }

    /** The same with one more rule, which runs last. */
    public static List<Problem> problems(KafkaCluster cluster, BiConsumer<Layout, Problems> last) {
        return check(cluster, Copy.plus(RULES, last)).found();
    }

    /** What works, and is probably not what somebody wants; in the same order. */
    public static List<Problem> advice(KafkaCluster cluster) {
        return check(cluster, RULES).advice();
    }

    /** What is easy to decide before a cluster has records, and probably not decided yet. */
    public static List<Problem> adviceForNew(KafkaCluster cluster) {
        return FillingDisks.advice(Layout.of(cluster));
    }

    private static Problems check(KafkaCluster cluster, List<BiConsumer<Layout, Problems>> rules) {
        Problems problems = new Problems();
        NullRules.check(cluster, problems);
        if (problems.found().isEmpty()) {
            Layout layout = Layout.of(cluster);
            rules.forEach(rule -> rule.accept(layout, problems));
        }
        return problems;
    }
}
