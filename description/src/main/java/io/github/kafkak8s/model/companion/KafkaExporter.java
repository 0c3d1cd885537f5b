package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Kafka exporter provides the offsets and lag of consumer groups as Prometheus metrics, such as {@code kafka_consumergroup_lag}. It serves
 * them on port 9308, named {@code metrics}. In a cluster with TLS, the exporter logs in as a user that can describe all topics and groups,
 * but cannot read records.
 *
 * @param settings image, resources and peers
 * @param groups regular expression for consumer groups
 * @param topics regular expression for topics
 * @see <a href="https://github.com/danielqsj/kafka_exporter">Kafka exporter</a>
 */
public record KafkaExporter(CompanionSettings settings, String groups, String topics)
        implements Companion<KafkaExporter> {
    /** The name of this companion. Its pods are named {@code CLUSTER-kafka-exporter-…}. */
    public static final String NAME = "kafka-exporter";

    private static final int PORT = 9308;
    private static final Pattern BACKTRACKING = Pattern.compile("\\(\\?(<?[=!]|>)|\\\\[1-9k]|[*+?}][+]");

    /** Runs Kafka exporter from its official image. It reports all consumer groups, and all topics except Kafka's internal topics. */
    public static KafkaExporter standard() {
        return new KafkaExporter(
                CompanionSettings.of(
                        Image.of("docker.io/danielqsj/kafka-exporter:v1.9.0"),
                        Resources.of(Cpu.millis(50), Size.mebibytes(128))),
                ".*",
                ".*");
    }

    @Override
    public KafkaExporter settings(CompanionSettings settings) {
        return Copy.with(this, KafkaExporter::settings, settings);
    }

    /**
     * Reports only the consumer groups whose names match a regular expression in Go syntax, such as {@code ^(billing|shop)}. Use this
     * option to leave out ad hoc groups, for example.
     */
    public KafkaExporter groups(String pattern) {
        return Copy.with(this, KafkaExporter::groups, pattern);
    }

    /**
     * Reports only the topics whose names match a regular expression in Go syntax. Each partition adds six time series, plus one for each
     * consumer group.
     */
    public KafkaExporter topics(String pattern) {
        return Copy.with(this, KafkaExporter::topics, pattern);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        List<String> options = new ArrayList<>();
        for (String server : cluster.bootstrapServers().split(",", -1)) {
            options.add("--kafka.server=" + server);
        }
        options.add("--kafka.version=" + cluster.version());
        options.add("--group.filter=" + groups);
        options.add("--topic.filter=" + topics);
        // Fifty partitions each, and nobody's records.
        options.add("--topic.exclude=^__");
        options.add("--web.listen-address=:" + PORT);
        if (cluster.protocol() == SecurityProtocol.SSL || cluster.protocol() == SecurityProtocol.SASL_SSL) {
            options.add("--tls.enabled");
            options.add("--tls.ca-file=" + ClusterAccess.CREDENTIALS + "/ca.crt");
        }
        if (cluster.protocol() == SecurityProtocol.SSL) {
            options.add("--tls.cert-file=" + ClusterAccess.CREDENTIALS + "/tls.crt");
            options.add("--tls.key-file=" + ClusterAccess.CREDENTIALS + "/tls.key");
        }
        ExtraContainer exporter = container.port("metrics", PORT);
        if (cluster.user().isPresent()) {
            options.add("--sasl.enabled");
            options.add("--sasl.mechanism=scram-sha512");
            options.add("--sasl.username=" + cluster.user().get());
            exporter = exporter.env(
                    "SASL_USER_PASSWORD",
                    EnvironmentSource.secretKey(cluster.secret().orElseThrow(), "password"));
        }
        return exporter.command(cluster.awaitKafka("kafka_exporter")).args(options.toArray(String[]::new));
    }

    @Override
    public List<String> problems(ClusterAccess cluster) {
        return Stream.of(groups, topics)
                .flatMap(pattern -> complaint(pattern).map(rule -> "\"" + pattern + "\" " + rule).stream())
                .toList();
    }

    private static Optional<String> complaint(String pattern) {
        if (BACKTRACKING.matcher(pattern).find()) {
            return Optional.of(
                    "is not a valid Go regular expression. Go does not support (?=…), (?!…) or \\1. Use e.g. \"^(billing|shop)\".");
        }
        try {
            Pattern.compile(pattern);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(
                    "is not a valid regular expression. Use e.g. \"^(billing|shop)\", or \".*\" to match all names.");
        }
    }

    @Override
    public Optional<String> readyPath() {
        return Optional.of("/healthz");
    }

    @Override
    public Application access(Application application) {
        return application.describes("*");
    }
}
