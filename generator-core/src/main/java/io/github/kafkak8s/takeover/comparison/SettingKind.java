package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.SettingKeys;
import java.util.regex.Pattern;

/** Who chooses the value of a broker setting in the new cluster. Each kind has the verdict for a value that differs. */
public enum SettingKind {
    /** The new brokers must run with the old value. */
    CARRIED(Outcome.LEFT, ""),
    DERIVED(Outcome.OURS, "derived from the description"),
    OF_CONNECTIONS(Outcome.LEFT, "if you still need this setting, add it with config(…); see docs/configuration.md"),
    /** Kafka reads these settings only when it creates a topic. */
    OF_NEW_TOPICS(Outcome.OURS, "new topics get three replicas if there are enough brokers"),
    OF_OLD_CLUSTER(Outcome.OURS, "a new cluster shares neither metadata nor older brokers with the old one"),
    OF_TIMESTAMPS(
            Outcome.LEFT,
            "brokers would replace or refuse the timestamps of copied records. Add this setting after the switch"),
    UNKNOWN(Outcome.LEFT, "Apache Kafka does not know this setting");

    private static final Pattern GENERATED = Pattern.compile(
            "(advertised\\.)?(listeners|host\\.name|port)|listener\\.security\\.protocol\\.map|inter\\.broker\\.listener\\.name"
                    + "|security\\.inter\\.broker\\.protocol|controller\\.(listener\\.names|quorum\\.(voters|bootstrap\\.servers|auto\\.join\\.enable))|process\\.roles"
                    + "|(node|broker)\\.id|broker\\.(rack|id\\.generation\\.enable)|(metadata\\.)?log\\.dirs?|logs\\.dir|zookeeper\\.connect"
                    + "|zookeeper\\.connection\\.timeout\\.ms");

    private static final Pattern CONNECTIONS = Pattern.compile("(listener\\.name|sasl|ssl)\\..*");
    private static final Pattern LOGINS = Pattern.compile(
            ".*(jaas\\.config|sasl\\.(enabled\\.mechanisms|mechanism\\..*)|ssl\\.((key|trust)store\\..*|key\\..*|client\\.auth))");
    private static final Pattern OLD_CLUSTER = Pattern.compile(
            "inter\\.broker\\.protocol\\.version|log\\.message\\.format\\.version|zookeeper\\..*|reserved\\.broker\\.max\\.id");
    private static final Pattern REPLICATION = Pattern.compile(
            "(default|offsets\\.topic|transaction\\.state\\.log|share\\.coordinator\\.state\\.topic)\\.(replication\\.factor|min\\.isr)");

    private final Outcome outcome;
    private final String reason;

    SettingKind(Outcome outcome, String reason) {
        this.outcome = outcome;
        this.reason = reason;
    }

    /** The kind of a key. A move, which copies the records instead of taking over the volumes, withholds some settings. */
    public static SettingKind of(String key, boolean isMove) {
        if (isMove && key.startsWith("log.message.timestamp.")) {
            return OF_TIMESTAMPS;
        } else if (isMove && OLD_CLUSTER.matcher(key).matches()) {
            return OF_OLD_CLUSTER;
        } else if (CONNECTIONS.matcher(key).matches()) {
            return LOGINS.matcher(key).matches() ? DERIVED : OF_CONNECTIONS;
        } else if (GENERATED.matcher(key).matches()) {
            return DERIVED;
        } else if (REPLICATION.matcher(key).matches()) {
            return OF_NEW_TOPICS;
        }
        // Plugins for ACLs and tiered storage have keys of their own, which must not get lost unnoticed.
        return SettingKeys.isKnown(key) || key.matches("(authorizer|remote\\.log)\\..*") ? CARRIED : UNKNOWN;
    }

    Outcome outcome() {
        return outcome;
    }

    public String reason() {
        return reason;
    }
}
