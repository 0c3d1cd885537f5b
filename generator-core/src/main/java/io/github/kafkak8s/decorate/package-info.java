/** Decorations change the generated Kubernetes objects, or add objects, where the description has no option. */
package io.github.kafkak8s.decorate;
