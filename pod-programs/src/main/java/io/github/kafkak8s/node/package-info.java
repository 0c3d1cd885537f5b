/**
 * The program with which the scripts in Kafka's pods ask Kafka: the readiness probe, the stop hook, and the start with an empty disk. It
 * runs beside Kafka, so it must need little memory at any size of the cluster.
 */
package io.github.kafkak8s.node;
