package io.github.kafkak8s.mutation;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartBases;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.network.ServiceMesh;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Valid descriptions that combine whole features of the test descriptions, such as the listeners of one and a companion of another.
 * {@link RandomClusters} changes single options, and so stays close to one test description.
 */
public final class CombinedClusters {
    private static final KafkaCluster PLAIN = KafkaCluster.named("shop");

    /** The options of each test description, by path. */
    private static final List<Map<String, Object>> SOURCES = Stream.concat(
                    MutationTest.bases().values().stream(), ChartBases.all().values().stream())
            .distinct()
            .map(CombinedClusters::options)
            .toList();

    private static final Map<String, Object> DEFAULTS = options(PLAIN);

    /** The paths of each feature. A feature is copied if its first option differs from the default. */
    private static final List<List<String>> FEATURES = List.of(
            List.of("coordination", "namedVersion"),
            List.of("brokers", "kubernetes", "storageClasses"),
            List.of("brokers.storage", "storageClasses"),
            List.of("brokerPools"),
            List.of("security"),
            List.of("security", "listeners"),
            List.of("listeners", "security"),
            List.of("provisioning"),
            List.of("provisioning.rebalancing"),
            List.of("metrics", "monitoring"),
            List.of("monitoring", "metrics"),
            List.of("networking"),
            List.of("pods"),
            List.of("metadata"));

    /** The paths of lists that get single elements of other descriptions. */
    private static final List<String> LISTS =
            List.of("listeners", "companions", "provisioning.topics", "provisioning.applications");

    private static final int MOST_ELEMENTS = 4;
    private static final int MOST_CHANGES = 20;

    private final Random random;

    private CombinedClusters(long seed) {
        // The first numbers of Random are alike for neighbouring seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** The same seed gives the same description, until the test descriptions change. */
    public static KafkaCluster of(long seed) {
        return new CombinedClusters(seed).combine();
    }

    private KafkaCluster combine() {
        List<UnaryOperator<KafkaCluster>> steps = steps();
        Collections.shuffle(steps, random);
        KafkaCluster cluster = PLAIN.name(any(List.of("shop", "kafka", "a")));
        // A step may require a later step, as an application requires its listener.
        for (int pass = 0; pass < 2; pass++) {
            for (UnaryOperator<KafkaCluster> step : steps) {
                cluster = ifValid(cluster, step);
            }
        }
        for (int left = random.nextInt(MOST_CHANGES); left > 0; left--) {
            cluster = ifValid(cluster, new RandomClusters.Change(random.nextInt(1 << 20), random.nextInt(1 << 20))::of);
        }
        return cluster;
    }

    private List<UnaryOperator<KafkaCluster>> steps() {
        List<UnaryOperator<KafkaCluster>> steps = new ArrayList<>();
        FEATURES.forEach(paths -> steps.add(copy(paths)));
        ServiceMesh mesh = any(List.of(ServiceMesh.values()));
        steps.add(cluster -> cluster.networking(networking -> networking.mesh(mesh)));
        steps.add(cluster -> added(cluster, "provisioning.topics", Topic.named("chaos"))
                .provisioning(provisioning -> provisioning.testClients("chaos")));
        steps.removeIf(step -> random.nextBoolean());
        for (String path : LISTS) {
            for (int left = random.nextInt(MOST_ELEMENTS + 1); left > 0; left--) {
                Object element = any((List<?>) source(path).get(path));
                steps.add(cluster -> added(cluster, path, element));
            }
        }
        for (ChartSwitch offered : ChartSwitch.values()) {
            if (random.nextInt(4) == 0) {
                steps.add(cluster -> added(cluster, "chartSwitches", offered));
            }
        }
        return steps;
    }

    private UnaryOperator<KafkaCluster> copy(List<String> paths) {
        Map<String, Object> source = source(paths.get(0));
        return cluster -> {
            KafkaCluster changed = cluster;
            for (String path : paths) {
                changed = (KafkaCluster) place(changed, path).with().apply(source.get(path));
            }
            return changed;
        };
    }

    private static KafkaCluster added(KafkaCluster cluster, String path, Object element) {
        Place list = place(cluster, path);
        return (KafkaCluster) list.with()
                .apply(Stream.concat(((List<?>) list.value()).stream(), Stream.of(element))
                        .distinct()
                        .toList());
    }

    /** The options of a test description that sets the option with this path. */
    private Map<String, Object> source(String path) {
        return any(SOURCES.stream()
                .filter(options -> !options.get(path).equals(DEFAULTS.get(path)))
                .toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static KafkaCluster ifValid(KafkaCluster cluster, UnaryOperator<KafkaCluster> step) {
        KafkaCluster changed;
        try {
            changed = step.apply(cluster);
        } catch (IllegalArgumentException impossible) {
            return cluster;
        }
        return changed.equals(cluster)
                        || Generator.problems(changed, any -> Decorations.none())
                                .isEmpty()
                ? changed
                : cluster;
    }

    private static Place place(KafkaCluster cluster, String path) {
        return Place.in(cluster).stream()
                .filter(place -> place.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, Object> options(KafkaCluster cluster) {
        return Place.in(cluster).stream().collect(Collectors.toMap(Place::path, Place::value, (first, later) -> first));
    }
}
