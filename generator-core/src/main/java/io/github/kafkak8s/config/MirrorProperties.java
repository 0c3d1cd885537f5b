package io.github.kafkak8s.config;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.Jaas;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * {@code mm2.properties}. Secrets are references to config providers. MirrorMaker stores these references, and not the secrets, in its
 * config topic.
 */
public final class MirrorProperties {
    /** The variable in which {@code mirror.sh} stores the password, escaped for use between the quotes of a JAAS entry. */
    public static final String QUOTED_PASSWORD = "OLD_QUOTED";

    /** The mount path of the Secrets for the old cluster. Each Secret is in a folder with the name of its volume. */
    public static final String SECRETS = "/etc/kafka-mirror";
    /** The volume with the CA of the old cluster. */
    public static final String AUTHORITY = "old-ca";
    /** The volume with the client certificate for the old cluster. */
    public static final String CLIENT = "old-client";

    private static final String PROVIDERS = "config.providers";

    /** The fixed settings, on which the switch of clients and the comparison depend. */
    private static final String FIXED = """
            old->new.enabled=true
            replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
            emit.heartbeats.enabled=false
            heartbeats.replication.enabled=false
            offset-syncs.topic.location=target
            sync.group.offsets.enabled=true
            topics.exclude=__.*,mm2.*[.]internal,.*[.]checkpoints[.]internal,heartbeats
            groups.exclude=__.*,console-consumer-.*
            old.consumer.isolation.level=read_committed
            old.consumer.allow.auto.create.topics=false
            """;

    /**
     * The settings that differ from MirrorMaker's defaults.
     *
     * <ul>
     *   <li>With {@code offset.lag.max=0}, MirrorMaker drops more offset syncs under load, and cannot translate the offsets of many lagging
     *       groups. The last record of a partition gets its sync with each flush, so groups without lag are exact anyway.
     *   <li>A topic gets its settings when MirrorMaker creates it. Syncing them later would undo those of described topics, and a
     *       MirrorMaker that a rollback brings back could shorten the retention of records that only the new cluster has.
     *   <li>Small segments let Kafka compact the offsets that each comparison reads.
     *   <li>Without compression, the new cluster would refuse a record that fits into its topic only when compressed.
     *   <li>With the default delay of rebalances, tasks would wait five minutes for the previous pod.
     * </ul>
     */
    private static final String DEFAULTS = """
            replication.factor=-1
            checkpoints.topic.replication.factor=-1
            heartbeats.topic.replication.factor=-1
            offset-syncs.topic.replication.factor=-1
            config.storage.replication.factor=-1
            offset.storage.replication.factor=-1
            status.storage.replication.factor=-1
            offset.storage.partitions=1
            offset.storage.segment.bytes=16777216
            status.storage.partitions=1
            offset.lag.max=100
            old->new.producer.linger.ms=0
            refresh.topics.interval.seconds=5
            refresh.groups.interval.seconds=5
            emit.checkpoints.interval.seconds=5
            sync.group.offsets.interval.seconds=5
            sync.topic.configs.enabled=false
            sync.topic.configs.interval.seconds=30
            sync.topic.acls.interval.seconds=30
            new.offset.flush.interval.ms=5000
            old.consumer.fetch.max.bytes=8388608
            new.producer.max.request.size=67108864
            new.producer.buffer.memory=67108864
            new.producer.compression.type=lz4
            plugin.discovery=service_load
            new.plugin.discovery=service_load
            new.scheduled.rebalance.max.delay.ms=0
            """;

    /**
     * The topic settings that are not copied: Kafka's own list, and settings with which the new cluster would reject a topic or its older
     * records.
     */
    private static final String NOT_COPIED = String.join(
            ",",
            ".*throttled.replicas",
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "message.timestamp.*",
            "message.format.version",
            "message.downconversion.enable",
            "remote.*",
            "local.retention.*",
            "confluent.*");

    private final Map<String, String> lines = new LinkedHashMap<>();

    private MirrorProperties() {}

    public static String of(Layout layout, MirrorMaker mirror) {
        MirrorProperties file = new MirrorProperties();
        file.lines.put("clusters", "old,new");
        file.source(mirror);
        file.target(layout);
        file.lines.put("topics", mirror.topics());
        file.lines.put("groups", mirror.groups());
        file.lines.putAll(parse(FIXED + DEFAULTS));
        file.lines.put("config.properties.exclude", NOT_COPIED);
        file.lines.put("sync.topic.acls.enabled", Boolean.toString(layout.hasAcls()));
        file.lines.putAll(mirror.config());
        return "# Rendered by kafka-k8s: MirrorMaker only reads the cluster \"old\".\n" + PropertiesText.of(file.lines);
    }

    private void source(MirrorMaker mirror) {
        lines.put("old.bootstrap.servers", mirror.bootstrapServers());
        lines.put(
                "old.security.protocol",
                (mirror.login().isPresent() ? "SASL_" : "") + (mirror.encrypted() ? "SSL" : "PLAINTEXT"));
        mirror.login().ifPresent(login -> {
            provider("oldenv", "EnvVarConfigProvider", "allowlist.pattern", QUOTED_PASSWORD);
            lines.put("old.sasl.mechanism", login.mechanism().toString());
            lines.put(
                    "old.sasl.jaas.config",
                    Jaas.entry(
                            Inherited.Login.valueOf(login.mechanism().name()),
                            " username=\"" + login.user() + "\" password=\"${oldenv:" + QUOTED_PASSWORD + "}\""));
        });
        mirror.authority().ifPresent(secret -> {
            lines.put("old.ssl.truststore.type", "PEM");
            lines.put("old.ssl.truststore.certificates", file(AUTHORITY, "ca.crt"));
        });
        mirror.clientCertificate().ifPresent(client -> {
            lines.put("old.ssl.keystore.type", "PEM");
            lines.put("old.ssl.keystore.certificate.chain", file(CLIENT, client.certificateKey()));
            lines.put("old.ssl.keystore.key", file(CLIENT, client.privateKeyKey()));
        });
    }

    private String file(String volume, String key) {
        provider("olddir", "DirectoryConfigProvider", "allowed.paths", SECRETS);
        return "${olddir:" + SECRETS + "/" + volume + ":" + key + "}";
    }

    private void provider(String name, String type, String parameter, String value) {
        if (lines.put(PROVIDERS + "." + name + ".class", "org.apache.kafka.common.config.provider." + type) == null) {
            providers(name);
            lines.put(PROVIDERS + "." + name + ".param." + parameter, value);
        }
    }

    private void providers(String names) {
        lines.merge(PROVIDERS, names, (before, more) -> before + "," + more);
    }

    private void target(Layout layout) {
        lines.put("new.bootstrap.servers", brokers(layout));
        if (layout.hasLogins()) {
            parse(AdminConfig.of(layout.brokers())).forEach((key, value) -> {
                if (key.equals(PROVIDERS)) {
                    providers(value);
                } else {
                    lines.put(key.startsWith(PROVIDERS) ? key : "new." + key, value);
                }
            });
        }
    }

    /**
     * The bootstrap address of the new cluster. It is the same for any number of brokers, so that scaling does not restart MirrorMaker.
     * With TLS it names two pods, because certificates name the pods but not their Service. One of the two pods has an address during a
     * rolling restart, and Kafka's clients skip a name that does not resolve.
     */
    private static String brokers(Layout layout) {
        PodSet brokers = layout.brokers();
        Endpoint endpoint = layout.replication().get(0);
        String address = brokers.domain() + ":" + endpoint.port().number();
        return endpoint.protocol() == SecurityProtocol.SSL || endpoint.protocol() == SecurityProtocol.SASL_SSL
                ? brokers.pod(0) + address + "," + brokers.pod(1) + address
                : address.substring(1);
    }

    /** Parses properties, and keeps their order. */
    private static Map<String, String> parse(String text) {
        Map<String, String> settings = new LinkedHashMap<>();
        text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .forEach(line -> settings.put(line[0], PropertiesText.unescape(line[1])));
        return settings;
    }
}
