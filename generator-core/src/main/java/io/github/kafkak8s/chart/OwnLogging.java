package io.github.kafkak8s.chart;

import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.model.CommonPods;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import java.util.Optional;

/** The value {@code logConfiguration} replaces a whole file. Discovery explains single lines, so it sees only the generated file. */
final class OwnLogging {
    private OwnLogging() {}

    /** The description with the generated file. */
    static KafkaCluster removed(KafkaCluster cluster) {
        return cluster.pods(Copy.with(cluster.pods(), CommonPods.Settings::logConfiguration, Optional.empty()));
    }

    /** Whether a named template is the logging configuration. */
    static boolean isTemplate(KafkaCluster cluster, String prefix, String name) {
        return name.equals(prefix + ".files." + LoggingConfig.file(cluster));
    }

    /** The body of that template, which yields the value, or else the template with the generated file. */
    static String valueOr(String generated, String prefix) {
        return "include \"%s.logConfiguration\" . | default (include \"%s\" .)".formatted(prefix, generated);
    }
}
