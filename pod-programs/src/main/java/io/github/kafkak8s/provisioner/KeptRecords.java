package io.github.kafkak8s.provisioner;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** What brokers keep of topics without settings. A missing line must not delete what a setting has kept so far. */
final class KeptRecords {
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";
    private static final String POLICY = "cleanup.policy";

    /** The settings of topics that keep records. */
    static final Set<String> KEYS = Set.of(TIME, SIZE, POLICY);

    private final Map<String, String> defaults = new HashMap<>();

    /** Asks one broker: all have the same. */
    KeptRecords(Admin admin) {
        String id =
                Answers.get(admin.describeCluster().nodes()).iterator().next().idString();
        Collection<ConfigResource> broker = List.of(new ConfigResource(ConfigResource.Type.BROKER, id));
        Config config = Answers.get(admin.describeConfigs(broker).all())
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

    /** The default that keeps less than a setting; null if none does. */
    String lessThan(String key, String value) {
        String standard = defaults.get(key);
        if (standard == null) {
            return null;
        }
        boolean less = key.equals(POLICY)
                ? (standard.contains("delete") && !value.contains("delete"))
                        || (standard.contains("compact") && !value.contains("compact"))
                : limit(standard) < limit(value);
        return less ? standard : null;
    }

    /** Negative numbers are none. */
    private static long limit(String number) {
        long limit = Long.parseLong(number);
        return limit < 0 ? Long.MAX_VALUE : limit;
    }
}
