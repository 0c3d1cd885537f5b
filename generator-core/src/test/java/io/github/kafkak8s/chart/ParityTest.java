package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.kafka.ReadyKafka3;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What {@code helm template} renders with a value is what the manifests of the description with that setting are. The
 * settings are not those that the chart was discovered by, so a template that fits its probes only fails here.
 */
class ParityTest {
    private static final long SEED = Long.getLong("parity.seed", 20_261_121);
    private static final int RANDOM = Integer.getInteger("parity.random", Thorough.rounds(4, 400));
    private static final int SWITCHED = Integer.getInteger("parity.switched", Thorough.rounds(1, 5));
    private static final String SELECTED = System.getProperty("parity.bases");
    static final List<String> NAMES =
            List.of("no", "null", "x1", "true", "e1", "a-0", "q23456789-123456789-123456789-123456789-12");

    @TempDir
    static Path folder;

    private static final Map<String, Parity> PARITIES = new TreeMap<>();
    private static final Map<String, Combination> DEFAULTS = new TreeMap<>();

    /** All, or for daily work those in {@code -Dparity.bases}. */
    static Set<String> bases() {
        return SELECTED == null ? TriedBases.names() : new TreeSet<>(List.of(SELECTED.split(",")));
    }

    @BeforeAll
    static void makeCharts() throws IOException {
        for (String base : bases()) {
            PARITIES.put(base, new Parity(ChartFolder.of(base, folder), ChartBases.resources(base)));
            DEFAULTS.put(base, Combination.defaults(ChartBases.all().get(base)));
        }
    }

    @AfterAll
    static void say() {
        Parity.Counts all = new Parity.Counts();
        Set<String> values = new TreeSet<>();
        for (Map.Entry<String, Parity> parity : PARITIES.entrySet()) {
            all.add(parity.getValue().counts());
            DEFAULTS.get(parity.getKey()).values().forEach(value -> values.add(value.path()));
        }
        System.out.println("parity: " + all + " of " + values.size() + " values on " + PARITIES.size()
                + " descriptions; seed " + SEED);
    }

    @ParameterizedTest
    @MethodSource("bases")
    void defaultsAndSingleSettings(String name) throws IOException {
        Parity parity = PARITIES.get(name);
        Combination defaults = DEFAULTS.get(name);
        int turn = List.copyOf(bases()).indexOf(name);
        Set<String> idle = new TreeSet<>();

        parity.compareWithSchema(defaults);
        List<ChartValue> values = defaults.values();
        for (ChartValue value : values) {
            if (!Thorough.hasTurn(values.indexOf(value) + turn, bases().size())) {
                continue;
            }
            boolean effect = false;
            for (Combination start : starts(name)) {
                // The descriptions take turns with the settings.
                for (Object setting : FreshSettings.some(value, turn)) {
                    if (!effect) {
                        parity.compare(start.with(value, setting));
                        effect = parity.differ(start, start.with(value, setting));
                    }
                }
            }
            if (!effect) {
                idle.add(value.path());
            }
        }
        for (String other : NAMES) {
            if (!Thorough.hasTurn(NAMES.indexOf(other) + turn, bases().size())) {
                continue;
            }
            parity.compare(defaults.release(other));
            parity.compare(defaults.namespace(other));
            assertThat(parity.differ(defaults, defaults.release(other))).isTrue();
            assertThat(parity.differ(defaults, defaults.namespace(other))).isTrue();
        }

        parity.assertParity();
        assertThat(idle)
                .as("No setting in FreshSettings makes these values change the output. Add a setting there."
                        + " If a value needs another value to have an effect, add that combination to starts().")
                .isEmpty();
    }

    /** Of several settings, the descriptions take turns. */
    @ParameterizedTest
    @MethodSource("bases")
    @Tag("thorough")
    void pairsOfSwitches(String name) throws IOException {
        Parity parity = PARITIES.get(name);
        Combination defaults = DEFAULTS.get(name);
        List<ChartValue> switches = switches(name);

        int turn = List.copyOf(bases()).indexOf(name);
        for (ChartValue first : switches) {
            for (ChartValue second : switches.subList(switches.indexOf(first) + 1, switches.size())) {
                if (Thorough.tries(switches.indexOf(first) + switches.indexOf(second) + turn)) {
                    parity.compare(defaults.with(first, other(first, turn)).with(second, other(second, turn / 2)));
                }
            }
        }

        parity.assertParity();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void randomCombinations(String name) throws IOException {
        Parity parity = PARITIES.get(name);
        Random random = new Random(SEED ^ name.hashCode());
        List<ChartValue> values = DEFAULTS.get(name).values();

        int valid = 0;
        for (int tries = 0; valid * bases().size() < RANDOM && tries < RANDOM * 10; tries++) {
            int share = 1 + random.nextInt(4);
            Combination combination = DEFAULTS.get(name);
            for (ChartValue value : values) {
                if (random.nextInt(4) < share) {
                    Combination next = combination.with(value, FreshSettings.draw(value, random));
                    // With the many values of switches, hardly any draw would be valid as a whole.
                    combination = next.base().chartSwitches().isEmpty() || SwitchPositions.isValid(next.withoutIdle())
                            ? next
                            : combination;
                }
            }
            if (random.nextInt(4) < share) {
                combination = combination
                        .release(NAMES.get(random.nextInt(NAMES.size())))
                        .namespace(NAMES.get(random.nextInt(NAMES.size())));
            }
            valid += parity.compareWithSchema(combination.withoutIdle()) ? 1 : 0;
        }

        parity.assertParity();
        assertThat(valid * bases().size()).as("valid combinations").isGreaterThanOrEqualTo(RANDOM);
    }

    /** All switches off, each alone, any two, and all on: first with the values that they need, then with random settings. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("switchable")
    void switchesWithRandomSettings(String name) throws IOException {
        Parity parity = new Parity(ChartFolder.of(name, folder.resolve("switches")));
        Combination defaults = Combination.defaults(ChartBases.all().get(name));
        List<Map<String, Object>> positions = SwitchPositions.of(defaults);
        Random random = new Random(SEED ^ name.hashCode());

        for (Map<String, Object> position : positions) {
            Combination plain = SwitchPositions.set(defaults, position);
            assertThat(Check.problems(plain.cluster())).as("%s", plain).isEmpty();
            if (Thorough.ALL || position.isEmpty()) {
                parity.compareWithSchema(plain);
            }
            for (int i = 0; i < SWITCHED; i++) {
                // A refusal says nothing about the templates.
                boolean valid = false;
                for (int tries = 0; !valid && tries < 3; tries++) {
                    valid = parity.compare(SwitchPositions.tuned(plain, random));
                }
                if (!valid) {
                    parity.compare(plain);
                }
            }
        }

        System.out.println("parity of switches in " + name + ": " + positions.size() + " positions, " + parity.counts()
                + "; seed " + SEED);
        parity.assertParity();
    }

    /** Kafka's version changes only the pods' files, so the pairs of switches are left to the chart for Kafka 4. */
    @Test
    @Tag("thorough")
    void switchesOfTheChartForKafka3() throws IOException {
        Parity parity = new Parity(ChartFolder.ofKafka3(folder));
        Combination defaults = Combination.defaults(new ReadyKafka3().define());
        Random random = new Random(SEED);

        assertThat(parity.compareWithSchema(defaults)).isTrue();
        for (Map<String, Object> position : SwitchPositions.single(defaults)) {
            Combination plain = SwitchPositions.set(defaults, position);
            assertThat(parity.compareWithSchema(plain)).as("%s", plain).isTrue();
            parity.compare(SwitchPositions.tuned(plain, random));
        }

        parity.assertParity();
    }

    static List<String> switchable() {
        if (SELECTED != null) {
            return SwitchPositions.bases().stream().filter(bases()::contains).toList();
        }
        return Thorough.ALL ? SwitchPositions.bases() : List.of("ready-chart");
    }

    private static List<ChartValue> switches(String name) {
        return DEFAULTS.get(name).values().stream()
                .filter(value -> !value.lens().isSwitch())
                .filter(value ->
                        Stream.of(Type.FLAG, Type.CHOICE).anyMatch(value.lens().type()::equals))
                .toList();
    }

    private static Object other(ChartValue value, int turn) {
        List<Object> others = new ArrayList<>(FreshSettings.of(value));
        others.remove(value.lens().standard());
        return others.get(turn % others.size());
    }

    /** As described, and with every flag on: some values have an effect only then, or only in one position of a switch. */
    private static List<Combination> starts(String name) {
        Combination defaults = DEFAULTS.get(name);
        Combination on = defaults;
        for (ChartValue value : switches(name)) {
            on = value.lens().type() == Type.FLAG ? on.with(value, true) : on;
        }
        // With egress rules, some descriptions are refused until they have a destination.
        on = on.with(
                "networkPolicy.egress.destinations",
                List.of(Map.of("ports", List.of(Map.of("port", 443L, "protocol", "TCP")))));
        List<Combination> starts = new ArrayList<>(List.of(defaults, on));
        SwitchPositions.single(defaults).forEach(position -> starts.add(SwitchPositions.set(defaults, position)));
        // The values for support pods need a Job.
        starts.add(defaults.with("topics", List.of(Map.of("name", "orders"))));
        return starts;
    }
}
