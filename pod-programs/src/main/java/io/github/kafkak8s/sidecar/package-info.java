/** The program that reads Kafka's metrics from a container next to Kafka. */
package io.github.kafkak8s.sidecar;
