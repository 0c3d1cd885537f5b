/** Listeners, client authentication, encryption, and access from outside Kubernetes. */
@CheckReturnValue
package io.github.kafkak8s.model.listener;

import io.github.kafkak8s.model.CheckReturnValue;
