/** The containers that run next to Kafka or in their own pods, and the files that containers mount. */
package io.github.kafkak8s.containers;
