/** Moves replicas between brokers to match the description. */
package io.github.kafkak8s.provisioner.replicas;
