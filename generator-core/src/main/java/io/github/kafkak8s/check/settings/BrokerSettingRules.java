package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.PodSet;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks broker settings that are valid one by one, but together keep Kafka from starting. */
public final class BrokerSettingRules {
    private static final String PER_IP = "max.connections.per.ip";
    private static final String OVERRIDES = "max.connections.per.ip.overrides";
    /** The minimum buffer size, in bytes, for each thread of the log cleaner. */
    private static final BigDecimal LEAST_BUFFER = BigDecimal.valueOf(1_048_577);

    private static final String CORDONED = "cordoned.log.dirs";

    private BrokerSettingRules() {}

    public static void check(PodSet podSet, Problems problems) {
        BrokerKeys keys = BrokerKeys.of(podSet.cluster().version());
        SortedMap<String, String> settings = EffectiveConfig.settings(podSet);
        // Settings that pools inherit are reported once, for the brokers.
        Set<String> own = EffectiveConfig.ofGroup(podSet).settings().keySet();
        KeyComparison.check(
                problems, podSet.cluster(), own.stream().collect(Collectors.toMap(key -> key, key -> key)), settings);
        for (String key : own) {
            BrokerKeys.winners(key).stream()
                    .filter(winner -> settings.containsKey(winner))
                    .findFirst()
                    .ifPresent(winner -> problems.add(
                            ".config[" + key + "]",
                            "has no effect, because " + winner + " overrides it. Remove one of the two."));
        }
        problems.addIf(
                own.contains(PER_IP)
                        && settings.get(PER_IP).matches("[+-]?0+")
                        && settings.getOrDefault(OVERRIDES, "").isBlank(),
                ".config[" + PER_IP + "]",
                "0 allows connections only from the hosts in " + OVERRIDES
                        + ", which is empty. Use at least 1, or list hosts in that setting.");
        String retention = settings.getOrDefault("log.retention.ms", "");
        problems.addIf(
                own.contains("log.retention.ms") && retention.matches("[+]?0*[1-9][0-9]{0,2}"),
                ".config[log.retention.ms]",
                "deletes every record after less than a second. Use log.retention.hours=" + retention
                        + " if you mean hours.");
        cordoned(problems, podSet, settings.getOrDefault(CORDONED, ""));
        cleaner(keys, problems, podSet, settings);
    }

    private static void cleaner(BrokerKeys keys, Problems problems, PodSet podSet, Map<String, String> settings) {
        String buffer = BrokerKeys.CLEANER_BUFFER;
        String threads = "log.cleaner.threads";
        Set<String> own = EffectiveConfig.ofGroup(podSet).settings().keySet();
        BigDecimal least =
                keys.number(settings, threads).map(LEAST_BUFFER::multiply).orElse(BigDecimal.ZERO);
        problems.addIf(
                (own.contains(buffer) || own.contains(threads))
                        && keys.number(settings, buffer)
                                .filter(size -> size.compareTo(least) < 0)
                                .isPresent(),
                ".config[" + (own.contains(buffer) ? buffer : threads) + "]",
                "leaves less than 1Mi of " + buffer + " per cleaner thread (" + threads
                        + "), so Kafka would not start. Use a buffer of at least " + least
                        + " bytes, or fewer threads.");
    }

    private static void cordoned(Problems problems, PodSet podSet, String cordoned) {
        String folders = ServerProperties.logDirs(podSet);
        problems.addIf(
                !cordoned.isBlank()
                        && !cordoned.strip().equals("*")
                        && !words(folders).toList().containsAll(words(cordoned).toList()),
                ".config[" + CORDONED + "]",
                "\"" + cordoned + "\" contains a folder that is not in log.dirs. Use "
                        + (folders.contains(",") ? "one of " : "") + folders + ", or \"*\".");
    }

    private static Stream<String> words(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip);
    }
}
