package io.github.kafkak8s.folders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.folders.RenderedFolders.Manifests;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.Origin;
import io.github.kafkak8s.output.OutputFolder;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which manifests new ones are compared with. */
class RenderedFoldersTest {
    private static final Origin ORDERS = of("OrdersKafka", "");

    private static final Origin GONE = of("Gone", "");

    @TempDir
    Path directory;

    private static Origin of(String definition, String kubernetesCluster) {
        return new Origin("com.example:kafka", "com.example." + definition, kubernetesCluster);
    }

    private void write(String folder, String text) {
        write(folder, files(text), ORDERS);
    }

    private void write(String folder, SortedMap<String, String> files, Origin writer) {
        new OutputFolder(directory.resolve(folder).resolve("manifests"), writer, rival -> false)
                .write(KafkaCluster.named("orders"), files, false);
    }

    private Map<String, String> replaced(Optional<String> version, Origin origin) {
        return replaced(version, "orders", Map.of("orders", new Manifests(origin, files("new"))));
    }

    private Map<String, String> replaced(Optional<String> version, String cluster, Map<String, Manifests> rendered) {
        return new RenderedFolders(
                        directory,
                        version.map(name -> new RenderedFolders.Version(
                                name, Comparator.comparing(ModuleDescriptor.Version::parse))))
                .replacedBy(cluster, rendered, writer -> !writer.equals(Optional.of(of("Elsewhere", "")))).stream()
                        .findFirst()
                        .map(folder -> folder.manifests().committed())
                        .orElseGet(TreeMap::new);
    }

    private static SortedMap<String, String> files(String text) {
        return new TreeMap<>(Map.of("a.yaml", text));
    }

    /** Manifests with a StatefulSet of brokers. */
    private static SortedMap<String, String> brokers(String namespace, int count) {
        return files("""
                kind: StatefulSet
                metadata:
                  name: orders-broker
                  namespace: %s
                  labels:
                    app.kubernetes.io/component: broker
                spec:
                  replicas: %s
                """.formatted(namespace, count));
    }

    @Test
    void ofVersionsTheHighest() {
        Optional<String> version = Optional.of("1.11");
        assertThat(replaced(version, ORDERS)).isEmpty();

        write("orders/1.11", "own");
        assertThat(replaced(version, ORDERS)).containsValue("own");

        write("orders/1.9", "older");
        write("orders/1.10", "previous");
        assertThat(replaced(version, ORDERS)).containsValue("own");
        assertThat(replaced(Optional.of("1.9"), ORDERS)).containsValue("own");
        assertThat(replaced(Optional.of("1.12"), ORDERS)).containsValue("own");
    }

    @Test
    void ofARenamedClusterWhatItsDefinitionWrote() {
        write("old", "renamed");
        assertThat(replaced(Optional.empty(), ORDERS)).containsValue("renamed");

        write("old", files("of another module, or not rendered now"), of("Elsewhere", ""));
        assertThat(replaced(Optional.empty(), ORDERS)).isEmpty();
    }

    @Test
    void ofARenamedClusterItsNewestVersion() {
        write("old/1.9", "older");
        write("old/1.10", "renamed");

        assertThat(replaced(Optional.of("1.11"), ORDERS)).containsValue("renamed");
    }

    /** Older versions wrote no origin. */
    @Test
    void ofARenamedClusterWhatNamesNoWriter() {
        new OutputFolder(directory.resolve("old/manifests")).write(KafkaCluster.named("old"), files("renamed"), false);

        assertThat(replaced(Optional.empty(), ORDERS)).containsValue("renamed");
    }

    /** Class and cluster were renamed at once: a running cluster would lose its folder. */
    @Test
    void ofARenamedClassWhatNobodyDescribesAnyMore() {
        write("old", files("renamed"), GONE);

        assertThat(replaced(Optional.empty(), ORDERS)).containsValue("renamed");
    }

    /** The most common way to get environments: what was one cluster becomes production, and staging is new. */
    @Test
    void ofOneThatBecameSeveralWhatHasItsStatefulSets() {
        write("orders", brokers("kafka", 3), GONE);
        var rendered = Map.of(
                "production/orders", new Manifests(of("Production", ""), brokers("kafka", 2)),
                "staging/orders", new Manifests(of("Staging", ""), brokers("kafka-staging", 3)));

        assertThat(replaced(Optional.empty(), "production/orders", rendered)).isEqualTo(brokers("kafka", 3));
        assertThat(replaced(Optional.empty(), "staging/orders", rendered)).isEmpty();
    }

    /** One folder may be applied to several Kubernetes clusters, and a harmful change of the less similar one must not pass. */
    @Test
    void ofOneThatRanInSeveralKubernetesClustersAllThatUpdateIt() {
        write("orders", brokers("kafka", 3), ORDERS);
        var rendered = Map.of(
                "production/orders", new Manifests(of("Production", "prod"), brokers("kafka", 2)),
                "staging/orders", new Manifests(of("OrdersKafka", "test"), brokers("kafka", 3)));

        assertThat(replaced(Optional.empty(), "production/orders", rendered)).isEqualTo(brokers("kafka", 3));
        assertThat(replaced(Optional.empty(), "staging/orders", rendered)).isEqualTo(brokers("kafka", 3));

        write("orders", brokers("kafka", 3), of("OrdersKafka", "prod"));
        assertThat(replaced(Optional.empty(), "production/orders", rendered)).isEqualTo(brokers("kafka", 3));
        assertThat(replaced(Optional.empty(), "staging/orders", rendered)).isEmpty();
    }

    /** The less similar one runs, and the other was forgotten: its fewer brokers would hide that two are removed. */
    @Test
    void ofSeveralThatAreLeftAll() {
        write("orders", brokers("kafka", 3), ORDERS);
        write("production/orders", brokers("kafka", 5), ORDERS);

        assertThat(new RenderedFolders(directory, Optional.empty())
                        .replacedBy(
                                "prod/orders",
                                Map.of("prod/orders", new Manifests(ORDERS, brokers("kafka", 3))),
                                writer -> true))
                .map(folder -> folder.path().resolve("manifests"))
                .containsExactly(
                        directory.resolve("orders/manifests"), directory.resolve("production/orders/manifests"));
    }

    /** One change renames an environment and removes another. */
    @Test
    void ofARenamedEnvironmentNotARemovedOne() {
        write("prod/orders", brokers("kafka", 3), ORDERS);
        write("staging/orders", brokers("kafka-staging", 3), GONE);
        var rendered = Map.of("production/orders", new Manifests(ORDERS, brokers("kafka", 3)));

        assertThat(new RenderedFolders(directory, Optional.empty())
                        .replacedBy("production/orders", rendered, writer -> true))
                .map(folder -> folder.path().resolve("manifests"))
                .containsExactly(directory.resolve("prod/orders/manifests"));
    }

    /** Nobody names the old one any more. */
    @Test
    void ofAKubernetesClusterThatWasRenamed() {
        write("eu/orders", brokers("kafka", 5), of("OrdersKafka", "prod-eu"));
        var rendered = Map.of("europe/orders", new Manifests(of("OrdersKafka", "prod-europe"), brokers("kafka", 3)));

        assertThat(replaced(Optional.empty(), "europe/orders", rendered)).isEqualTo(brokers("kafka", 5));
    }

    /** With other namespaces all of it looks new, and what runs would be forgotten. */
    @Test
    void ofOneThatNobodyUpdatesTheMostSimilar() {
        write("orders", files("production"), GONE);
        var rendered = Map.of(
                "production/orders", new Manifests(of("Production", ""), files("production")),
                "staging/orders", new Manifests(of("Staging", ""), files("staging")));

        assertThat(replaced(Optional.empty(), "production/orders", rendered)).containsValue("production");
        assertThat(replaced(Optional.empty(), "staging/orders", rendered)).isEmpty();
    }

    @Test
    void knowsClustersWithAndWithoutEnvironment() {
        write("orders", "");
        write("production/orders", "");
        write("production/payments", "");
        RenderedFolders folders = new RenderedFolders(directory, Optional.empty());

        assertThat(folders.except(Set.of("production/orders"))).containsExactly("orders", "production/payments");
        assertThat(new RenderedFolders(directory.resolve("none"), Optional.empty()).except(Set.of()))
                .isEmpty();
    }
}
