package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.CompanionValues;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafkaPixy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What alerts and companions derive from several values. */
final class DerivedMonitoring {
    private DerivedMonitoring() {}

    static List<Derived<KafkaCluster>> rows(Layout layout, HelmExpressions helm, String prefix) {
        List<Derived<KafkaCluster>> rows = new ArrayList<>(helm.isValue("users") ? List.of() : users(layout, helm));
        // The alert about disks compares with it.
        if (helm.isValue("storage.size")) {
            rows.add(new Derived<>(
                    "include \"" + prefix + ".bytes\" " + helm.capacity(),
                    "bytes of a disk",
                    Type.PLAIN,
                    cluster -> DataVolume.leastCapacity(Layout.of(cluster).brokers())
                            .map(size -> (Object) Long.toString(size.bytes()))
                            .orElse(null)));
        }
        KafkaCluster base = layout.cluster();
        if (!base.brokerPools().isEmpty() && base.monitoring().hasAlerts()) {
            rows.add(new Derived<>(helm.brokerCount(), "number of brokers", Type.INTEGER, cluster ->
                    (long) Layout.of(cluster).brokerCount()));
        }
        pixy(base).ifPresent(pixy -> rows.add(newestKafkaOf(pixy)));
        return rows;
    }

    /** The Kafka version in the configuration of Kafka-Pixy follows the tag of its image. */
    private static Derived<KafkaCluster> newestKafkaOf(KafkaPixy pixy) {
        String tag = "$.Values." + CompanionValues.section(pixy) + ".image.tag";
        return new Derived<>(
                tag + " | toString | hasPrefix \"0.17.\" | ternary \"2.1.0\" \"2.3.0\"",
                "Kafka version of Kafka-Pixy",
                Type.PLAIN,
                Derived.Use.CONTENT,
                cluster -> pixy(cluster).map(KafkaPixy::newestKafka).orElse(null));
    }

    private static Optional<KafkaPixy> pixy(KafkaCluster cluster) {
        return cluster.companions().stream()
                .filter(KafkaPixy.class::isInstance)
                .map(KafkaPixy.class::cast)
                .findFirst();
    }

    /** The values that start the Job for topics, even without users. */
    static String topics(HelmExpressions helm) {
        return "$.Values.topics" + (helm.isValue("finalizedVersion") ? " $.Values.finalizedVersion" : "");
    }

    /** Jobs are there for topics, for users, and for replicas that move. If only companions have users, each can be left out. */
    private static List<Derived<KafkaCluster>> users(Layout layout, HelmExpressions helm) {
        List<String> companions = CompanionValues.withUser(layout);
        List<Derived<KafkaCluster>> rows = new ArrayList<>();
        if (layout.logins().size() > companions.size()) {
            return rows;
        }
        String any = companions.isEmpty() ? "" : " " + String.join(" ", companions);
        if (companions.size() > 1) {
            rows.add(new Derived<>(
                    "or" + any,
                    "users",
                    Type.FLAG,
                    cluster -> !Layout.of(cluster).logins().isEmpty()));
        }
        if (!companions.isEmpty() || helm.isValue("finalizedVersion")) {
            rows.add(new Derived<>(
                    "or " + topics(helm) + any,
                    "topics or users",
                    Type.FLAG,
                    cluster -> Layout.of(cluster).hasTopicsJob()));
        }
        rows.add(new Derived<>(
                "or " + topics(helm) + any + " $.Values.rebalancing",
                "Jobs",
                Type.FLAG,
                cluster -> Layout.of(cluster).hasJobs()));
        return rows;
    }
}
