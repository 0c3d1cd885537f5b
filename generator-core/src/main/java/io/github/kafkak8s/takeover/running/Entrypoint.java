package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.StatedSetting.Effect;
import java.util.Set;
import java.util.regex.Pattern;

/** Which variables and files the start script of an image turns into Kafka's settings. */
record Entrypoint(Field container, Commands commands, Set<String> variables) {
    static Entrypoint of(KafkaSet set, Commands commands) {
        return new Entrypoint(set.container(), commands, Variables.fields(set).keySet());
    }

    /** The scripts of Apache, Confluent, Bitnami and wurstmeister, as a container's own command calls them. */
    private static final Pattern CALL =
            Pattern.compile("docker/(run|configure)|entrypoint[.]sh|kafka/setup[.]sh|start-kafka[.]sh");

    /** The folders from which the scripts of Apache and Bitnami take {@code server.properties}. */
    private static final Pattern FOLDER =
            Pattern.compile("(/mnt/shared/config|(/opt)?/bitnami/kafka/conf(ig)?)(/|/server[.]properties)?");

    /** Bitnami's script reads {@code KAFKA_CFG_*}, and these older names, which win. */
    static final Pattern BITNAMI_ALIAS =
            Pattern.compile("KAFKA_((ADVERTISED_)?LISTENERS|(BROKER|NODE)_ID|CONTROLLER_QUORUM_VOTERS"
                    + "|PROCESS_ROLES|(DEFAULT|OFFSETS_TOPIC|TRANSACTION_STATE_LOG)_REPLICATION_FACTOR|TRANSACTION_STATE_LOG_MIN_ISR"
                    + "|(DELETE_TOPIC|AUTO_CREATE_TOPICS)_ENABLE|INTER_BROKER_LISTENER_NAME|LISTENER_SECURITY_PROTOCOL_MAP"
                    + "|LOG_(DIRS|FLUSH_INTERVAL_(MESSAGES|MS)|MESSAGE_FORMAT_VERSION|RETENTION_(BYTES|HOURS)|SEGMENT_BYTES)"
                    + "|MESSAGE_MAX_BYTES|NUM_((IO|NETWORK)_THREADS|PARTITIONS|RECOVERY_THREADS_PER_DATA_DIR)"
                    + "|SOCKET_((RECEIVE|SEND)_BUFFER|REQUEST_MAX)_BYTES|SSL_ENDPOINT_IDENTIFICATION_ALGORITHM"
                    + "|ZOOKEEPER_CONNECT(ION_TIMEOUT_MS)?)");

    /** For a variable that is named after a setting. */
    Effect ofVariable(String name) {
        boolean isOfBitnami = name.startsWith("KAFKA_CFG_");
        if (!runs()) {
            return Effect.UNSURE;
        }
        if (name.matches("KAFKA_(CFG_)?LOG_DIR") && Distribution.of(container).setsLogDirs()) {
            return Effect.IGNORED;
        }
        return switch (Distribution.named(container)) {
            case APACHE, CONFLUENT, WURSTMEISTER ->
                name.startsWith("KAFKA_") && !isOfBitnami ? Effect.READ : Effect.IGNORED;
            case BITNAMI -> isOfBitnami || BITNAMI_ALIAS.matcher(name).matches() ? Effect.READ : Effect.IGNORED;
            case SOLSSON, STRIMZI, OTHER -> Effect.UNSURE;
        };
    }

    /** For a file with settings in a ConfigMap of the pod. */
    Effect ofFile(String name) {
        if (commands.name(name) || takesFile()) {
            return Effect.READ;
        }
        // These two scripts write a file of their own, if the variables are enough for that.
        Distribution named = Distribution.named(container);
        boolean areEnough = variables.contains("KAFKA_PROCESS_ROLES") || variables.contains("KAFKA_ZOOKEEPER_CONNECT");
        return areEnough
                        && commands.texts().isEmpty()
                        && (named == Distribution.APACHE || named == Distribution.CONFLUENT)
                ? Effect.IGNORED
                : Effect.UNSURE;
    }

    /** The script of Bitnami's charts always ends with the entrypoint. */
    private boolean runs() {
        return commands.texts().isEmpty()
                || commands.texts().stream()
                        .anyMatch(text -> CALL.matcher(text.text()).find())
                || (Distribution.named(container) == Distribution.BITNAMI && commands.name("/scripts/setup.sh"));
    }

    /** Whether a volume is mounted where the script looks for a file. */
    private boolean takesFile() {
        return Distribution.named(container) != Distribution.CONFLUENT
                && container.items("volumeMounts").stream()
                        .anyMatch(
                                mount -> FOLDER.matcher(mount.text("mountPath")).matches());
    }
}
