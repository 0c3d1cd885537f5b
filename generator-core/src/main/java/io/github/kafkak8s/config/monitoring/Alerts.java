package io.github.kafkak8s.config.monitoring;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Certificates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alerts of a cluster. A rolling update must not set one off, so those that it could last longer than the restart of a broker.
 *
 * @see <a href="https://kafka.apache.org/documentation/#monitoring">Kafka: Monitoring</a>
 */
public final class Alerts {
    private final Layout layout;
    private final ClusterPods pods;
    private final List<Alert> alerts = new ArrayList<>();

    private Alerts(Layout layout) {
        this.layout = layout;
        this.pods = new ClusterPods(layout);
    }

    public static List<Alert> of(Layout layout) {
        Alerts alerts = new Alerts(layout);
        alerts.partitions();
        alerts.controllers();
        alerts.brokers();
        alerts.disks();
        alerts.consumers();
        alerts.certificates();
        alerts.certificatesOfPods();
        return alerts.alerts;
    }

    private void partitions() {
        critical(
                "KafkaOfflinePartitions",
                query("max(%s) > 0", Metric.OFFLINE_PARTITIONS),
                "1m",
                "{{ $value }} partitions have no leader, so clients cannot read or write them.",
                "Restore the brokers that are down. To find them, run: " + podsCommand());
        critical(
                "KafkaUnderMinIsr",
                query("sum(%s) > 0", Metric.UNDER_MIN_ISR),
                "3m",
                "{{ $value }} partitions have too few in-sync replicas and reject writes with acks=all.",
                "Pause updates and node drains, and restore the brokers that are down. To find them, run: "
                        + podsCommand());
        warning(
                "KafkaUnderReplicated",
                query("sum(%s) > 0", Metric.UNDER_REPLICATED),
                "1h",
                "{{ $value }} partitions have had a replica out of sync for an hour.",
                "Find the broker that lags behind, and check whether its disk or network is busy.");
        critical(
                "KafkaOfflineLogDirectory",
                query("%s > 0", Metric.OFFLINE_LOG_DIRS),
                "1m",
                "A disk of {{ $labels.pod }} has failed.",
                "Check the pod's log. After the disk is repaired or replaced, delete the pod.");
        critical(
                "KafkaUncleanLeaderElection",
                query("increase(%s[10m]) > 0", Metric.UNCLEAN_ELECTIONS),
                "1m",
                "An out-of-sync replica became a partition leader, so records may have been lost.",
                "Turn off unclean.leader.election.enable, and compare the records from the last few minutes with their source.");
    }

    private void controllers() {
        critical(
                "KafkaNoActiveController",
                query("(sum(%s) or vector(0)) != 1", Metric.ACTIVE_CONTROLLERS),
                "5m",
                "There are {{ $value }} active controllers instead of one, so Kafka cannot change topics or elect partition leaders.",
                "Check that a majority of the " + (layout.isWithKRaft() ? "controllers" : "ZooKeeper servers")
                        + " are running: " + podsCommand());
        layout.controllers()
                .map(controllers -> controllers.group().count())
                .ifPresent(count -> warning(
                        "KafkaControllersMissing",
                        query("(count(%s) or vector(0)) < " + count, Metric.ACTIVE_CONTROLLERS),
                        "15m",
                        "Prometheus sees only {{ $value }} of " + count
                                + " controllers. Without a majority, Kafka cannot change topics or elect partition leaders.",
                        "Check the controller pods: " + podsCommand()));
        if (layout.isWithKRaft()) {
            warning(
                    "KafkaQuorumLag",
                    // Two of these records come each second.
                    query("scalar(max(%s)) - %s > 600", Metric.QUORUM_OFFSET, Metric.QUORUM_OFFSET),
                    "5m",
                    "{{ $labels.pod }} is {{ $value }} metadata records behind the other pods.",
                    "Check the pod's log, and check that the pod can connect to the controllers.");
        }
    }

    private void brokers() {
        warning(
                "KafkaBrokersMissing",
                query("(count(%s == 3) or vector(0)) < " + layout.brokerCount(), Metric.BROKER_STATE),
                "15m",
                "Prometheus sees only {{ $value }} of " + layout.brokerCount() + " running brokers.",
                "Check the broker pods: " + podsCommand());
        warning(
                "KafkaRequestHandlersBusy",
                RequestHandlers.idle(layout).in("%s < 0.2").with(pods::of),
                "30m",
                "The request handlers of {{ $labels.pod }} are idle for only {{ $value | humanizePercentage }} of the time.",
                "Add brokers, or give them more CPU. If the CPU is not busy, raise num.io.threads.");
    }

    /** Kafka's own figures, since no other says how much of a shared disk is Kafka's. */
    private void disks() {
        String full = layout.allBrokers().stream()
                .flatMap(brokers -> capacity(brokers).stream()
                        .map(size -> Query.of(
                                        "sum by (pod) (%s) > 0.9 * " + size
                                                + " or (sum by (pod) (%s) > 0.6 * " + size
                                                + " and predict_linear(sum by (pod) (%s)[6h:5m], 259200) > " + size
                                                + ")",
                                        Metric.PARTITION_SIZE,
                                        Metric.PARTITION_SIZE,
                                        Metric.PARTITION_SIZE)
                                .with(source -> pods.selector(ClusterPods.pods(brokers)))))
                .collect(Collectors.joining(" or "));
        if (!full.isEmpty()) {
            warning(
                    "KafkaDiskFills",
                    full,
                    "30m",
                    "The volume of {{ $labels.pod }} is almost full, or will be full within three days. Kafka stops when the volume is full.",
                    "Increase the volume size in the cluster's description, or shorten the retention.");
        }
    }

    /** Of several disks, the smallest is full first. Nothing if one of them has no known size. */
    private static Optional<String> capacity(PodSet brokers) {
        List<DataVolume> volumes = DataVolume.ofRecords(brokers);
        return volumes.stream().allMatch(volume -> volume.capacity().isPresent())
                ? DataVolume.leastCapacity(brokers)
                        .map(size -> size.bytes() + (volumes.size() == 1 ? "" : " * " + volumes.size()))
                : Optional.empty();
    }

    private void consumers() {
        if (ClusterPods.hasExporter(layout)) {
            warning(
                    "KafkaConsumerBehind",
                    // The end of a transaction is a record that no consumer commits.
                    query(
                            "max by (consumergroup, topic) ((%s > 1) / rate(%s[10m])) > 600",
                            Metric.GROUP_LAG, Metric.GROUP_OFFSET),
                    "15m",
                    "The consumer group {{ $labels.consumergroup }} is more than ten minutes behind in {{ $labels.topic }}.",
                    "Check that the group's consumers are running, and add more if needed. If the group is no longer used, delete it with"
                            + " kafka-consumer-groups.sh.");
        }
    }

    private void certificates() {
        if (layout.generatesCertificates()) {
            warning(
                    "KafkaCertificateRenewalFails",
                    query(
                            "time() - (max(%s) or max(%s)) > 1209600",
                            Metric.CRON_JOB_SUCCEEDED, Metric.CRON_JOB_CREATED),
                    "1h",
                    "The CronJob that renews the certificate has not succeeded for {{ $value | humanizeDuration }}.",
                    "Read the log of its last run: kubectl -n "
                            + layout.cluster().namespace().name() + " logs -l app.kubernetes.io/component="
                            + Labels.CERTIFICATES);
        }
        if (TlsSecret.of(layout).stream().anyMatch(secret -> secret.issuer().isPresent())) {
            String expiry = ofCertManager(Metric.CERTIFICATE_EXPIRY, pods::certificates);
            critical(
                    "KafkaCertificateExpires",
                    "(" + expiry + ") - time() < 1209600",
                    "1h",
                    "The certificate {{ $labels.name }} expires in {{ $value | humanizeDuration }} and has not been renewed.",
                    "Check why the renewal fails: kubectl -n "
                            + layout.cluster().namespace().name() + " describe certificates");
        }
    }

    /** A renewed Secret does not prove that Kafka uses the new certificate, and Kafka has no metric about its certificates. */
    private void certificatesOfPods() {
        String action =
                "Search the pod's log for certificates.sh, and restart the pod before the old certificate expires.";
        startedBeforeRenewal()
                .ifPresent(expression -> warning(
                        "KafkaKeepsOldCertificate",
                        expression,
                        "1h",
                        "Kafka in {{ $labels.pod }} has not restarted since the certificate was renewed, so it still uses the old certificate.",
                        action));
        if (layout.hasAnyCertificates()) {
            critical(
                    "KafkaServedCertificateExpires",
                    query("%s - time() < 1209600", Metric.SERVED_EXPIRY),
                    "1h",
                    "The certificate that {{ $labels.instance }} serves expires in {{ $value | humanizeDuration }}.",
                    "Check that the Secret has a renewed certificate. " + action);
        }
    }

    /**
     * Connections to KRaft controllers keep the certificate with which Kafka started, and each container restarts within seven days after it
     * has loaded a renewed certificate. Empty if no metric shows the time of the renewal.
     */
    private Optional<String> startedBeforeRenewal() {
        List<PodSet> restarting = pods.restartingAfterRenewal();
        if (restarting.isEmpty()) {
            return Optional.empty();
        }
        String start = Metric.START_TIME + "{" + pods.selector(ClusterPods.pods(restarting)) + "}";
        if (layout.generatesCertificates()) {
            // 200 days. The CronJob renews a certificate that is 183 days old.
            return Optional.of("time() - " + start + " > 17280000");
        }
        // Eight days.
        return layout.cluster()
                .security()
                .certificates()
                .filter(Certificates.Issued.class::isInstance)
                .map(issued -> start + " < scalar(max(" + ofCertManager(Metric.CERTIFICATE_START, pods::ownCertificate)
                        + ") < time() - 691200)");
    }

    /** Prometheus calls the namespace of a certificate by the second name, if it gives pods one of the first. */
    private static String ofCertManager(Metric metric, UnaryOperator<String> selector) {
        return Stream.of("namespace", "exported_namespace")
                .map(label -> metric + "{" + selector.apply(label) + "}")
                .collect(Collectors.joining(" or "));
    }

    private String podsCommand() {
        return "kubectl -n " + layout.cluster().namespace().name() + " get pods -l app.kubernetes.io/instance="
                + layout.cluster().name();
    }

    private String query(String format, Metric... metrics) {
        return Query.of(format, metrics).with(pods::of);
    }

    private void critical(String name, String expression, String duration, String summary, String action) {
        alerts.add(new Alert(name, expression, duration, "critical", summary, action));
    }

    private void warning(String name, String expression, String duration, String summary, String action) {
        alerts.add(new Alert(name, expression, duration, "warning", summary, action));
    }
}
