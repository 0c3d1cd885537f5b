package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.takeover.comparison.Comparison;
import io.github.kafkak8s.takeover.comparison.OldSettings;
import io.github.kafkak8s.takeover.description.Choices;
import io.github.kafkak8s.takeover.description.Described;
import io.github.kafkak8s.takeover.description.OldListener;
import io.github.kafkak8s.takeover.description.PasswordOptions;
import io.github.kafkak8s.takeover.description.PodOptions;
import io.github.kafkak8s.takeover.description.RackOptions;
import io.github.kafkak8s.takeover.description.SettingOptions;
import io.github.kafkak8s.takeover.description.StorageOptions;
import io.github.kafkak8s.takeover.description.Versions;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.running.ClusterDomain;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.JaasEntries;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** A new cluster like that of StatefulSets or Deployments, which copies their records. */
public final class CopiedBrokers {
    private final Workloads running;
    private final KafkaSet first;
    private final JaasEntries entries;
    private final Optional<String> kubectlImage;
    private final Choices choices = new Choices();

    /** @param entries receives those that the description needs */
    public CopiedBrokers(Workloads running, JaasEntries entries, Optional<String> kubectlImage) {
        this.running = running;
        this.first = running.brokers().get(0).withDynamicSettings();
        this.entries = entries;
        this.kubectlImage = kubectlImage;
    }

    /**
     * The description.
     *
     * @param accepted names of findings that somebody has accepted
     * @throws ImportException if there are others, or something that nobody can accept
     */
    public Described describe(Set<String> accepted) {
        List<OldSettings> settings = running.brokers().stream()
                .map(KafkaSet::withDynamicSettings)
                .map(OldSettings::of)
                .toList();
        List<OldPods> pods = running.sets().stream().map(OldPods::of).toList();
        return choices.describe(accepted, this::cluster, Comparison.ofMove(running.objects(), settings, pods), "");
    }

    private JavaExpression<KafkaCluster> cluster(ImportProblems findings) {
        if (!first.showsSettings()) {
            findings.add(
                    "settings:" + first.name(),
                    first.object(),
                    "import cannot see the settings of this image, so it assumes Kafka's defaults,"
                            + " such as a retention of seven days. Compare the description with the server.properties of a running pod.");
        }
        if (first.isCollected()
                && first.runningSettings().stream()
                        .allMatch(pod -> pod.described().isEmpty())) {
            NewCluster.lacksDynamicSettings(first.object(), findings);
        }
        KafkaVersion version = Versions.next(first);
        int oldCount = running.brokers().stream().mapToInt(KafkaSet::replicas).sum();
        // One more broker is cheaper than three controllers.
        int count = oldCount == 2 ? 3 : oldCount;
        first.object().at("spec", "replicas").became(Outcome.OURS, "the new cluster has at least as many brokers");
        first.object().keep("metadata", "namespace");
        JavaExpression<KafkaCluster> cluster = NewCluster.withQuorum(
                NewCluster.named(running.name(), first.namespace()).call(KafkaCluster::version, version), count);

        JavaExpression<Brokers> pods =
                new PodOptions(first, "brokers", choices).anew(JavaExpression.of(Brokers::of, count));
        JavaExpression<Brokers> brokers = StorageOptions.like(first)
                .map(storage -> pods.with(Brokers::storage, storage))
                .orElse(pods);
        SortedMap<String, String> settings = new SettingOptions(version, choices, findings).ofNewCluster(first);
        RackOptions racks = new RackOptions(running.brokers(), kubectlImage, findings);
        cluster = racks.withKubernetes(cluster)
                .with(KafkaCluster::brokers, SettingOptions.write(settings, racks.ofNewCluster(brokers)))
                .call(KafkaCluster::imagePullSecrets, new PodOptions(first, "brokers", choices).pullSecrets())
                .change(
                        KafkaCluster::networking,
                        "n",
                        Networking.standard(),
                        networking -> networking.callIfPresent(Networking::clusterDomain, ClusterDomain.of(first)));

        PasswordOptions passwords = new PasswordOptions(first, entries, findings);
        List<OldListener> clients = listeners(first.listeners().ofClients().stream());
        clients.stream().filter(OldListener::hasPasswords).forEach(passwords::check);
        first.listeners()
                .bootstrapServices()
                .filter(service -> OutsideServices.isOutside(service)
                        || service.at("spec", "externalIPs").isPresent())
                .filter(service -> service.items("spec", "ports").stream()
                        .anyMatch(port ->
                                clients.stream().anyMatch(old -> !old.isOutside() && old.port() == first.target(port))))
                .forEach(service -> findings.add(
                        "service:" + service.name(),
                        service,
                        "clients outside Kubernetes bootstrap from this Service, but the new cluster is reachable only from inside."
                                + " For outside clients, add a listener with access(…); see docs/outside.md."));
        cluster = NewCluster.withListeners(
                cluster, clients, new AclOptions(OldSettings.of(first), choices), findings, passwords::withPlainUsers);
        selectors(cluster.value(), findings);
        loopbackListeners(findings);
        Optional<OldListener> source = source();
        if (source.isPresent()) {
            NewCluster.checkMirrorIsAdmitted(cluster.value(), source.get(), findings);
        }
        return NewCluster.withMirror(cluster, source.map(this::mirror), findings);
    }

    private void loopbackListeners(ImportProblems findings) {
        KafkaListeners all = first.listeners();
        all.ports().keySet().stream()
                .filter(name -> !all.ofControllers().contains(name))
                .forEach(
                        name -> all.loopback(name)
                                .ifPresent(
                                        address -> findings.risk(
                                                first.settings().get("listeners"),
                                                "the listener " + name + " is bound to " + address
                                                        + ", and the new cluster has no such listener. Switch sidecars and scripts that use this port to another listener.")));
    }

    /** A selector such as {@code app.kubernetes.io/name: kafka} fits the pods of both clusters. */
    private void selectors(KafkaCluster cluster, ImportProblems findings) {
        Map<String, String> labels = Labels.ofPods(Layout.of(cluster).brokers());
        running.objects().ofKind("Service").filter(first::isSelectedBy).forEach(service -> {
            Field selector = service.at("spec", "selector");
            if (selector.entries().keySet().stream()
                    .allMatch(key -> selector.text(key).equals(labels.get(key)))) {
                findings.add(
                        "selector:" + service.name(),
                        selector,
                        "also selects the new brokers, so clients would reach either cluster. Add a label that only the old pods have to"
                                + " this selector, and export the objects again. Or change namespace(…) in the description before you apply it.");
            }
        });
    }

    private Optional<OldListener> source() {
        KafkaListeners all = first.listeners();
        List<OldListener> listeners = listeners(Stream.concat(
                all.ofClients().stream(),
                Stream.of(all.betweenBrokers())
                        .filter(name -> all.loopback(name).isEmpty())));
        // The listener between brokers is the last resort: the old NetworkPolicies may close it.
        return NewCluster.forMirror(listeners(all.ofClients().stream()), first.hasAuthorizer())
                .filter(old -> !old.isOutside())
                .or(() -> NewCluster.forMirror(listeners, first.hasAuthorizer()));
    }

    private JavaExpression<MirrorMaker> mirror(OldListener old) {
        JavaExpression<MirrorMaker> mirror = NewCluster.mirror(old, running.name() + "-old-ca");
        if (old.asksForCertificate()) {
            mirror = mirror.call(
                    (JavaExpression.Method2<MirrorMaker, String, MirrorMaker>) MirrorMaker::clientCertificate,
                    NewCluster.MIRROR_USER);
        }
        boolean isOld = first.version().map(version -> version.isBefore(2, 1)).orElse(first.isWithZooKeeper());
        return isOld ? NewCluster.forOldBrokers(mirror) : mirror;
    }

    private List<OldListener> listeners(Stream<String> names) {
        OutsideServices outside = new OutsideServices(running.brokers());
        return names.map(name -> OldListener.of(first, outside, name)).toList();
    }
}
