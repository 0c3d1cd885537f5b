package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.goals.Output;
import io.github.kafkak8s.goals.Parameters;
import java.util.List;
import org.apache.maven.plugins.annotations.Parameter;

/** Base of the goals that write or compare the output folder. */
abstract class AbstractOutputMojo extends AbstractKafkaMojo {

    /** Whether {@code generate} writes, and {@code check} compares, the manifests in {@code <cluster>/manifests/}. */
    @Parameter(property = "kafka-k8s.manifests", defaultValue = "true")
    private String manifests = "true";

    /** Whether {@code generate} writes, and {@code check} compares, the Helm chart in {@code <cluster>/chart/}. */
    @Parameter(property = "kafka-k8s.chart", defaultValue = "true")
    private String chart = "true";

    /**
     * Refused changes that you want to make anyway, although they could harm a running cluster. Copy their names from the error
     * message of {@code generate}, e.g. {@code fewer-brokers:orders-broker:3}.
     */
    @Parameter(property = "kafka-k8s.acceptedChanges")
    private List<String> acceptedChanges = List.of();

    /** What belongs in the output folder. */
    final Output output(List<Definition> found) {
        return new Output(
                module,
                found,
                Parameters.flag("manifests", manifests),
                Parameters.flag("chart", chart),
                Parameters.names(acceptedChanges));
    }
}
