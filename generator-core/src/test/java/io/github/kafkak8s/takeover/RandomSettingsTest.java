package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports installations with random settings, and checks the page against the manifests. For more seeds, add {@code -Dimport.random=2000}. */
class RandomSettingsTest {
    /** Each key with its default in Kafka's documentation, then other values. A dash stands for no default. */
    private static final List<List<String>> SETTINGS =
            """
            min.insync.replicas 1 2 3
            auto.create.topics.enable true false False
            delete.topic.enable true false
            unclean.leader.election.enable false true
            log.cleanup.policy delete compact
            log.retention.hours 168 24 -1
            log.retention.minutes - 10080 90
            log.retention.ms - 604800000 -1 7200000
            log.retention.bytes -1 1073741824 500
            message.max.bytes 1048588 1000012 5242880
            offsets.retention.minutes 10080 1440
            transaction.max.timeout.ms 900000 3600000
            compression.type producer zstd
            num.partitions 1 6
            num.io.threads 8 16
            default.replication.factor 1 2 3 4
            offsets.topic.replication.factor 3 1 2
            transaction.state.log.replication.factor 3 1
            transaction.state.log.min.isr 2 1
            """.lines().map(line -> List.of(line.split(" ", -1))).toList();

    private static final List<String> TIMES =
            List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

    private enum Way {
        TAKEOVER,
        MOVE,
        STRIMZI
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("import.random", 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noValueIsCalledKeptThatDiffers(int seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Way way = Way.values()[seed % Way.values().length];
        Map<String, String> stated = new TreeMap<>();
        for (List<String> row : SETTINGS) {
            String value = row.get(1 + random.nextInt(row.size() - 1));
            if (random.nextInt(3) > 0 && !value.equals("-")) {
                stated.put(row.get(0), value);
            }
        }
        String user = List.of("0", "1000", "1001").get(random.nextInt(3));
        Attempt attempt = way == Way.STRIMZI ? strimzi(stated) : statefulSet(stated, user, random);
        attempt = way == Way.MOVE ? attempt.mirror() : attempt;
        String[] consents = attempt.consents();

        Import.Result result = attempt.accept(consents).run();

        ImportedManifests written = ImportedManifests.of(result);
        Properties rendered = written.settings(
                way == Way.TAKEOVER ? "events" : result.cluster().name() + "-broker");
        for (List<String> row : SETTINGS) {
            String key = row.get(0);
            boolean isOverridden =
                    TIMES.subList(0, Math.max(0, TIMES.indexOf(key))).stream().anyMatch(stated::containsKey);
            boolean isSame =
                    stated.getOrDefault(key, row.get(1)).equalsIgnoreCase(rendered.getProperty(key, row.get(1)));
            assertThat(result.page().contains("[" + (way == Way.STRIMZI ? key : variable(key)) + "]` | kept"))
                    .as("%s is called kept, of %s", key, stated)
                    .isEqualTo(stated.containsKey(key) && isSame && !isOverridden);
            if (!isSame && !isOverridden) {
                assertThat(result.page()).as("the table of changes").contains(" | `" + key + "` | ");
                // Only topics that do not exist yet can change without consent.
                if (!key.matches(".*(replication[.]factor|min[.]isr)")) {
                    assertThat(consents).as("the consents for %s", stated).contains("setting:" + key);
                }
            }
        }
        if (way == Way.TAKEOVER) {
            assertThat(result.page().contains("runAsUser` | kept"))
                    .as("user %s is called kept", user)
                    .isEqualTo(written.securityContext("events", "runAsUser").equals(user));
        }
    }

    private static Attempt strimzi(Map<String, String> stated) {
        return Attempt.of("cases/strimzi-other-port")
                .replace("config: {}", "config: " + stated.toString().replace("=", ": "));
    }

    private static Attempt statefulSet(Map<String, String> stated, String user, Random random) {
        String variables = stated.entrySet().stream()
                .map(setting ->
                        "        - {name: %s, value: '%s'}\n".formatted(variable(setting.getKey()), setting.getValue()))
                .collect(Collectors.joining());
        Attempt base = random.nextBoolean()
                ? Attempt.of("compared/stated-default").replace("3.6.0", random.nextBoolean() ? "3.6.0" : "4.0.0")
                : Attempt.of("public/only-internal-topics-replicated")
                        .replace("replicas: 3", "replicas: " + (1 + random.nextInt(5)));
        return base.text(base.objects().replaceAll(".*(REPLICA|MIN_ISR).*\n", ""))
                .replace(
                        "        env:\n",
                        "        securityContext: {runAsUser: " + user + "}\n        env:\n" + variables)
                .ids("events", 0, 1, 2, 3, 4);
    }

    private static String variable(String key) {
        return "KAFKA_CFG_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
