package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.changes.catalogue.Fate;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RenderedObjects;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.chart.frame.ChartFrame;
import io.github.kafkak8s.chart.frame.FrameUpgrades;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KRaft.Phase;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.LocalVolumes;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.mutation.Mutants;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code helm upgrade} refuses what {@code generate} refuses, and nothing else. Charts render the objects of the manifests, as
 * {@link ParityTest} proves, so one chart can judge those of all descriptions, if it gets the guard that their chart has.
 */
class GuardCatalogueTest {
    private static final String CHART = "kraft-production";
    private static final String JUDGE = """
            kind: Result
            problems:
            {{- range $change, $objects := .Values.changes }}
              {{ $change | quote }}: {{ include "kafka-k8s.payments.changes" (merge (dict "root" $) $objects) }}
            {{- end }}
            """;
    private static final Pattern TOKEN = Pattern.compile("add (\\S+) to acceptedChanges");
    private static final String IMMUTABLE = "Kubernetes does not update";
    /** Of so many mutants, each build tries one, which takes some seconds. */
    private static final int FEW = 50;

    /** Changes that one call of Helm compares. */
    private static final int BATCH = 100;

    private static final Size SIZE = Size.gibibytes(1);

    /** What only {@code generate} refuses, and why an upgrade of a release costs no records. */
    private static final Map<String, String> ONLY_GENERATE = Map.of(
            "claims → directories", "Claims that exist keep their volumes, and pods find their claims by name.",
            "directories → claims", "The same, since Helm keeps the volumes that leave the chart.");

    /** What only an upgrade refuses: a plan has steps before it, which Helm cannot take, nor ask for. */
    private static final Map<String, String> ONLY_HELM = Map.of(
            "DUAL_WRITE → KRAFT_BROKERS", "All metadata must have been copied.",
            "KRAFT_BROKERS → KRAFT", "All brokers must have restarted.",
            "DUAL_WRITE → ZOOKEEPER", "The controllers must have stopped, and a broker must have taken over.");

    /** Clients of companions, and of ports that a description adds to ZooKeeper: an upgrade looks up neither. */
    private static final Pattern UNSEEN =
            Pattern.compile("clients:(.*-(cmak|kafbat-ui):http|(.*-zookeeper|zoo):mutated)");

    @TempDir
    Path folder;

    @Test
    void helmAndGenerateRefuseTheSame() throws IOException {
        List<Change> changes = new ArrayList<>(Catalogue.all());
        changes.addAll(furtherChanges());
        changes.addAll(logins());
        changes.addAll(Thorough.some(migrations()));
        Map<String, Set<String>> expected = new TreeMap<>();
        changes.forEach(change -> expected.put(change.name(), refusedByGenerate(change)));
        expected.forEach((name, refused) -> ONLY_HELM.keySet().stream()
                .filter(step -> name.replaceAll(" with five \\w+", "").equals(step))
                .forEach(step -> refused.add("coordination:shop")));
        ONLY_GENERATE.forEach((name, reason) -> assertThat(expected.get(name).retainAll(Set.of(IMMUTABLE)))
                .as(name + ": " + reason)
                .isTrue());

        assertThat(refusedByHelm(changes)).isEqualTo(expected);
    }

    /** What renderings of formats 0 to 3 did not say. */
    private static String withoutFacts(String text) {
        return text.replaceAll("(?m)^ *(cluster-id|node-ids|offers|uses)=.*\n", "");
    }

    /**
     * A list of changes has only those that somebody thought of. Every second one is an update of what an older version rendered. Phases of a
     * migration are compared above.
     */
    @Test
    @Tag("thorough")
    void helmAndGenerateRefuseTheSameOfAllMutants() throws IOException {
        Map<String, Set<String>> expected = new TreeMap<>();
        Map<String, Set<String>> refused = new TreeMap<>();
        List<Change> batch = new ArrayList<>();
        int number = 0;
        for (Map.Entry<String, Mutants.Pair> mutant : Mutants.pairs().entrySet()) {
            // An ensemble with another name is another one for Helm, and a removed one for generate.
            if (!Thorough.hasTurn(number++, FEW)
                    || mutant.getKey().matches("Migration.phase .*|Names.statefulSet .* migrating(, back)?")) {
                continue;
            }
            Mutants.Pair pair = mutant.getValue();
            Change change = new Change(
                    mutant.getKey(), pair.before().name("shop"), pair.after().name("shop"), List.of(), Fate.KEPT, "");
            batch.add(change);
            expected.put(change.name(), refusedByGenerate(change));
            if (batch.size() == BATCH) {
                refused.putAll(refusedByHelm(batch));
                batch.clear();
            }
        }
        refused.putAll(refusedByHelm(batch));
        expected.values()
                .forEach(
                        tokens -> tokens.removeIf(token -> UNSEEN.matcher(token).matches()));
        refused.forEach((name, tokens) -> {
            if (tokens.remove(IMMUTABLE)) {
                // One refusal is enough.
                expected.get(name)
                        .removeIf(token -> token.matches("(storage|removed|voters):[^:]*") && !tokens.contains(token));
            }
        });
        System.out.println("guard: " + expected.size() + " mutants");
        expected.entrySet().removeIf(mutant -> refused.remove(mutant.getKey(), mutant.getValue()));

        assertThat(refused).isEqualTo(expected);
    }

    /** What the catalogue leaves out, since its page is for everybody. */
    private static List<Change> furtherChanges() {
        Brokers claims = Brokers.of(2).storage(Storage.claim(SIZE));
        Brokers directories = claims.storage(Storage.hostPath(SIZE, "/a", "/b"));
        KafkaCluster newest = KafkaCluster.named("shop");
        KafkaCluster ensemble = newest.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));
        return List.of(
                new Change(
                        "NetworkPolicies for brokers and ZooKeeper",
                        ensemble.networking(n -> n.networkPolicies(false)),
                        ensemble,
                        List.of(),
                        Fate.KEPT,
                        ""),
                new Change(
                        "fewer controllers that Kafka can unregister",
                        newest.coordination(KRaft.dedicated(5).dynamicQuorum()),
                        newest.coordination(KRaft.dedicated(3).dynamicQuorum()),
                        List.of(),
                        Fate.KEPT,
                        ""),
                disks("claims → directories", claims, directories),
                disks("directories → claims", directories, claims),
                disks("another directory", directories, claims.storage(Storage.hostPath(SIZE, "/a", "/c"))),
                disks("a disk of another node", claims.storage(disks("x", "y")), claims.storage(disks("x", "z"))),
                disks(
                        "another disk for the metadata of brokers",
                        claims.metadataStorage(disks("x", "y")),
                        claims.metadataStorage(disks("x", "z"))),
                clients("another domain outside", Access.loadBalancers("a.example"), Access.loadBalancers("b.example")),
                clients("other node ports", Access.nodePorts("a.example", 30100), Access.nodePorts("a.example", 30200)),
                clients(
                        "a template for the same host names",
                        Access.loadBalancers("a.example"),
                        Access.addresses("shop-broker-{id}.a.example:9094")
                                .bootstrap("shop-bootstrap.a.example:9094")
                                .viaLoadBalancers()),
                clients(
                        "node ports shifted by one",
                        Access.nodePorts("a.example", 30100),
                        Access.nodePorts("a.example", 30101)),
                clients(
                        "a template for the same node ports",
                        Access.nodePorts("a.example", 30100),
                        Access.addresses("a.example:{id+30100}").viaNodePorts()),
                clients("one more address", addresses("b.example:1"), addresses("c.example:1")),
                clients("no more access from outside", Access.gateway("edge", "a.example"), Access.inside()),
                clients("access from outside", Access.inside(), Access.loadBalancers("a.example")),
                clients(
                        "a Gateway instead of load balancers",
                        Access.loadBalancers("a.example"),
                        Access.gateway("edge", "a.example")),
                new Change(
                        "another name for a listener",
                        KafkaCluster.named("shop")
                                .listeners(Listener.plaintext("client", 9092).anyPeer()),
                        KafkaCluster.named("shop").listeners(Listener.plaintext("main", 9092)),
                        List.of(),
                        Fate.KEPT,
                        ""),
                new Change("another bucket", remote("records"), remote("other"), List.of(), Fate.KEPT, ""),
                zooKeeper("servers in another order", "a:2181,b:2181/x", ZooKeeper.external("b:2181,a:2181/x")),
                zooKeeper("servers of which one stays", "a:2181,b:2181", ZooKeeper.external("c:2181,b:2181")),
                zooKeeper("other servers", "a:2181,b:2181", ZooKeeper.external("c:2181,d:2181")),
                zooKeeper("another folder of ZooKeeper", "a:2181/x", ZooKeeper.external("a:2181/y")),
                zooKeeper("an ensemble of its own", "a:2181", ZooKeeper.ensemble(3)));
    }

    /** Of a cluster that was taken over, whose listeners offer PLAIN even without users. */
    private static List<Change> logins() {
        Listener open = Listener.inherited("client", 9092);
        Listener secure = Listener.scram("secure", 9095).certificates(Certificates.secret("tls"));
        Map<String, KafkaCluster> clusters = new LinkedHashMap<>();
        for (String between : List.of("INTERNAL", "CLIENT")) {
            Inherited inherited = Inherited.between(between, between.equals("CLIENT") ? 9092 : 9094)
                    .passwords("old");
            KafkaCluster taken =
                    KafkaCluster.named("shop").coordination(KRaft.dedicated(3)).security(s -> s.inherited(inherited));
            clusters.put(between + " a", taken.listeners(open.plainUsers(PlainUsers.inSecret("users", "a")), secure));
            clusters.put(between + " nobody", taken.listeners(open, secure));
            clusters.put(between + " gone", taken.listeners(secure));
        }
        KafkaCluster own =
                clusters.get("INTERNAL gone").security(s -> s.inherited(Inherited.between("INTERNAL", 9094)));
        KafkaCluster offered =
                own.security(s -> s.certificates(Certificates.issuedBy("ca")).step(TlsStep.OFFERED));
        clusters.put("own", own);
        clusters.put("entry", own.listeners(secure.plainUsers(PlainUsers.jaas("users", "entry"))));
        clusters.put("listed", own.listeners(secure.plainUsers(PlainUsers.inSecret("users", "a"))));
        clusters.put("ACLs", offered);
        clusters.put("no ACLs", offered.security(s -> s.acls(false)));
        return Stream.of(
                        "INTERNAL a → INTERNAL nobody",
                        "INTERNAL a → INTERNAL gone",
                        "CLIENT a → CLIENT nobody",
                        "CLIENT a → CLIENT gone",
                        "CLIENT nobody → CLIENT a",
                        "entry → own",
                        "entry → listed",
                        "listed → entry",
                        "own → ACLs",
                        "own → no ACLs")
                .map(name -> {
                    String[] sides = name.split(" → ", -1);
                    return new Change(name, clusters.get(sides[0]), clusters.get(sides[1]), List.of(), Fate.KEPT, "");
                })
                .toList();
    }

    /** From each phase to each other one; the last is without ZooKeeper. */
    private static List<Change> migrations() {
        KafkaCluster old = KafkaCluster.named("shop").version(KafkaVersion.V3_9_1);
        KafkaCluster cluster = old.clusterId("MkU3OEVBNTcwNTJENDM2Qg");
        Map<String, KafkaCluster> phases = new LinkedHashMap<>();
        phases.put("ZOOKEEPER", old.coordination(ZooKeeper.ensemble(3)));
        for (Phase phase : Phase.values()) {
            phases.put(
                    phase.name(),
                    cluster.coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(3), phase)));
        }
        phases.put("END", cluster.coordination(KRaft.dedicated(3)));
        // Another quorum is one also while a phase changes, or none.
        phases.put(
                "DUAL_WRITE with five controllers",
                cluster.coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(5), Phase.DUAL_WRITE)));
        phases.put(
                "DUAL_WRITE with five servers",
                cluster.coordination(KRaft.migration(ZooKeeper.ensemble(5), KRaft.dedicated(3), Phase.DUAL_WRITE)));
        List<Change> changes = new ArrayList<>();
        phases.forEach((from, before) -> phases.forEach((to, after) -> {
            if (!from.equals(to)) {
                changes.add(new Change(from + " → " + to, before, after, List.of(), Fate.KEPT, ""));
            }
        }));
        return changes;
    }

    private static Access addresses(String last) {
        return Access.addresses("a.example:1", "a.example:2", last);
    }

    private static Change clients(String name, Access before, Access after) {
        KafkaCluster cluster = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.issuedBy("ca")));
        Listener listener = Listener.scram("public", 9094).anyPeer();
        return new Change(
                name,
                cluster.listeners(listener.access(before)),
                cluster.listeners(listener.access(after)),
                List.of(),
                Fate.KEPT,
                "");
    }

    private static KafkaCluster remote(String bucket) {
        return KafkaCluster.named("shop")
                .brokers(Brokers.of(3)
                        .config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Manager")
                                .plugin("rsm.config.storage.s3.bucket.name", bucket)));
    }

    private static Change disks(String name, Brokers before, Brokers after) {
        KafkaCluster cluster = KafkaCluster.named("shop").coordination(KRaft.dedicated(3));
        return new Change(name, cluster.brokers(before), cluster.brokers(after), List.of("spec"), Fate.KEPT, "");
    }

    private static LocalVolumes disks(String... nodes) {
        return Storage.local(
                SIZE, Stream.of(nodes).map(node -> LocalVolume.on(node, "/a")).toArray(LocalVolume[]::new));
    }

    private static Change zooKeeper(String name, String before, Coordination after) {
        KafkaCluster cluster = KafkaCluster.named("shop").version(KafkaVersion.V3_9_1);
        return new Change(
                name,
                cluster.coordination(ZooKeeper.external(before)),
                cluster.coordination(after),
                List.of(),
                Fate.KEPT,
                "");
    }

    /** With what Kubernetes refuses; Helm itself says whose a claim is. */
    private static Set<String> refusedByGenerate(Change change) {
        Set<String> refused = new TreeSet<>();
        List<Object> before = trees(running(change));
        List<Object> after = trees(objects(released(change)));
        if (before.equals(after)) {
            return refused;
        }
        Changes.between(RunningCluster.of(RenderedObjects.of(before)), RunningCluster.of(RenderedObjects.of(after)))
                .refusals()
                .stream()
                .map(Refusal::token)
                // Helm refuses these as what Kubernetes does not update.
                .filter(token -> !token.matches("(claim-size|new-disk):.*"))
                // The chart refuses finalizing by its value, which only JobValuesTest sets.
                .filter(token -> !token.startsWith("finalize:"))
                .forEach(refused::add);
        if (change.refused().stream().anyMatch(field -> !field.endsWith("(conflict)"))) {
            refused.add(IMMUTABLE);
        }
        return refused;
    }

    /** A release keeps its name and its namespace, whatever the description says. */
    private static KafkaCluster released(Change change) {
        return change.after()
                .name(change.before().name())
                .namespace(change.before().namespace());
    }

    private Map<String, Set<String>> refusedByHelm(List<Change> changes) throws IOException {
        Map<FrameUpgrades, List<Change>> byGuard = new LinkedHashMap<>();
        for (Change change : changes) {
            Layout layout = Layout.of(change.after());
            byGuard.computeIfAbsent(
                            FrameUpgrades.of(layout, new HelmExpressions(layout, List.of(), "$")),
                            guard -> new ArrayList<>())
                    .add(change);
        }
        Map<String, Set<String>> refused = new TreeMap<>();
        for (List<Change> alike : byGuard.values()) {
            refused.putAll(refusedByHelm(guard(alike.get(0).after()), alike));
        }
        return refused;
    }

    /** A guard lacks the comparisons that its description cannot need. */
    private static Map<String, String> guard(KafkaCluster cluster) {
        // The chart around this guard has no values for switches.
        KafkaCluster named = cluster.name("payments").chartSwitches(new ChartSwitch[0]);
        Map<String, String> files =
                new ChartFrame(named, ChartFolder.INFO, OfferedValues.all(named), new TreeMap<>()).files();
        files.keySet().removeIf(name -> !name.matches("templates/_(changes|clients|connections|older-releases)[.]tpl"));
        return files;
    }

    private Map<String, Set<String>> refusedByHelm(Map<String, String> guard, List<Change> changes) throws IOException {
        Map<String, Object> objects = new TreeMap<>();
        for (Change change : changes) {
            objects.put(
                    change.name(),
                    Map.of(
                            "before", Upgrade.byName(running(change)),
                            "after", Upgrade.byName(objects(released(change)))));
        }
        Map<String, String> files = new TreeMap<>(ChartFolder.files(CHART));
        files.putAll(guard);
        ChartFolder.allowAll(files);
        files.remove("templates/checks.yaml");
        files.put("templates/result.yaml", JUDGE);
        HelmRun.Outcome outcome =
                ChartFolder.of(files, folder).render("shop", "kafka", Yaml.write(Map.of("changes", objects)));
        assertThat(outcome.refusal()).isEmpty();
        Map<String, Set<String>> refused = new TreeMap<>();
        Yaml.readAll(outcome.yaml()).stream()
                .map(Trees::map)
                .filter(object -> object.get("kind").equals("Result"))
                .forEach(result -> Trees.map(result.get("problems"))
                        .forEach((change, problems) -> refused.put(change, kinds(problems.toString()))));
        return refused;
    }

    private static boolean isOfOlderVersion(Change change) {
        return change.name().hashCode() % 2 == 0;
    }

    private static List<HasMetadata> running(Change change) {
        List<HasMetadata> objects = objects(change.before());
        if (isOfOlderVersion(change)) {
            objects.stream()
                    .filter(ConfigMap.class::isInstance)
                    .map(files -> ((ConfigMap) files).getData())
                    .filter(files -> files != null)
                    .forEach(files -> files.replaceAll((name, text) -> withoutFacts(text)));
        }
        return objects;
    }

    private static List<HasMetadata> objects(KafkaCluster cluster) {
        return ClusterResources.of(cluster).objects();
    }

    private static List<Object> trees(List<HasMetadata> objects) {
        return objects.stream().<Object>map(Yaml::tree).toList();
    }

    private static Set<String> kinds(String problems) {
        Set<String> kinds = new TreeSet<>();
        TOKEN.matcher(problems).results().forEach(token -> kinds.add(token.group(1)));
        if (problems.contains(IMMUTABLE)) {
            kinds.add(IMMUTABLE);
        }
        return kinds;
    }
}
