package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.versions.VersionTable;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.records.Spelling;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The broker keys of one release line of Kafka, from the {@code ConfigDef} in its jars. */
public final class BrokerKeys {
    private static final List<String> LINES = KafkaVersion.LINES;
    private static final Map<String, BrokerKeys> LOADED = new ConcurrentHashMap<>();
    /** The ConfigDef constraints that Kafka may tighten with further checks at startup. */
    private static final Set<String> LAX = Set.of("", "[0,...]");
    /** The key for the heap memory that all threads of the log cleaner share. */
    public static final String CLEANER_BUFFER = "log.cleaner.dedupe.buffer.size";

    public static final String CLEANER_IO_BUFFER = "log.cleaner.io.buffer.size";

    /** Matches a whole number, as Kafka parses it. */
    static final String WHOLE = "[+-]?[0-9]+";

    static final String HEARTBEAT = "broker.heartbeat.interval.ms";

    static final String LISTENER = "listener.name.";
    /** Keys that brokers or their plugins read although no ConfigDef lists them. An entry that ends in a dot is a prefix. */
    static final List<String> PREFIXES = List.of(
            "allow.everyone.if.no.acl.found",
            "config.providers",
            "config.providers.",
            "metrics.context.",
            "rlmm.config.",
            "rsm.config.",
            "super.users");

    private final Map<String, BrokerKey> keys;

    private BrokerKeys(Map<String, BrokerKey> keys) {
        this.keys = keys;
    }

    /** The keys of a version's release line. */
    public static BrokerKeys of(KafkaVersion version) {
        return of(version.line());
    }

    /** The last release line before the given version that has the key. */
    public static Optional<String> lastLineWith(String key, KafkaVersion version) {
        return LINES.subList(0, LINES.indexOf(version.line())).stream()
                .filter(line -> of(line).find(key).isPresent())
                .reduce((earlier, later) -> later);
    }

    /** The first release line after the given version that has the key. */
    public static Optional<String> firstLineWith(String key, KafkaVersion version) {
        return LINES.subList(LINES.indexOf(version.line()) + 1, LINES.size()).stream()
                .filter(line -> of(line).find(key).isPresent())
                .findFirst();
    }

    /** The keys whose numeric default differs between two versions, each with the old and the new default. */
    public static SortedMap<String, List<String>> changedDefaults(KafkaVersion from, KafkaVersion to) {
        SortedMap<String, List<String>> changed = new TreeMap<>();
        for (BrokerKey key : of(from).all()) {
            String now = of(to).find(key.name()).map(BrokerKey::standard).orElse("");
            if (now.matches(WHOLE) && key.standard().matches(WHOLE) && !now.equals(key.standard())) {
                changed.put(key.name(), List.of(key.standard(), now));
            }
        }
        return changed;
    }

    Collection<BrokerKey> all() {
        return keys.values();
    }

    /** Whether brokers or their plugins read a key although no ConfigDef lists it. */
    public static boolean isPrefixed(String key) {
        return PREFIXES.stream().anyMatch(prefix -> prefix.endsWith(".") ? key.startsWith(prefix) : key.equals(prefix));
    }

    /** Whether a key is a per-listener setting. */
    public static boolean isOfListener(String key) {
        return key.startsWith(LISTENER);
    }

    /** Whether a key is a setting of one of these listeners. */
    public static boolean isOfOneOf(List<Endpoint> endpoints, String key) {
        return endpoints.stream().anyMatch(endpoint -> key.startsWith(endpoint.prefix()));
    }

    /** The row of a key. For {@code listener.name.NAME.KEY} and {@code …NAME.MECHANISM.KEY}, returns the row of {@code KEY}. */
    public Optional<BrokerKey> find(String key) {
        if (!isOfListener(key)) {
            return Optional.ofNullable(keys.get(key));
        }
        String[] parts = key.substring(LISTENER.length()).split("\\.", 3);
        if (parts.length < 3) {
            return Optional.empty();
        }
        return Optional.ofNullable(keys.get(parts[1] + "." + parts[2]))
                .or(() -> Optional.ofNullable(keys.get(parts[2])));
    }

    /**
     * The number that a key is set to, or its default. Empty for a reference, and for other non-numeric text, which another rule rejects.
     */
    public Optional<BigDecimal> number(Map<String, String> settings, String key) {
        String value = settings.getOrDefault(key, keys.get(key).standard());
        return value.matches(WHOLE) ? Optional.of(new BigDecimal(value)) : Optional.empty();
    }

    /**
     * The pairs of keys that this release line compares at startup. The heartbeat pair applies only to KRaft, where brokers send
     * heartbeats.
     */
    public List<KeyComparison> comparisons(KafkaCluster cluster) {
        return BrokerChecks.COMPARISONS.stream()
                .filter(pair -> keys.containsKey(pair.lesser()) && keys.containsKey(pair.greater()))
                .filter(pair -> !(cluster.coordination() instanceof ZooKeeper)
                        || !pair.lesser().equals(HEARTBEAT))
                .toList();
    }

    /** The keys that override this key when they are set. */
    public static List<String> winners(String key) {
        return BrokerChecks.WINNERS.getOrDefault(key, List.of());
    }

    /** The pairs of an overridden key and its overriding key, limited to the keys of this release line. */
    public List<List<String>> beaten() {
        return BrokerChecks.WINNERS.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> entry.getValue().stream().map(winner -> List.of(entry.getKey(), winner)))
                .filter(keys.keySet()::containsAll)
                .toList();
    }

    /** The equivalent setting in the unit that Kafka uses for it, e.g. {@code log.retention.ms=604800000}. */
    public Optional<String> inOwnUnit(String key, String value) {
        return Units.convert(key, value, keys::containsKey);
    }

    /** The valid key that most resembles a wrong key, if any does. */
    public Optional<String> nearest(String wrong) {
        return Units.inOtherUnit(wrong, keys::containsKey).or(() -> nearest(wrong, keys.keySet().stream()));
    }

    static Optional<String> nearest(String wrong, Stream<String> keys) {
        return Spelling.nearest(wrong, keys, Math.max(3, wrong.length() / 3));
    }

    private static BrokerKeys of(String line) {
        return LOADED.computeIfAbsent(line, BrokerKeys::load);
    }

    private static BrokerKeys load(String line) {
        Map<String, BrokerKey> keys = new TreeMap<>();
        for (String[] row : VersionTable.rows("broker-config.tsv", line)) {
            String name = row[0];
            String valid = LAX.contains(row[2]) ? BrokerChecks.VALID.getOrDefault(name, row[2]) : row[2];
            keys.put(name, new BrokerKey(name, row[1], BrokerChecks.WITHIN.getOrDefault(name, valid), row[3]));
        }
        return new BrokerKeys(keys);
    }
}
