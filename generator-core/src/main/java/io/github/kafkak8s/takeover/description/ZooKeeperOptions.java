package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** ZooKeeper stays as it is, and brokers find it as before. */
public final class ZooKeeperOptions {
    /** What brokers need to get in, as settings and as variables of Bitnami's images. */
    private static final Pattern SECURITY = Pattern.compile(
            "zookeeper\\.(ssl\\..*|clientCnxnSocket|set\\.acl)|KAFKA_ZOOKEEPER_(PASSWORD|TLS_TRUSTSTORE_FILE|TLS_KEYSTORE_PASSWORD)");

    private ZooKeeperOptions() {}

    static JavaExpression<ZooKeeper.External> of(KafkaSet set, ImportProblems findings) {
        set.settings().get("zookeeper.connect").keep();
        secured(set)
                .ifPresent(field -> findings.add(
                        "zookeeper:security",
                        field,
                        "the old brokers connect to ZooKeeper with authentication or TLS, but the new brokers use"
                                + " neither. Before the takeover, either give unauthenticated plaintext clients full access"
                                + " to the znodes, or migrate to KRaft."));
        return external(set.setting("zookeeper.connect").orElseThrow());
    }

    /** An ensemble that exists. Kafka takes port 2181 where there is none, and the description wants it. */
    public static JavaExpression<ZooKeeper.External> external(String connect) {
        int chroot = connect.contains("/") ? connect.indexOf('/') : connect.length();
        return JavaExpression.of(
                ZooKeeper::external,
                Stream.of(connect.substring(0, chroot).split(",", -1))
                                .map(server -> server.strip() + (server.matches(".*:[0-9]+\\s*") ? "" : ":2181"))
                                .collect(Collectors.joining(","))
                        + connect.substring(chroot));
    }

    private static Optional<Field> secured(KafkaSet set) {
        return Stream.concat(
                        set.settings().entrySet().stream()
                                .filter(setting ->
                                        SECURITY.matcher(setting.getKey()).matches()
                                                && !set.setting(setting.getKey())
                                                        .orElse("false")
                                                        .equals("false"))
                                .map(setting -> setting.getValue()),
                        Stream.concat(Stream.of(set.container()), set.pod().items("initContainers").stream())
                                .flatMap(container -> container.items("env").stream())
                                .filter(variable ->
                                        SECURITY.matcher(variable.name()).matches()))
                .findFirst();
    }
}
