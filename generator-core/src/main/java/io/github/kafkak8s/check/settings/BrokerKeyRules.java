package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.BrokerConfig;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the keys and values of broker settings. Kafka itself ignores unknown keys silently. */
public final class BrokerKeyRules {
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._-]+");
    /** A reference to a config provider is not a secret: {@code ${file:/path:key}}. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Za-z0-9_-]+):[^{}]+}");

    private static final int MOST_SETTINGS = 900_000;

    private BrokerKeyRules() {}

    public static void check(PodSet podSet, Problems problems) {
        BrokerConfig config = EffectiveConfig.ofGroup(podSet);
        config.settings().forEach((key, value) -> setting(podSet, problems, key, value));
        config.pluginSettings().forEach((key, value) -> plugin(podSet, problems, key, value));
        int size = Stream.of(config.settings(), config.pluginSettings())
                .flatMap(settings -> settings.entrySet().stream())
                .mapToInt(setting -> setting.toString().length() + 1)
                .sum();
        problems.addIf(
                size > MOST_SETTINGS,
                ".config",
                "has " + size + " characters, but all files of a ConfigMap must fit into 1 MiB. Use at most "
                        + MOST_SETTINGS + ".");
    }

    private static void setting(PodSet podSet, Problems problems, String key, String value) {
        Problems here = problems.at(".config[" + key + "]");
        BrokerKeys keys = BrokerKeys.of(podSet.cluster().version());
        Optional<BrokerKey> known = keys.find(key);
        if (!KEY.matcher(key).matches()) {
            here.add(badKey());
        } else if (ServerProperties.OWNED.contains(key) && known.isPresent()) {
            here.addIf(
                    !value.equals(ServerProperties.owned(podSet).get(key)),
                    "is set by the generator, which derives it from the description or sets it for each pod. Remove it.");
        } else if ((known.isEmpty() && !BrokerKeys.isPrefixed(key))
                || (BrokerKeys.isOfListener(key)
                        && !BrokerKeys.isOfOneOf(podSet.layout().endpoints(), key))) {
            here.add(unknown(podSet, key, value));
        } else if (SettableKeys.isWithZooKeeper(key) && !podSet.layout().isWithZooKeeper()) {
            here.add("has no effect without ZooKeeper. Remove it.");
        } else if (SecurityKeys.isRefused(podSet.layout(), key)) {
            here.add(SecurityKeys.reason(podSet.layout(), key, value));
        } else if (isSecret(key, known, value)) {
            here.add(secret());
        } else if (!isReference(value)) {
            known.flatMap(row -> row.complaint(value))
                    .ifPresent(complaint -> here.add("\"" + value + "\" " + complaint + "."));
        }
        provider(podSet, here, value);
    }

    private static void plugin(PodSet podSet, Problems problems, String key, String value) {
        Problems here = problems.at(".config.plugin[" + key + "]");
        here.addIf(
                ServerProperties.OWNED.contains(key)
                        || SecurityKeys.isRefused(podSet.layout(), key)
                        || BrokerKeys.of(podSet.cluster().version()).find(key).isPresent(),
                "is a Kafka setting, not a plugin setting. Use set(key, value), which checks the value.");
        here.addIf(
                EffectiveConfig.settings(podSet).containsKey(key),
                "is also set with set(key, value). Remove one of the two.");
        here.addIf(isSecret(key, Optional.empty(), value), secret());
        provider(podSet, here, value);
        here.addIf(!KEY.matcher(key).matches(), badKey());
    }

    private static String unknown(PodSet podSet, String key, String value) {
        KafkaVersion version = podSet.cluster().version();
        BrokerKeys keys = BrokerKeys.of(version);
        if (BrokerKeys.isOfListener(key)) {
            return "must contain the name of a listener, followed by a setting of Kafka " + version
                    + ". The listeners are "
                    + podSet.layout().endpoints().stream()
                            .map(endpoint -> endpoint.name().toLowerCase(Locale.ROOT))
                            .collect(Collectors.joining(", "))
                    + ".";
        }
        String ofVariable = SettableKeys.ofVariable(key);
        if (key.startsWith("KAFKA_") && keys.find(ofVariable).isPresent()) {
            return "is the name of an environment variable, not of a broker setting. "
                    + (SettableKeys.isSettable(podSet.layout(), ofVariable)
                            ? "Use " + ofVariable + "."
                            : "Remove it, because you cannot set " + ofVariable + " in this cluster.");
        }
        Optional<String> ofBrokers =
                TopicKeys.brokerKey(key).filter(name -> keys.find(name).isPresent());
        if (ofBrokers.isPresent()) {
            return "is a topic setting, which brokers ignore. Use the broker setting " + ofBrokers.get() + "=" + value
                    + ".";
        }
        if (TopicKeys.isOfTopicsOnly(key)) {
            return "is a topic setting that has no matching broker setting. Set it on the topic instead.";
        }
        Optional<String> last = BrokerKeys.lastLineWith(key, version);
        if (last.isPresent() && key.startsWith("zookeeper.")) {
            return "is a ZooKeeper setting. Kafka 4.0 removed ZooKeeper, and the cluster uses Kafka " + version
                    + ". Remove the setting.";
        }
        if (last.isPresent()) {
            return "was removed after Kafka " + last.get() + ", and the cluster uses Kafka " + version
                    + ". Remove the setting.";
        }
        Optional<String> first = BrokerKeys.firstLineWith(key, version);
        if (first.isPresent()) {
            return "requires Kafka " + first.get() + " or newer, but the cluster uses Kafka " + version
                    + ". Remove the setting.";
        }
        Optional<String> converted = keys.inOwnUnit(key, value);
        if (converted.isPresent()) {
            return "is not a broker setting in Kafka " + version + ". Use " + converted.get() + ".";
        }
        return "is not a broker setting in Kafka " + version + "."
                + keys.nearest(key)
                        .map(valid -> " Did you mean " + valid + "?")
                        .orElse(" If a plugin reads it, use plugin(key, value).");
    }

    private static boolean isSecret(String key, Optional<BrokerKey> known, String value) {
        return !isReference(value)
                && (known.map(BrokerKey::isSecret).orElseGet(() -> SecretPatterns.isName(key))
                        || SecretPatterns.isIn(value));
    }

    private static boolean isReference(String value) {
        return REFERENCE.matcher(value).matches();
    }

    /** Checks that a referenced config provider is configured. Otherwise, Kafka uses the reference as a literal value. */
    private static void provider(PodSet podSet, Problems problems, String value) {
        Matcher reference = REFERENCE.matcher(value);
        if (reference.matches()) {
            SortedMap<String, String> settings = EffectiveConfig.settings(podSet);
            String provider = reference.group(1);
            String prefix = "refers to the config provider " + provider;
            if (Stream.of(settings.getOrDefault("config.providers", "").split(",", -1))
                    .map(String::strip)
                    .noneMatch(provider::equals)) {
                problems.add(prefix + ", which is not listed in config.providers. Add set(\"config.providers\", \""
                        + provider + "\"), and set the provider's class.");
            } else if (!settings.containsKey("config.providers." + provider + ".class")) {
                problems.add(prefix
                        + ", whose class is not set. Kafka would use the reference as a literal value. Set config.providers."
                        + provider + ".class.");
            }
        }
    }

    private static String secret() {
        return "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and refer to"
                + " it with a config provider, e.g. \"${file:/etc/secret/broker.properties:key}\".";
    }

    private static String badKey() {
        return "is not a valid key. Use only letters, digits, \".\", \"-\" and \"_\".";
    }
}
