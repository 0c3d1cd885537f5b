package io.github.kafkak8s.takeover.comparison;

import java.util.Optional;
import java.util.stream.Stream;

/** What another value of a setting can do to clients or records. Such a difference needs the user's consent. */
public enum Harm {
    RECORDS(
            "log\\.(retention|cleanup|local\\.retention|cleaner\\.(enable|delete|m..\\.compaction)).*|remote\\.log.*|offsets\\.retention\\.minutes",
            "Kafka can then delete records or offsets that it keeps today, or fill its disks."),
    WRITES(
            "min\\.insync\\.replicas",
            "A higher value refuses writes during a restart, and a lower value acknowledges writes with fewer replicas."),
    REQUESTS(
            "(message|socket\\.request)\\.max\\.bytes|(auto\\.create\\.topics|delete\\.topic)\\.enable|max\\.connection.*"
                    + "|transaction\\.max\\.timeout\\.ms|group\\..*(m..\\.session\\.timeout\\.ms|max\\.size|rebalance\\.protocols)|log\\.message\\..*",
            "Kafka can then refuse requests that it accepts today."),
    ELECTIONS(
            "unclean\\.leader\\.election\\.enable",
            "After a failure, partitions can then lose records or stay offline."),
    TOKENS("delegation\\.token\\.(secret|master)\\.key", "Clients can then no longer log in with delegation tokens."),
    STORED_PASSWORDS(
            "password\\.encoder\\.(old\\.)?secret",
            "Brokers then cannot decrypt the passwords in their dynamic settings."),
    ACCESS(
            "authorizer\\..*|super\\.users|allow\\.everyone.*|principal\\.builder\\.class|.*\\.policy\\.class\\.name|"
                    + Acls.USER_NAMES,
            "Clients can then lose or gain permissions.");

    private final String keys;
    private final String consequence;

    Harm(String keys, String consequence) {
        this.keys = keys;
        this.consequence = consequence;
    }

    /** Empty for a setting that only tunes Kafka. */
    public static Optional<Harm> of(String key) {
        return Stream.of(values()).filter(harm -> key.matches(harm.keys)).findFirst();
    }

    /** Whether the value on dedicated controllers matters as much as the brokers' value. */
    boolean concernsControllers() {
        return this == ELECTIONS || this == ACCESS || this == TOKENS;
    }

    boolean isOfSecret() {
        return this == TOKENS || this == STORED_PASSWORDS;
    }

    String consequence() {
        return consequence;
    }
}
