/** The containers next to Kafka and in pods of their own, and the files that containers mount. */
package io.github.kafkak8s.containers;
