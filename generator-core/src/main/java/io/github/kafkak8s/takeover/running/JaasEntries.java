package io.github.kafkak8s.takeover.running;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The users and passwords that the old pods know, as Kafka's JAAS entries. They may be in variables, files or Secrets, and scripts often
 * complete them. So an import reads none: the page has a command that copies each entry from a running pod into one Secret.
 */
public final class JaasEntries {
    private final String secret;
    private final Map<String, Entry> entries = new TreeMap<>();

    /**
     * One entry.
     *
     * @param key in the Secret
     * @param set whose pods have it
     */
    public record Entry(String key, KafkaSet set, String listener, String mechanism) {}

    public JaasEntries(String cluster) {
        secret = cluster + "-jaas";
    }

    public String secret() {
        return secret;
    }

    public void copy(String key, KafkaSet set, String listener, String mechanism) {
        entries.put(key, new Entry(key, set, listener, mechanism));
    }

    public List<Entry> all() {
        return List.copyOf(entries.values());
    }
}
