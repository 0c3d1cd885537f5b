/** Reads and fills Secrets over the Kubernetes API. */
package io.github.kafkak8s.provisioner.secrets;
