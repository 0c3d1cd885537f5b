/**
 * The files that the Job for topics, users and ACLs reads. If you change them, also change the package {@code provisioner}, and refresh its
 * jar.
 */
package io.github.kafkak8s.config.provisioning;
