package io.github.kafkak8s.check.companions;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.records.Spelling;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The keys that {@code MirrorMaker.config} may set. Many other keys make MirrorMaker skip or change records in a way that the comparison
 * cannot see, and MirrorMaker ignores a misspelt key.
 */
final class MirrorSettings {
    private enum Values {
        POSITIVE("[1-9][0-9]{0,8}", "a whole number from 1, without a unit"),
        NUMBER("0|[1-9][0-9]{0,8}", "a whole number from 0, without a unit"),
        SWITCH("true|false", "true or false"),
        COMPRESSION("none|gzip|snappy|lz4|zstd", "none, gzip, snappy, lz4 or zstd"),
        HOST_CHECK("|https", "https, or an empty text to skip the check"),
        NAME("[A-Za-z0-9._-]+", "letters, digits, \".\", \"_\" and \"-\"");

        private final String pattern;
        private final String words;

        Values(String pattern, String words) {
            this.pattern = pattern;
            this.words = words;
        }
    }

    private static final SortedMap<String, Values> KEYS = keys();

    private MirrorSettings() {}

    private static SortedMap<String, Values> keys() {
        SortedMap<String, Values> keys = new TreeMap<>();
        Stream.of(
                        "refresh.topics",
                        "refresh.groups",
                        "emit.checkpoints",
                        "sync.group.offsets",
                        "sync.topic.configs",
                        "sync.topic.acls")
                .forEach(work -> keys.put(work + ".interval.seconds", Values.POSITIVE));
        Stream.of(
                        "tasks.max",
                        "replication.factor",
                        "new.offset.flush.interval.ms",
                        "new.producer.batch.size",
                        "new.producer.buffer.memory",
                        "new.producer.max.request.size",
                        "new.producer.send.buffer.bytes",
                        "old.consumer.fetch.max.bytes",
                        "old.consumer.max.partition.fetch.bytes",
                        "old.consumer.max.poll.records",
                        "old.consumer.receive.buffer.bytes")
                .forEach(key -> keys.put(key, Values.POSITIVE));
        keys.put("offset.lag.max", Values.NUMBER);
        keys.put("old->new.producer.linger.ms", Values.NUMBER);
        keys.put("sync.topic.configs.enabled", Values.SWITCH);
        keys.put("sync.topic.acls.enabled", Values.SWITCH);
        keys.put("new.producer.compression.type", Values.COMPRESSION);
        keys.put("old.ssl.endpoint.identification.algorithm", Values.HOST_CHECK);
        keys.put("old.consumer.client.rack", Values.NAME);
        return keys;
    }

    static void check(Layout layout, String key, String value, Problems problems) {
        Values values = KEYS.get(key);
        if (values == null) {
            problems.add("cannot be set, because the copy and the comparison depend on the other keys. Use one of "
                    + String.join(", ", KEYS.keySet()) + ".");
        } else if (!value.matches(values.pattern)) {
            problems.add(Spelling.literal(value) + " is not a valid value. Use " + values.words + ".");
        } else if (key.equals("replication.factor")) {
            problems.addIf(
                    Integer.parseInt(value) > layout.stayingCount(),
                    value + " exceeds the number of brokers, " + layout.stayingCount()
                            + ". Remove the key, to use the brokers' default.");
        }
    }
}
