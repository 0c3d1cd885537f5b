package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.foreign.OtherCharts;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.schema.Spellings;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The file known-values.yaml, which templates read because Helm hides values.yaml from them. It lists the defaults, the types, the
 * names that values had in older charts, and the keys of other charts.
 */
public final class KnownValues {
    /** The file's name in the chart. */
    public static final String FILE = "known-values.yaml";

    /** No value of a description: it lets an upgrade pass. */
    static final String ACCEPTED_CHANGES = "acceptedChanges";

    private static final int ENOUGH_OF_DIGEST = 12;

    private static final List<Object> EMPTY = List.of("", List.of(), Map.of());

    /** With fewer seconds after the waiting time of brokers, the value has the meaning that it had in older charts. */
    public static final long LEAST_SHUTDOWN = 30;

    private static final String GRACE = "terminationGracePeriodSeconds";

    private static final String CLIENT_PEERS = "networkPolicy.clientPeers";

    private static final Map<String, String> OF_RESOURCES = Map.of(
            "cpu", "requests.cpu",
            "cpuLimit", "limits.cpu",
            "memory", "limits.memory");

    private final List<ChartValue> values;

    /** @param values all of the chart */
    public KnownValues(List<ChartValue> values) {
        this.values = values;
    }

    /**
     * The text of {@link #FILE}.
     *
     * @param ofSwitches the settings that the description fixes, because the chart lacks their switches
     */
    public String text(KafkaCluster cluster, Map<String, Object> ofSwitches) {
        SortedMap<String, Object> defaults = new TreeMap<>();
        values.forEach(value -> defaults.put(value.path(), value.lens().standard()));
        defaults.put(ACCEPTED_CHANGES, List.of());
        List<String> mayBeEmpty = values.stream()
                .filter(value ->
                        mayBeEmpty(value) && !EMPTY.contains(value.lens().standard()))
                .map(ChartValue::path)
                .sorted()
                .toList();
        List<String> openIfPublished = Layout.of(cluster).clientListeners().stream()
                .filter(listener -> listener.allowed().isEmpty())
                .map(listener -> "listeners." + listener.name() + ".peers")
                .toList();
        return "# The templates read the defaults from this file, because Helm hides values.yaml from them.\n"
                + "# To change a value, use -f or --set.\n"
                + Yaml.write(Schemas.ordered(
                        "defaults", defaults,
                        "described", AllPods.described(Layout.of(cluster)),
                        "digest", digest(),
                        "mayBeEmpty", mayBeEmpty,
                        "openIfPublished", openIfPublished,
                        "otherCharts", OtherCharts.known(cluster, ChartValues.paths(values), ofSwitches),
                        "renamed", renamed(),
                        "types", types()));
    }

    /** Of the values that have other spellings, also by their older names. */
    private SortedMap<String, Object> types() {
        SortedMap<String, Object> types = new TreeMap<>();
        values.forEach(value -> Spellings.type(value.schema()).ifPresent(type -> types.put(value.path(), type)));
        renamed().forEach((old, paths) -> types.computeIfAbsent(old, name -> types.get(paths.get(0))));
        return types;
    }

    /** Tells charts with other values apart. */
    public String digest() {
        String paths = String.join("\n", new TreeSet<>(ChartValues.paths(values)));
        return "v" + Sha256.hex(paths).substring(0, ENOUGH_OF_DIGEST);
    }

    /** Adds what values of older charts have, and today's have not. */
    void accept(Map<String, Object> root) {
        ValuesSchema.put(
                root,
                ListenerValues.BOOTSTRAP_TYPE,
                Schemas.choice(ListenerValues.BOOTSTRAP_TYPES),
                "Deprecated. Type of the bootstrap Service. Clients must still be able to resolve and reach the pod names."
                        + " For external clients, add a listener with access from outside to the description.");
        SortedMap<String, List<String>> renamed = renamed();
        if (!renamed.containsKey(CLIENT_PEERS)) {
            String moved = "moved to listeners.NAME.peers, for each listener. Set this value to null";
            ValuesSchema.put(root, CLIENT_PEERS, Schemas.ordered("enum", Arrays.asList(moved, null)), "Deprecated.");
        }
        for (ChartValue value : values) {
            renamed.forEach((old, paths) -> {
                if (paths.get(0).equals(value.path())) {
                    String doc = "Deprecated. This is the older name of " + String.join(", ", paths) + ".";
                    ValuesSchema.put(root, old, Spellings.allow(value.schema()), doc);
                }
            });
            if (value.path().equals(GRACE)) {
                Map<String, Object> schema = new LinkedHashMap<>(value.schema());
                Object least = schema.put("minimum", 1);
                Map<String, Object> wider = Spellings.allow(schema);
                // Bitnami's chart has an empty text for the default.
                wider.put("pattern", wider.get("pattern") + "|^$");
                ValuesSchema.put(root, GRACE, wider, value.doc() + " Values below " + least + " are deprecated.");
            }
        }
    }

    /** Today's names of values by those in older charts, which go on working. */
    public SortedMap<String, List<String>> renamed() {
        SortedMap<String, List<String>> renamed = new TreeMap<>();
        for (ChartValue value : values) {
            String path = value.path();
            if (path.endsWith("image.pullPolicy")) {
                renamed.computeIfAbsent("imagePullPolicy", name -> new ArrayList<>())
                        .add(path);
            }
            if (path.equals("listeners.client.peers")) {
                renamed.put(CLIENT_PEERS, List.of(path));
            }
            OF_RESOURCES.forEach((old, now) -> {
                if (path.matches("((controller|zookeeper)[.])?resources[.]" + now)) {
                    renamed.put(path.replace(now, old), List.of(path));
                }
            });
        }
        return renamed;
    }

    /** Whether null takes the default away, as for an entry of a map; for all others, null is the default. */
    private static boolean mayBeEmpty(ChartValue value) {
        return value.lens().type().canBeEmpty() && !value.key().equals("tag");
    }
}
