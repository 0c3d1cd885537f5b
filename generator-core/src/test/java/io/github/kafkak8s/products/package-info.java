/** Shells, JVMs and the JMX exporter run the rendered files. The tests that need Kafka are in the module kafka-tests. */
package io.github.kafkak8s.products;
