package io.github.kafkak8s.rewrite;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.SmallProfile;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What the switches of a chart make of a description. What they add has its defaults; further values tune it. */
public final class Switched {
    /** The name of the listener for clients outside. */
    public static final String EXTERNAL = "external";

    /** Its port by default. */
    public static final int EXTERNAL_PORT = 9094;

    private Switched() {}

    /**
     * The description with all pods and files that the chart can render. The values, the probes and the named templates of a chart must
     * come from this one: what no probe varies becomes fixed text. The external listener and emptyDir volumes add no pods or files.
     */
    public static KafkaCluster fully(KafkaCluster described) {
        KafkaCluster cluster = described;
        for (ChartSwitch one : ChartSwitch.values()) {
            if (described.chartSwitches().contains(one)
                    && one != ChartSwitch.EXTERNAL_ACCESS
                    && one != ChartSwitch.EMPTY_DIR) {
                cluster = on(cluster, one);
            }
        }
        return described.chartSwitches().contains(ChartSwitch.METRICS)
                ? cluster.monitoring(all -> all.podMonitor().alerts().dashboard())
                : cluster;
    }

    /** The description with one more switch on. The order of the switches makes no difference. */
    public static KafkaCluster on(KafkaCluster cluster, ChartSwitch one) {
        return switch (one) {
            case CONTROLLERS -> withControllers(cluster, controllers(cluster));
            case TLS -> tls(cluster);
            case EXTERNAL_ACCESS -> external(cluster);
            case METRICS ->
                cluster.metrics(Metrics.javaAgent(
                        RegistryMirror.applied(cluster, Metrics.javaAgent().image())));
            case KAFKA_EXPORTER -> exporter(cluster);
            case EMPTY_DIR -> emptyDirs(cluster);
        };
    }

    /** Whether the brokers have the size for a laptop. */
    public static boolean isSmall(KafkaCluster cluster) {
        return cluster.brokers().pods().resources().memory().compareTo(SmallProfile.MEMORY) <= 0;
    }

    private static KRaft.Dedicated controllers(KafkaCluster cluster) {
        KafkaCluster usual = KafkaCluster.named(cluster.name()).coordination(KRaft.dedicated(3));
        return (KRaft.Dedicated) (isSmall(cluster) ? usual.small() : usual).coordination();
    }

    /** The description with these controllers, which have no claims if the brokers have none. */
    public static KafkaCluster withControllers(KafkaCluster cluster, KRaft.Dedicated controllers) {
        return cluster.coordination(
                cluster.brokers().storage() instanceof EmptyDir
                        ? controllers.storage(emptyDir(controllers.storage()))
                        : controllers);
    }

    private static KafkaCluster exporter(KafkaCluster cluster) {
        KafkaExporter standard = KafkaExporter.standard();
        return cluster.companions(Copy.plus(
                cluster.companions(),
                standard.image(
                        RegistryMirror.applied(cluster, standard.settings().image()))));
    }

    private static KafkaCluster tls(KafkaCluster cluster) {
        return listeners(
                        cluster,
                        all -> all.stream()
                                .map(listener -> Copy.with(listener, Listener::protocol, SecurityProtocol.SASL_SSL))
                                .map(listener -> Copy.with(listener, Listener::openAccepted, false))
                                .toList())
                .security(security -> security.certificates(Certificates.issuedBy("")));
    }

    private static KafkaCluster external(KafkaCluster cluster) {
        Listener open = Listener.plaintext(EXTERNAL, EXTERNAL_PORT).access(Access.loadBalancers(""));
        // The chart itself asks for the consent to an open listener.
        Listener external = Layout.of(cluster).hasCertificates()
                ? Listener.scram(EXTERNAL, EXTERNAL_PORT).access(open.access())
                : open.acceptOpen();
        return listeners(cluster, all -> Copy.plus(all, external));
    }

    /** The cluster with other listeners for clients. The default listener becomes a described one, with its peers. */
    public static KafkaCluster listeners(KafkaCluster cluster, UnaryOperator<List<Listener>> change) {
        return cluster.listeners(
                        change.apply(Layout.of(cluster).clientListeners()).toArray(Listener[]::new))
                .networking(before -> Copy.with(before, Networking::defaultPeers, Optional.empty()));
    }

    private static KafkaCluster emptyDirs(KafkaCluster cluster) {
        KafkaCluster changed = cluster.brokers(
                cluster.brokers().storage(emptyDir(cluster.brokers().storage())));
        return cluster.coordination() instanceof KRaft.Dedicated controllers
                ? changed.coordination(controllers.storage(emptyDir(controllers.storage())))
                : changed;
    }

    private static EmptyDir emptyDir(Storage claim) {
        return Storage.emptyDir().sizeLimit(((Claim) claim).size()).acceptDataLoss();
    }
}
