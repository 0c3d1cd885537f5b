/** The files that the Job for topics, users and ACLs reads. The {@code provisioner} in the module pod-programs parses them. */
package io.github.kafkak8s.config.provisioning;
