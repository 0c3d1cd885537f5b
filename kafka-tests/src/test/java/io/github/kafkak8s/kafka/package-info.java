/** Kafka's, ZooKeeper's and Log4j's own classes read the rendered files. The POM runs these tests with several versions of Kafka. */
package io.github.kafkak8s.kafka;
