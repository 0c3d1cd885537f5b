/** Moves replicas to where the description of the brokers wants them. */
package io.github.kafkak8s.provisioner.replicas;
