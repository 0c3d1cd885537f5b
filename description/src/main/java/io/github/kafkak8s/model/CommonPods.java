package io.github.kafkak8s.model;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The options that apply to all pods of a cluster. */
public interface CommonPods {
    /** Returns the options that apply to all pods. */
    Settings pods();

    /** Replaces all cluster-wide pod options at once, such as {@link #imagePullSecrets} and {@link #logLevel}. */
    KafkaCluster pods(Settings pods);

    /**
     * Sets the Secrets that contain the credentials for private registries, and replaces any earlier list. Writes
     * {@code imagePullSecrets} in every pod, in the given order. Default: none.
     *
     * <p>Caution: create these Secrets in the cluster's namespace, with the type
     * {@code kubernetes.io/dockerconfigjson}. Without them, pods stay in {@code ImagePullBackOff}.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#using-a-private-registry">Kubernetes: Using
     *     a private registry</a>
     */
    default KafkaCluster imagePullSecrets(String... names) {
        return pods(Copy.with(pods(), Settings::imagePullSecrets, Arrays.asList(names)));
    }

    /**
     * Pulls all images from a mirror. For example, {@code registryMirror("registry.example.com/mirror")} turns
     * {@code docker.io/apache/kafka:4.3.1} into {@code registry.example.com/mirror/apache/kafka:4.3.1}. The generated
     * file {@code images.txt} lists each image and its name in the mirror.
     *
     * <p>An image name without a registry refers to {@code docker.io}. An image that is already in the mirror keeps its
     * name.
     *
     * @param mirror a registry, optionally followed by a path, without a scheme such as {@code https://}
     */
    default KafkaCluster registryMirror(String mirror) {
        return pods(Copy.withPresent(pods(), Settings::registryMirror, mirror));
    }

    /**
     * Sets the level of the root logger for brokers and controllers. ZooKeeper keeps the logging configuration of its
     * image. Default: {@link LogLevel#INFO}.
     *
     * <p>Writes {@code Root.level} in {@code log4j2.yaml}, or {@code log4j.rootLogger} in {@code log4j.properties} for
     * Kafka 3.9.
     *
     * <p>Caution: a change restarts the pods, and {@link LogLevel#DEBUG} logs every request. To change one logger on a
     * running broker until its next restart, use {@code kafka-configs.sh --alter --entity-type broker-loggers}.
     */
    default KafkaCluster logLevel(LogLevel logLevel) {
        return pods(Copy.with(pods(), Settings::logLevel, logLevel));
    }

    /**
     * Sets the level of one logger and its child loggers, for brokers and controllers. Writes {@code Loggers.Logger} in
     * {@code log4j2.yaml}, or {@code log4j.logger.NAME} in {@code log4j.properties} for Kafka 3.9.
     *
     * @param name the logger's name, such as {@code kafka.request.logger} or {@code org.apache.kafka.clients}
     */
    default KafkaCluster logger(String name, LogLevel level) {
        return pods(Copy.with(pods(), Settings::loggers, Copy.plus("logger", pods().loggers(), name, level)));
    }

    /**
     * Sets the log format of brokers and controllers. Default: {@link LogFormat#TEXT}. For log collectors, use
     * {@link LogFormat#JSON}, which requires Kafka 4.0 or newer and writes {@code Console.JsonLayout} in
     * {@code log4j2.yaml}.
     *
     * <p>Caution: a change restarts the pods. Start scripts, the JVM itself, ZooKeeper, companions and Jobs still print
     * text, so your collector must accept both formats.
     */
    default KafkaCluster logFormat(LogFormat logFormat) {
        return pods(Copy.with(pods(), Settings::logFormat, logFormat));
    }

    /**
     * Sets whether brokers, controllers and ZooKeeper servers each get a PodDisruptionBudget with
     * {@code maxUnavailable: 1}. All broker pools share one budget. Default: {@code true}.
     *
     * <p>Caution: without a budget, node drains may evict all brokers, or the majority of a quorum, at once. If you
     * write your own budgets, turn off the generated ones, because Kubernetes cannot evict a pod that two budgets
     * select.
     */
    default KafkaCluster disruptionBudgets(boolean generate) {
        return pods(Copy.with(pods(), Settings::disruptionBudgets, generate));
    }

    /** The values of the cluster-wide pod options, such as {@link CommonPods#imagePullSecrets}. */
    record Settings(
            List<String> imagePullSecrets,
            Optional<String> registryMirror,
            LogLevel logLevel,
            SortedMap<String, LogLevel> loggers,
            LogFormat logFormat,
            boolean disruptionBudgets) {
        public Settings {
            imagePullSecrets = List.copyOf(imagePullSecrets);
            loggers = Copy.of(loggers);
        }

        static Settings standard() {
            return new Settings(
                    List.of(), Optional.empty(), LogLevel.INFO, Collections.emptySortedMap(), LogFormat.TEXT, true);
        }
    }
}
