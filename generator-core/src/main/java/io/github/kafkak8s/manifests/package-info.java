/** Turns Kubernetes objects into the files to commit: one file for each object, a kustomization, and the pages. */
package io.github.kafkak8s.manifests;
