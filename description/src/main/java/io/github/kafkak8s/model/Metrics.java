package io.github.kafkak8s.model;

import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;

/**
 * Brokers and controllers can export metrics for Prometheus with the JMX exporter, which runs as a {@link #javaAgent()}
 * or a {@link #jmxSidecar}. Pass your choice to {@link KafkaCluster#metrics}. The exporter reports only a short list of
 * metrics, because scraping a series for each partition takes minutes in large clusters.
 *
 * @see <a href="https://prometheus.github.io/jmx_exporter/">JMX exporter</a>
 */
public sealed interface Metrics {

    /** Turns metrics off. The pods have no metrics endpoint and no open JMX port. */
    static None none() {
        return new None();
    }

    /**
     * Runs the JMX exporter as an agent in Kafka's JVM. The agent needs less memory than a sidecar and no JMX port, but
     * each scrape uses some of Kafka's memory and CPU.
     *
     * <p>An init container copies the agent from Strimzi's public Kafka image, {@code quay.io/strimzi/kafka}. If your
     * nodes cannot reach that registry, use {@link KafkaCluster#registryMirror}, which also applies to this image.
     *
     * @see <a href="https://strimzi.io/">Strimzi</a>
     */
    static JavaAgent javaAgent() {
        return javaAgent(Image.of("quay.io/strimzi/kafka:1.2.0-kafka-4.3.1"));
    }

    /**
     * Runs the JMX exporter as an agent in Kafka's JVM, and copies the agent from the given image. For example, use a
     * small image that you build yourself.
     *
     * <p>Caution: Kafka starts only after the agent is copied, so every node must be able to pull the image.
     *
     * @param image must contain {@code /bin/sh}, {@code cp}, and any version of the agent in a subfolder of
     *     {@code /opt}, such as {@code /opt/jmx_exporter/jmx_prometheus_javaagent-1.6.0.jar}. For a different path, use
     *     {@link JavaAgent#jar}
     */
    static JavaAgent javaAgent(Image image) {
        return new JavaAgent(image, "/opt/*/jmx_prometheus_javaagent*.jar", 9404);
    }

    /**
     * Runs the JMX exporter in a sidecar container, which reads Kafka's JMX over the pod's loopback interface. Prefer
     * {@link #javaAgent()} unless scrapes must not use Kafka's memory.
     *
     * <p>The sidecar takes both Java and the exporter from the default image of {@link #javaAgent()}.
     */
    static JmxSidecar jmxSidecar() {
        JavaAgent agent = javaAgent();
        return jmxSidecar(agent.image()).jar(agent.jar());
    }

    /**
     * Runs the standalone JMX exporter in a sidecar container, from an image that you provide. {@code docs/reference/own-images.md}
     * shows how to build the image.
     *
     * @param image must contain Java and {@code /opt/jmx_exporter/jmx_prometheus_standalone.jar}. For a different path,
     *     or to run the agent's jar instead, use {@link JmxSidecar#jar}
     */
    static JmxSidecar jmxSidecar(Image image) {
        return new JmxSidecar(
                image,
                "/opt/jmx_exporter/jmx_prometheus_standalone.jar",
                9404,
                Resources.of(Cpu.millis(50), Size.mebibytes(256)));
    }

    /** The choice to export no metrics. */
    record None() implements Metrics {}

    /** The JMX exporter, either as an agent or as a sidecar. */
    sealed interface Exporter extends Metrics {
        /** Returns the image that contains the exporter. */
        Image image();

        /** Returns the path of the exporter's jar in the image. */
        String jar();

        /** Returns the port of the {@code /metrics} endpoint. */
        int port();

        /** Replaces the image that contains the exporter. */
        Exporter image(Image image);
    }

    /** The JMX exporter in a sidecar container next to Kafka. The pod is ready only while both containers run. */
    record JmxSidecar(Image image, String jar, int port, Resources resources) implements Exporter {
        @Override
        public JmxSidecar image(Image image) {
            return Copy.with(this, JmxSidecar::image, image);
        }

        /**
         * Sets the path of {@code jmx_prometheus_standalone.jar} in the image. You can also name the agent's jar, whose file name contains
         * {@code javaagent}. The sidecar then loads the agent into its own JVM. In that case, the path may contain the wildcards {@code *}
         * and {@code ?}, as in {@link JavaAgent#jar}.
         */
        public JmxSidecar jar(String jar) {
            return Copy.with(this, JmxSidecar::jar, jar);
        }

        /** Sets the port of the {@code /metrics} endpoint. Default: 9404. */
        public JmxSidecar port(int port) {
            return Copy.with(this, JmxSidecar::port, port);
        }

        /** Sets the CPU and memory of the sidecar container. Default: 50m and 256 MiB. */
        public JmxSidecar resources(Resources resources) {
            return Copy.with(this, JmxSidecar::resources, resources);
        }
    }

    /** The JMX exporter as an agent in Kafka's JVM. */
    record JavaAgent(Image image, String jar, int port) implements Exporter {
        @Override
        public JavaAgent image(Image image) {
            return Copy.with(this, JavaAgent::image, image);
        }

        /**
         * Sets the path of {@code jmx_prometheus_javaagent.jar} in the image. Use the shell wildcards {@code *} and
         * {@code ?} for parts that may change with the image, such as the version. If several files match, the first is
         * used.
         */
        public JavaAgent jar(String jar) {
            return Copy.with(this, JavaAgent::jar, jar);
        }

        /** Sets the port of the {@code /metrics} endpoint. Default: 9404. */
        public JavaAgent port(int port) {
            return Copy.with(this, JavaAgent::port, port);
        }
    }
}
