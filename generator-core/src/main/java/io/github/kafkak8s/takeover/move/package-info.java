/** Describes a new cluster that copies the records of an old one, which StatefulSets, Deployments or an operator run. */
package io.github.kafkak8s.takeover.move;
