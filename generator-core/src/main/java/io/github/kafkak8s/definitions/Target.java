package io.github.kafkak8s.definitions;

import io.github.kafkak8s.model.KafkaClusterDefinition;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * What a definition says about where its cluster is for.
 *
 * @param environment a folder of the output; empty for none
 * @param kubernetesCluster in which objects of one name are the same
 */
public record Target(String environment, String kubernetesCluster) {
    private static final Pattern FOLDER = Pattern.compile("([A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)?");
    /** It stands in a line of the inventory. */
    private static final Pattern LINE = Pattern.compile("\\P{Cntrl}*");

    public Target {
        if (!LINE.matcher(Objects.requireNonNull(kubernetesCluster, "kubernetesCluster() returned null"))
                .matches()) {
            throw new IllegalArgumentException(
                    "kubernetesCluster(): contains a line break or another control character. Use e.g. \"prod-eu\".");
        }
        if (!FOLDER.matcher(Objects.requireNonNull(environment, "environment() returned null"))
                .matches()) {
            throw new IllegalArgumentException("environment(): \"" + environment
                    + "\" is not a valid folder name. Use letters, digits, \"-\" and \"_\", e.g. \"production\".");
        }
    }

    static Target of(KafkaClusterDefinition definition) {
        return new Target(definition.environment(), definition.kubernetesCluster());
    }
}
