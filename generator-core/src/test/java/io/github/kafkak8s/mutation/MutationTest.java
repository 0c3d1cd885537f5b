package io.github.kafkak8s.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.kafka.MigratingKafka;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.AddressBases;
import io.github.kafkak8s.chart.ChartBases;
import io.github.kafkak8s.chart.ListenerBases;
import io.github.kafkak8s.chart.MonitoringBases;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.chart.TopicBases;
import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.model.network.Destination;
import io.github.kafkak8s.model.network.IpFamily;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.TrafficPolicy;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No key of the model is without effect: each component, changed alone, changes the manifests. */
class MutationTest {
    /** A word that a rule asks for, and refuses anywhere else. */
    private static final String DEMANDED = "Listener.openAccepted";

    /** What only rules or the chart read, and flags that are valid only together with other changes. OtherLoginsTest renders these. */
    private static final String UNRENDERED =
            "TopicLimits[.].*|KafkaCluster[.]chartSwitches|Listener[.]scramWithoutTlsAccepted|Application[.]hasFullAccess";

    static final Mutations MUTATIONS = new Mutations(Map.ofEntries(
            Map.entry("KafkaCluster.clusterId", "AAAAAAAAAAAAAAAAAAAAAA"),
            Map.entry("BrokerConfig.settings", new TreeMap<>(Map.of("num.io.threads", "9"))),
            Map.entry("NetworkPeer.cidr", "10.7.0.0/16"),
            Map.entry("External.connect", "mutated:2181"),
            Map.entry("Brokers.mountPath", "/mutated"),
            Map.entry("Brokers.leaving", 2),
            Map.entry("Combined.voters", 1),
            Map.entry("Addresses.each", List.of("a.example.com:1", "b.example.com:1", "c.example.com:1")),
            Map.entry("Addresses.bootstrap", "mutated.example.com:30999"),
            Map.entry("ServiceSettings.brokerAnnotations", new TreeMap<>(Map.of("mutated", List.of("{id}")))),
            Map.entry("ServiceSettings.externalTrafficPolicy", TrafficPolicy.CLUSTER),
            Map.entry("Networking.ipFamilies", List.of(IpFamily.IPV6)),
            Map.entry("Egress.apiServer", List.of(Destination.tcp(7777))),
            Map.entry("Egress.destinations", List.of(Destination.tcp(7777))),
            Map.entry("Destination.ports", List.of(7777)),
            Map.entry("Brokers.nodeIds", List.of(77, 75, 76)),
            Map.entry("Inherited.listener", "MUTATED"),
            Map.entry("HostPathVolumes.paths", List.of("/mutated")),
            Map.entry("LocalVolume.path", "/mutated"),
            Map.entry("LocalVolumes.disks", List.of(LocalVolume.on("mutated", "/disk"))),
            Map.entry("Dedicated.mountPath", "/mutated"),
            Map.entry("JmxSidecar.jar", "/mutated.jar"),
            Map.entry("JavaAgent.jar", "/mutated.jar"),
            Map.entry("CompanionSettings.image", Image.of("example.com/mutated:3")),
            Map.entry("Listener.kafkaName", "MUTATED"),
            Map.entry("MirrorMaker.config", new TreeMap<>(Map.of("tasks.max", "7"))),
            Map.entry("MirrorMaker.bootstrapServers", "mutated:9092"),
            Map.entry("Telegraf.outputs", "[[outputs.file]]"),
            Map.entry("Image.reference", "example.com/mutated:2"),
            Map.entry("Jvm.heap", Size.mebibytes(333)),
            Map.entry("Jvm.options", List.of("-XX:+UseStringDeduplication")),
            Map.entry("Settings.logConfiguration", "log4j.rootLogger=OFF"),
            Map.entry("Settings.loggers", new TreeMap<>(Map.of("mutated", LogLevel.WARN))),
            Map.entry("Resources.ephemeralStorageLimit", Size.gibibytes(777)),
            Map.entry("Resources.cpuLimit", Cpu.cores(64)),
            Map.entry("Toleration.effect", Toleration.Effect.NO_EXECUTE),
            Map.entry("Toleration.period", Duration.ofSeconds(777)),
            Map.entry("Settings.registryMirror", "mirror.example.com/mutated"),
            Map.entry("OfSecret.subject", "CN=mutated"),
            Map.entry("Security.certificates", Certificates.issuedBy("mutated")),
            Map.entry("Application.listener", "jobs"),
            Map.entry("Application.subject", "CN=mutated"),
            Map.entry("Application.uses", Map.of(Application.Use.OWNS, new TreeSet<>(Set.of("mutated-*")))),
            Map.entry("Provisioning.testTopic", "a"),
            Map.entry("Provisioning.verification", "7 7 * * *"),
            Map.entry("Tokens.jwks", "https://login.example.com/mutated"),
            Map.entry("Tokens.tokenEndpoint", "https://login.example.com/mutated"),
            Map.entry("Tokens.testClient", OAuthClient.inSecret("mutated")),
            Map.entry("Application.oauthClient", OAuthClient.withOwnTokens("mutated")),
            Map.entry("KafbatUi.oauthClient", OAuthClient.inSecret("mutated")),
            Map.entry("Topic.config", new TreeMap<>(Map.of("retention.ms", "7777"))),
            Map.entry("Topic.diskShare", 7),
            Map.entry("Topic.partitions", 77),
            Map.entry("TopicLimits.partitions", 777),
            Map.entry("TopicLimits.replicationFactor", 7),
            Map.entry("Topic.replicationFactor", 1),
            Map.entry("KafkaScripts.folder", "/mutated"),
            Map.entry("Mount.path", "/mutated"),
            Map.entry("Mount.volume", "settings"),
            Map.entry("HostAlias.ip", "10.7.7.7"),
            Map.entry("Field.path", "metadata.uid"),
            Map.entry("Additions.volumes", PodBase.otherVolumes())));

    @Test
    void everyComponentChangesTheManifests() {
        Set<String> changed = new TreeSet<>();
        Set<String> silent = new TreeSet<>();
        int mutants = 0;
        Map<String, Integer> places = new HashMap<>();
        for (Map.Entry<String, KafkaCluster> base : bases().entrySet()) {
            assertThat(ChartSwitchRules.allProblems(base.getValue()))
                    .as(base.getKey())
                    .isEmpty();
            var objects = ClusterResources.of(base.getValue()).objects();
            var before = Generator.manifests(base.getValue());
            for (Map.Entry<String, List<Object>> mutated :
                    MUTATIONS.of(base.getValue()).entrySet()) {
                if (mutated.getKey().matches(UNRENDERED)) {
                    continue;
                }
                int alternative = 0;
                for (Object mutant : mutated.getValue()) {
                    KafkaCluster cluster = (KafkaCluster) mutant;
                    String change = mutated.getKey() + alternative++;
                    // Without Jobs and companions, only the chart has a support pod. SupportPodsTest renders these
                    // pods.
                    if (!cluster.pods()
                                    .supportPods()
                                    .equals(base.getValue().pods().supportPods())
                            || !Thorough.triesAt(places.getOrDefault(change, 0) + 1)
                            || !ChartSwitchRules.allProblems(cluster).isEmpty()) {
                        continue;
                    }
                    places.merge(change, 1, Integer::sum);
                    mutants++;
                    // Most changes are in an object, and writing everything else takes much longer.
                    boolean same = areWrittenAlike(ClusterResources.of(cluster).objects(), objects)
                            && Generator.manifests(cluster).equals(before);
                    (same ? silent : changed).add(mutated.getKey() + (same ? " of " + base.getKey() : ""));
                }
            }
        }

        System.out.println("mutation: " + mutants + " valid mutants of " + changed.size() + " components");
        assertThat(silent)
                .as("Changing these options changes no manifest. Render them in the package resources or config."
                        + " If only rules or the chart read an option, add it to MutationTest.UNRENDERED.")
                .isEmpty();
        assertThat(components().stream().filter(component -> !changed.contains(component)))
                .as("This test found no valid way to change these options. Add a value that Check accepts to"
                        + " MutationTest.MUTATIONS. If no description in MutationTest.bases() contains the option's"
                        + " record, use the record there, for example in PodBase.")
                .isEmpty();
    }

    private static boolean areWrittenAlike(List<HasMetadata> some, List<HasMetadata> others) {
        return some.size() == others.size()
                && IntStream.range(0, some.size())
                        .allMatch(i -> some.get(i).equals(others.get(i))
                                || Yaml.write(some.get(i)).equals(Yaml.write(others.get(i))));
    }

    /** Together they have every alternative of the model. */
    static Map<String, KafkaCluster> bases() {
        Map<String, KafkaCluster> bases = new TreeMap<>();
        Image image = Image.kafka("example.com/base:1");
        bases.put(
                "zookeeper",
                KafkaCluster.named("base")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(ZooKeeper.ensemble(3)
                                .image(Image.zooKeeper("example.com/zk:1"))
                                .label("a", "b"))
                        .brokers(Brokers.of(4)
                                .image(image)
                                .storage(Storage.claim(Size.gibibytes(1)).storageClass("ssd"))
                                .resources(Resources.of(Cpu.cores(1), Size.gibibytes(4)))
                                .placement(Placement.anywhere()
                                        .separation(Topology.HOST, Placement.Strength.REQUIRED)
                                        .spread(Topology.HOST)
                                        .preferCoordinationNodes()))
                        .metrics(Metrics.jmxSidecar(Image.of("example.com/jmx:1"))));
        bases.put(
                "external",
                KafkaCluster.named("base")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(ZooKeeper.external("zk:2181"))
                        .listeners(Listener.plaintext("client", 9092)
                                .peers(
                                        NetworkPeer.cidr("10.20.0.0/16"),
                                        NetworkPeer.namespace("shop").podLabel("app", "cart")))
                        .metrics(Metrics.javaAgent(Image.of("example.com/jmx:1"))));
        bases.put(
                "dedicated",
                KafkaCluster.named("base")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(KRaft.dedicated(3))
                        .brokers(Brokers.of(3).storage(Storage.emptyDir().sizeLimit(Size.mebibytes(100)))));
        bases.put("migrating", new MigratingKafka().define());
        bases.put("pods", PodBase.cluster());
        bases.put(
                "combined",
                KafkaCluster.named("base").version(KafkaVersion.V3_9_1).coordination(KRaft.combined()));
        bases.putAll(StorageMutants.bases());
        bases.putAll(AddressBases.all());
        bases.putAll(ListenerBases.all());
        bases.putAll(TopicBases.all());
        bases.putAll(MonitoringBases.all());
        for (String name : List.of("pools", "zones-asked")) {
            bases.put(name, ChartBases.all().get(name));
        }
        return bases;
    }

    /** Everything a description can say: a new component must be in a base above. */
    private static Set<String> components() {
        return Place.ofModel()
                .filter(component -> component.getDeclaringRecord() != Toleration.class)
                .filter(component -> !isDescription(component.getType()))
                .filter(component -> !PodVolume.class.isAssignableFrom(component.getDeclaringRecord())
                        || !component.getName().equals("name"))
                .map(Place::name)
                .filter(component -> !component.equals(DEMANDED) && !component.matches(UNRENDERED))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the parts of a component are mutated instead of the component. */
    private static boolean isDescription(Class<?> type) {
        return type.isSealed() || (type.isRecord() && !Place.VALUES.contains(type));
    }

    @Test
    void everyPartOfATolerationIsRendered() {
        Toleration full = Toleration.equal("key", "value").evictAfter(Duration.ofMinutes(20));
        for (Toleration other : List.of(
                full,
                Toleration.equal("other", "value").evictAfter(Duration.ofMinutes(20)),
                Toleration.equal("key", "other").evictAfter(Duration.ofMinutes(20)),
                Toleration.equal("key", "value").effect(Toleration.Effect.NO_EXECUTE),
                Toleration.equal("key", "value").effect(Toleration.Effect.NO_SCHEDULE),
                Toleration.equal("key", "value"),
                Toleration.exists("key"))) {
            assertThat(Generator.manifests(tolerating(other)).equals(Generator.manifests(tolerating(full))))
                    .as("%s renders as %s does", other, full)
                    .isEqualTo(other.equals(full));
        }
    }

    private static KafkaCluster tolerating(Toleration toleration) {
        return KafkaCluster.named("base")
                .brokers(Brokers.of(3).placement(Placement.anywhere().tolerate(toleration)));
    }
}
