/** Options for the cluster's pods: images, resources, the JVM, environment variables, and additional containers and volumes. */
@CheckReturnValue
package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.model.CheckReturnValue;
