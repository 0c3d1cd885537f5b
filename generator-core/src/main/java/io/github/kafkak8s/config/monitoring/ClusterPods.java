package io.github.kafkak8s.config.monitoring;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.companion.KafkaExporter;
import java.util.List;
import java.util.stream.Collectors;

/** The pods of one cluster, by the labels {@code namespace} and {@code pod} that each way to scrape gives them. */
final class ClusterPods {
    private final Layout layout;

    ClusterPods(Layout layout) {
        this.layout = layout;
    }

    String of(Metric.Source source) {
        return switch (source) {
            case KAFKA_EXPORTER -> selector(exporter());
            case CERT_MANAGER -> certificates("exported_namespace");
            case BLACKBOX ->
                "namespace=\"" + layout.cluster().namespace().name() + "\",job=\""
                        + layout.cluster().name() + "-certificates\"";
            case KUBE_STATE ->
                "namespace=\"" + layout.cluster().namespace().name() + "\",cronjob=\""
                        + Names.certificates(layout.cluster()) + "\"";
            case CONTROLLERS -> selector(pods(electors()));
            case KRAFT, ALL -> selector(kafka());
            case BROKERS, COMBINED_BROKERS, TOPICS, SIZES, PARTITIONS -> selector(pods(layout.allBrokers()));
        };
    }

    /** One of them is the active controller. New ones of a migration know no topic until brokers ask them. */
    private List<PodSet> electors() {
        boolean areNew = layout.migration()
                .filter(migration -> migration.phase() == KRaft.Phase.CONTROLLERS)
                .isPresent();
        return layout.controllers().filter(controllers -> !areNew).map(List::of).orElseGet(layout::allBrokers);
    }

    static boolean hasExporter(Layout layout) {
        return layout.cluster().companions().stream().anyMatch(KafkaExporter.class::isInstance);
    }

    /** Selects the cluster's certificates, whatever Prometheus calls their namespace. */
    String certificates(String namespaceLabel) {
        return namespaceLabel + "=\"" + layout.cluster().namespace().name() + "\",name=~\""
                + TlsSecret.of(layout).stream()
                        .filter(secret -> secret.issuer().isPresent())
                        .map(TlsSecret::name)
                        .collect(Collectors.joining("|"))
                + "\"";
    }

    /** Selects the cluster's own certificate, whatever Prometheus calls its namespace. */
    String ownCertificate(String namespaceLabel) {
        return namespaceLabel + "=\"" + layout.cluster().namespace().name() + "\",name=\""
                + TlsSecret.clusterSecret(layout) + "\"";
    }

    /** The pod sets that connect to KRaft controllers, and whose containers therefore restart after each renewal. */
    List<PodSet> restartingAfterRenewal() {
        return layout.podSets().stream()
                .filter(podSet -> layout.hasCertificates() && podSet.isKafka() && podSet.isWithKRaft())
                .toList();
    }

    /** A regular expression for the pods that run Kafka. */
    String kafka() {
        return pods(layout.podSets().stream().filter(PodSet::isKafka).toList());
    }

    static String pods(List<PodSet> podSets) {
        return podSets.stream().map(ClusterPods::pods).collect(Collectors.joining("|"));
    }

    /** A regular expression for those of the Kafka exporter. */
    String exporter() {
        return Names.companion(layout.cluster(), KafkaExporter.NAME) + "-.+";
    }

    /** A regular expression for the pods of a set. */
    static String pods(PodSet podSet) {
        return podSet.name() + "-[0-9]+";
    }

    String selector(String pods) {
        return "namespace=\"" + layout.cluster().namespace().name() + "\",pod=~\"" + pods + "\"";
    }
}
