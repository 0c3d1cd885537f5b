package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.admin.ClusterMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The brokers' default retention for topics. Removing a setting from the description must not delete records that the setting kept. */
final class KeptRecords {
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";
    private static final String POLICY = "cleanup.policy";

    /** The topic settings that decide which records are kept. */
    static final Set<String> KEYS = Set.of(TIME, SIZE, POLICY);

    private final Map<String, String> defaults = new HashMap<>();

    /** Reads the defaults from one broker, since all brokers have the same defaults. */
    KeptRecords(ClusterMetadata metadata) {
        String id = metadata.brokers().iterator().next().idString();
        Collection<ConfigResource> broker = List.of(new ConfigResource(ConfigResource.Type.BROKER, id));
        Config config = Answers.get(metadata.admin().describeConfigs(broker).all())
                .values()
                .iterator()
                .next();
        defaults.put(SIZE, value(config, "log.retention.bytes", "-1"));
        defaults.put(POLICY, value(config, "log.cleanup.policy", "delete"));
        String minutes = value(config, "log.retention.minutes", "");
        String time = minutes.isEmpty()
                ? Long.toString(Long.parseLong(value(config, "log.retention.hours", "168")) * 3_600_000)
                : Long.toString(Long.parseLong(minutes) * 60_000);
        defaults.put(TIME, value(config, "log.retention.ms", time));
    }

    private static String value(Config config, String key, String standard) {
        ConfigEntry entry = config.get(key);
        return entry == null || entry.value() == null ? standard : entry.value();
    }

    /** The brokers' default for a key if that default keeps fewer records than the value, otherwise null. */
    String lessThan(String key, String value) {
        String standard = defaults.get(key);
        return standard != null && keepsLess(key, standard, value) ? standard : null;
    }

    /** Whether a value of one of the {@link #KEYS} deletes records that the current value keeps. */
    static boolean keepsLess(String key, String next, String current) {
        return key.equals(POLICY)
                ? (next.contains("delete") && !current.contains("delete"))
                        || (next.contains("compact") && !current.contains("compact"))
                : limit(next) < limit(current);
    }

    /** Parses a limit. A negative number means unlimited. */
    private static long limit(String number) {
        try {
            long limit = Long.parseLong(number.strip());
            return limit < 0 ? Long.MAX_VALUE : limit;
        } catch (NumberFormatException e) {
            // A wrong value must not end the protection of a kept setting.
            return 0;
        }
    }
}
