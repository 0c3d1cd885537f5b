/** Brokers, controllers and ZooKeeper run in the test's JVM from the rendered files, and the pod programs run against them. */
package io.github.kafkak8s.kafka.running;
