package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.pod.ImageReference;
import io.github.kafkak8s.mutation.FreeText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Helm takes hostile texts for what the manifests take them for: those of a description, and those of a values file. */
class HostileChartTest {
    private static final List<String> TEXTS = List.copyOf(HostileTexts.all().values());

    /** Of texts that one place is offered, before it keeps what it has. */
    private static final int OFFERS = 12;

    private static int charts;
    private static int inCharts;
    private static int inValues;
    private static int refusedValues;

    @TempDir
    Path folder;

    static List<String> bases() {
        List<String> all = List.copyOf(ParityTest.bases());
        return all.subList(0, Thorough.rounds(1, all.size()));
    }

    @AfterAll
    static void say() {
        System.out.println("hostile texts: " + inCharts + " in " + charts + " charts, " + inValues + " taken and "
                + refusedValues + " refused in values files");
    }

    @ParameterizedTest
    @MethodSource("bases")
    @Tag("thorough")
    void aChartSaysWhatItsDescriptionSays(String base) throws IOException {
        for (int round = 0; round < Thorough.rounds(1, 8); round++) {
            charts++;
            Parity.assertChart(
                    full(ChartBases.all().get(base), round), ChartBases.resources(base), folder.resolve(base + round));
        }
    }

    /** With another text wherever the rules allow one. */
    private static KafkaCluster full(KafkaCluster cluster, int round) {
        KafkaCluster full = cluster;
        for (int place = 0; place < FreeText.in(cluster).size(); place++) {
            FreeText text = FreeText.in(full).get(place);
            int first = round * OFFERS + place;
            Optional<KafkaCluster> changed = IntStream.range(first, first + OFFERS)
                    .mapToObj(offer -> TEXTS.get(offer % TEXTS.size()))
                    .flatMap(words -> valid(text, words).stream())
                    .findFirst();
            inCharts += changed.isPresent() ? 1 : 0;
            full = changed.orElse(full);
        }
        return full;
    }

    private static Optional<KafkaCluster> valid(FreeText text, String words) {
        try {
            return Optional.of(text.with().apply(words)).filter(HostileChartTest::isValid);
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private static boolean isValid(KafkaCluster cluster) {
        return Check.problems(cluster).isEmpty() && !isServiceOutside(cluster);
    }

    /** Certificates have each name once, so a chart cannot tell a host outside from a Service of the same name. */
    private static boolean isServiceOutside(KafkaCluster cluster) {
        return cluster.listeners().stream()
                .anyMatch(listener -> listener.access() instanceof Access.NodePorts ports
                        && cluster.networking()
                                .bootstrapService()
                                .filter(ports.host()::equals)
                                .isPresent());
    }

    /** Those whose pods have no such labels yet, which no value may replace. */
    static List<String> ordinary() {
        return bases().stream().filter(base -> !base.equals("hostile")).toList();
    }

    @ParameterizedTest
    @MethodSource("ordinary")
    void aValuesFileMaySayWhatADescriptionMay(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        Parity parity = new Parity(chart, ChartBases.resources(base));
        Combination start = switchedOn(Combination.defaults(ChartBases.all().get(base)));

        assertAll(Thorough.some(TEXTS).stream().map(text -> () -> offer(text, start, chart, parity)));
    }

    /** The chart refuses every value behind a switch that is off. */
    private static Combination switchedOn(Combination defaults) {
        Map<String, Object> position =
                new TreeMap<>(SwitchPositions.allOn(defaults).get(0));
        // Without claims, a description has no place for the texts of storage.
        position.remove("storage.persistent");
        return SwitchPositions.set(defaults, position);
    }

    /** Offers a text to all values. */
    private static void offer(String text, Combination start, ChartFolder chart, Parity parity) throws IOException {
        Combination taken = start;
        // A map gets the text as a value and as a key. In one file, the refusal of one would hide the other.
        Map<Integer, Map<ChartValue, Object>> refused = new TreeMap<>();
        for (ChartValue value : start.values()) {
            List<Object> settings = settings(value, text);
            for (int file = 0; file < settings.size(); file++) {
                Object setting = settings.get(file);
                boolean isAllowed =
                        setting.equals(value.lens().standard()) || !isOnlyForDescriptions(value.path(), text);
                if (isAllowed && isValid(taken.with(value, setting))) {
                    taken = taken.with(value, setting);
                } else if (!isAllowed || !isValid(start.with(value, setting))) {
                    refused.computeIfAbsent(file, first -> new LinkedHashMap<>())
                            .put(value, setting);
                }
            }
        }
        inValues += taken.settings().size();
        boolean isTaken = parity.compareWithSchema(taken);
        parity.assertParity();
        assertThat(isTaken).as(taken.toString()).isTrue();
        for (Map<ChartValue, Object> file : refused.values()) {
            assertRefused(file, start, chart);
        }
    }

    private static void assertRefused(Map<ChartValue, Object> settings, Combination start, ChartFolder chart)
            throws IOException {
        refusedValues += settings.size();
        Combination all = start;
        Map<String, Combination> alone = new TreeMap<>();
        for (Map.Entry<ChartValue, Object> setting : settings.entrySet()) {
            all = all.with(setting.getKey(), setting.getValue());
            alone.put("\n  " + setting.getKey().path(), start.with(setting.getKey(), setting.getValue()));
        }
        // One message names most values. The others are refused only next to valid values.
        String refusal = chart.render(all).refusal();
        alone.keySet().removeIf(refusal::contains);
        for (Combination single : alone.values()) {
            assertThat(chart.render(single).isRefused()).as(single.toString()).isTrue();
        }
    }

    /** What the schema refuses on purpose, since Helm or Kubernetes would take it for something else. */
    private static boolean isOnlyForDescriptions(String path, String text) {
        if (path.endsWith("egistry")) {
            // Without a dot or a port it is the first part of the repository.
            return !text.isEmpty() && !text.matches(ImageReference.REGISTRY);
        }
        if (path.equals("clusterId")) {
            // kafka-storage.sh would take the ID for an option. Only a description changes the command for such an ID.
            return text.startsWith("-");
        }
        if (path.equals("superUsers")) {
            // Users of tokens can have these characters, but the chart takes only names that need no escapes.
            return text.matches(".*[~:/|].*");
        }
        if (path.endsWith(".host")) {
            // Without a host, brokers advertise their nodes. Only a chart with that default has the script for it.
            return text.isEmpty();
        }
        // Helm reads a number that starts with 0 as octal, and an image without a tag is the latest one.
        return (path.matches(".*[.](cpu|ephemeral-storage)") && text.startsWith("0"))
                || (path.endsWith(".tag") && text.isEmpty());
    }

    private static List<Object> settings(ChartValue value, String text) {
        return switch (value.lens().type()) {
            case PLAIN, LABEL, TEXT, OPTIONAL -> List.of(text);
            case LIST -> List.of(List.of(text));
            case MAP -> List.of(Map.of("other", text), Map.of(text, "other"));
            default -> List.of();
        };
    }

    private static boolean isValid(Combination combination) {
        try {
            return combination.idle().isEmpty() && isValid(combination.cluster());
        } catch (IllegalArgumentException impossible) {
            return false;
        }
    }
}
