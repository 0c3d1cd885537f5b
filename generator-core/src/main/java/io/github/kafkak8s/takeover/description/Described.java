package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.comparison.Changes;
import io.github.kafkak8s.takeover.java.JavaExpression;
import java.util.List;

/**
 * A valid description, and how its rendering differs from the old installation.
 *
 * @param caveats the findings that the user has accepted, and the risks that need no consent
 */
public record Described(JavaExpression<KafkaCluster> cluster, Changes changes, List<String> caveats) {}
