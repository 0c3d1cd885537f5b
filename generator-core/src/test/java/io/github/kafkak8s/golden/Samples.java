package io.github.kafkak8s.golden;

import com.example.kafka.CompanyKafka;
import com.example.kafka.DevKafka;
import com.example.kafka.DevelopmentShop;
import com.example.kafka.ExternalKafka;
import com.example.kafka.FastDisksKafka;
import com.example.kafka.GcpKafka;
import com.example.kafka.LaptopKafka;
import com.example.kafka.MigratingKafka;
import com.example.kafka.MineKafka;
import com.example.kafka.MinikubeKafka;
import com.example.kafka.MirroredKafka;
import com.example.kafka.ObservedKafka;
import com.example.kafka.OrdersKafka;
import com.example.kafka.PaymentsKafka;
import com.example.kafka.PixyKafka;
import com.example.kafka.ProductionShop;
import com.example.kafka.ReadyKafka;
import com.example.kafka.ReadyKafka3;
import com.example.kafka.SecuredKafka;
import com.example.kafka.StockKafka;
import com.example.kafka.TestCluster;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.output.Origin;
import io.github.kafkak8s.output.OutputFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The clusters of samples/, by the folder of their sample. */
public final class Samples {
    private static final Path ROOT = Path.of(System.getProperty("rootDirectory"));

    private static final Pattern VERSION = Pattern.compile("(?m)(?<=^  <version>)[^<]+");

    private static final Map<String, KafkaClusterDefinition> DEFINITIONS = Map.ofEntries(
            Map.entry("company", new CompanyKafka()),
            Map.entry("dev", new DevKafka()),
            Map.entry("external", new ExternalKafka()),
            Map.entry("fast-disks", new FastDisksKafka()),
            Map.entry("gcp-statefulset", new GcpKafka()),
            Map.entry("kafkacluster", new TestCluster()),
            Map.entry("kraft-production", new PaymentsKafka()),
            Map.entry("laptop", new LaptopKafka()),
            Map.entry("migrating", new MigratingKafka()),
            Map.entry("minikube-hostpath", new MinikubeKafka()),
            Map.entry("mirrored", new MirroredKafka()),
            Map.entry("observed", new ObservedKafka()),
            Map.entry("taken-over", new MineKafka()),
            Map.entry("ready-chart", new ReadyKafka()),
            Map.entry("secured", new SecuredKafka()),
            Map.entry("secured-zookeeper", new StockKafka()),
            Map.entry("topics-as-code", new ProductionShop()),
            Map.entry("unity-pixy", new PixyKafka()),
            Map.entry("zookeeper-production", new OrdersKafka()));

    /** One more value changes files of each chart: five are enough to review, and all are compared with their manifests. */
    private static final Set<String> CHARTS =
            Set.of("external", "fast-disks", "kraft-production", "ready-chart", "topics-as-code");

    /** Definitions of one cluster for several environments, which its page compares. */
    private static final Map<String, List<KafkaClusterDefinition>> ENVIRONMENTS =
            Map.of("topics-as-code", List.of(new DevelopmentShop(), new ProductionShop()));

    /** Charts by description and version, because each takes seconds. */
    private static final Map<List<Object>, SortedMap<String, String>> MADE = new HashMap<>();

    private Samples() {}

    public static Map<String, KafkaCluster> all() {
        Map<String, KafkaCluster> clusters = new TreeMap<>();
        DEFINITIONS.forEach((sample, definition) -> clusters.put(sample, definition.define()));
        return clusters;
    }

    /** The definitions of the samples that have several environments. A golden has the manifests of only one environment. */
    static List<KafkaClusterDefinition> environments() {
        return ENVIRONMENTS.values().stream().flatMap(List::stream).toList();
    }

    /** A folder into which the plugin would write a sample. */
    static OutputFolder output(String sample, Path folder) {
        Origin origin = new Origin(
                "com.example:kafka-" + sample,
                DEFINITIONS.get(sample).getClass().getName(),
                "");
        return new OutputFolder(folder, origin, writer -> false);
    }

    /** The root of the repository. */
    public static Path root() {
        return ROOT;
    }

    /** The version of a sample's project, and so of its chart. */
    static String version(String sample) {
        try {
            return VERSION.matcher(Files.readString(pom(sample)))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void version(String sample, String version) throws IOException {
        Files.writeString(
                pom(sample), VERSION.matcher(Files.readString(pom(sample))).replaceFirst(version));
    }

    private static Path pom(String sample) {
        return ROOT.resolve("samples").resolve(sample).resolve("pom.xml");
    }

    /** Where a sample's rendering is kept for review. */
    static Path golden(String sample, KafkaCluster cluster) {
        return ROOT.resolve("golden").resolve(sample).resolve(cluster.name());
    }

    /** What golden/ has of a sample, by the name of its folder. */
    static SortedMap<String, SortedMap<String, String>> render(String sample, KafkaCluster cluster) {
        SortedMap<String, SortedMap<String, String>> folders = new TreeMap<>();
        SortedMap<String, KafkaCluster> environments = new TreeMap<>();
        ENVIRONMENTS
                .getOrDefault(sample, List.of())
                .forEach(definition -> environments.put(definition.environment(), definition.define()));
        folders.put(
                "manifests",
                Options.addedTo(Generator.manifests(cluster, same -> Decorations.none(), environments), cluster));
        if (CHARTS.contains(sample)) {
            folders.put("chart", chart(cluster, version(sample)));
        }
        return folders;
    }

    /** What the folder charts/ contains, text by path. */
    static SortedMap<String, String> readyMadeCharts() {
        SortedMap<String, String> files = new TreeMap<>();
        Map.of("kafka", new ReadyKafka().define(), "kafka-3", new ReadyKafka3().define())
                .forEach((folder, cluster) -> chart(cluster, version("ready-chart"))
                        .forEach((name, text) -> files.put(folder + "/" + name, text)));
        return files;
    }

    private static SortedMap<String, String> chart(KafkaCluster cluster, String version) {
        return MADE.computeIfAbsent(List.of(cluster, version), same -> Generator.chart(cluster, ChartInfo.of(version)));
    }

    /** The manifests of all goldens. */
    static List<Path> goldenManifests() throws IOException {
        List<Path> manifests = new ArrayList<>();
        for (Map.Entry<String, KafkaCluster> sample : all().entrySet()) {
            manifests.addAll(
                    manifests(golden(sample.getKey(), sample.getValue()).resolve("manifests")));
        }
        return manifests;
    }

    /** The manifests in the folder of a cluster. */
    public static List<Path> manifests(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !file.endsWith("kustomization.yaml"))
                    .sorted()
                    .toList();
        }
    }
}
