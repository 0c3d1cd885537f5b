package io.github.kafkak8s.layout;

/** Keys that a rendering writes, and that a later one looks for in what runs. */
public final class RenderedKeys {
    /** A setting: what brokers with ZooKeeper write, an older Kafka reads. */
    public static final String PROTOCOL_VERSION = "inter.broker.protocol.version";

    /** A setting: controllers join the quorum by themselves. */
    public static final String AUTO_JOIN = "controller.quorum.auto.join.enable";

    /** A setting: metadata is on its way from ZooKeeper to KRaft. */
    public static final String MIGRATION = "zookeeper.metadata.migration.enable";

    /** A setting: Kafka loads a renewed certificate that lacks a name of the old certificate. */
    public static final String FEWER_NAMES = "ssl.allow.san.changes";

    /** A setting: Kafka loads a renewed certificate that has another subject. */
    public static final String OTHER_SUBJECT = "ssl.allow.dn.changes";

    /** A setting: brokers move segments to remote storage. */
    public static final String TIERED_STORAGE = "remote.log.storage.system.enable";

    /** Matches the settings that say where those segments are, with the usual prefixes for settings of plugins. */
    public static final String REMOTE_PLACES =
            "remote[.]log[.]storage[.]system[.]enable|remote[.]log[.].*[.]class[.]name"
                    + "|rsm[.]config[.].*|rlmm[.]config[.].*num[.]partitions";

    /** A file of the ConfigMap with the program for topics: which brokers a Job empties. */
    public static final String REBALANCING = "rebalancing.properties";

    /** An entry of the same ConfigMap: the name of that Job. */
    public static final String MOVER = "replicas-job";

    /** A file of the same ConfigMap: the version that the Job finalizes. */
    public static final String FEATURES = "features.properties";

    private RenderedKeys() {}
}
