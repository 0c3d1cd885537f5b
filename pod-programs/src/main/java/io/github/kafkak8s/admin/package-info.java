/** How the programs use Kafka's Admin API. It is no program itself: the jars of {@code node} and {@code provisioner} include it. */
package io.github.kafkak8s.admin;
