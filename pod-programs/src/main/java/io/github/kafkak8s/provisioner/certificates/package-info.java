/** Issues and renews the certificate of a cluster without cert-manager. */
package io.github.kafkak8s.provisioner.certificates;
