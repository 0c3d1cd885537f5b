/**
 * The typed description of a Kafka cluster. All objects are immutable. Each method that looks like a setter returns a
 * modified copy. Start with {@link io.github.kafkak8s.model.KafkaCluster#named}.
 */
@CheckReturnValue
package io.github.kafkak8s.model;
