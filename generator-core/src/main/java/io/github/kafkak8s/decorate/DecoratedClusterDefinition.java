package io.github.kafkak8s.decorate;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;

/**
 * Implement this interface instead of {@link KafkaClusterDefinition} if you need something that the description has no option for.
 * The plugin applies the decorations to both the manifests and the chart.
 */
public interface DecoratedClusterDefinition extends KafkaClusterDefinition {

    /**
     * Returns the changes and additions to the cluster's Kubernetes objects.
     *
     * <p>Take names and the namespace from {@code cluster}, because a hard-coded name does not match other releases of the chart. To
     * create the chart, the generator calls this method several hundred times with different names and values.
     *
     * @param cluster the result of {@link #define}, or a copy with different chart values
     */
    Decorations decorations(KafkaCluster cluster);
}
