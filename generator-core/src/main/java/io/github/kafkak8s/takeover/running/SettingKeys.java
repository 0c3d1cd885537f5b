package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells Kafka's own settings from those of other brokers, and from variables that only look like settings. */
public final class SettingKeys {
    /** What said before Kafka 3 where clients and brokers connect. */
    private static final Set<String> UNTIL_2 = Set.of("advertised.host.name", "advertised.port", "host.name", "port");

    /** Entrypoints copy every variable that begins with KAFKA, also those of start scripts and of Kubernetes' service links. */
    private static final Pattern OF_SCRIPTS = Pattern.compile("[^.]*|.*[.]opts|(jmx|log4j|tools|cfg|kraft|enable)[.].*"
            + "|cluster[.]id|create[.]topics|(.*[.])?(service[.](host|port).*|port([.][0-9]+[.].*)?)");

    /** Confluent's settings that affect no client and no record. */
    private static final Pattern OF_CONFLUENT_TOOLS = Pattern.compile(
            "confluent[.]((support|metrics|license|balancer|telemetry|reporters).*|.*replication[.]factor)");

    private static final Pattern FOREIGN_CLASS =
            Pattern.compile("(?!org\\.apache\\.kafka\\.|kafka\\.)([a-z][a-z0-9_]*\\.)++[A-Z][A-Za-z0-9_$]*");

    private SettingKeys() {}

    /** Whether a value names a class that Apache's image lacks. Kafka does not start without such a class. */
    public static boolean namesForeignClass(String value) {
        return Stream.of(value.split(",", -1)).map(String::strip).anyMatch(FOREIGN_CLASS.asMatchPredicate());
    }

    /** Whether any version of Apache Kafka reads this key. */
    public static boolean isKnown(String key) {
        return UNTIL_2.contains(key)
                || BrokerKeys.isPrefixed(key)
                || KafkaVersion.NEWEST.stream()
                        .anyMatch(version -> BrokerKeys.of(version).find(key).isPresent());
    }

    /** Whether Apache Kafka does not know this key, but another broker may depend on it. */
    public static boolean isForeign(String key) {
        return !isKnown(key)
                && !BrokerKeys.isOfListener(key)
                && !OF_SCRIPTS.matcher(key).matches()
                && !OF_CONFLUENT_TOOLS.matcher(key).matches();
    }
}
