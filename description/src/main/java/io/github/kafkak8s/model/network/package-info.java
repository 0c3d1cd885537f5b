/** DNS names, the bootstrap Service and NetworkPolicies. */
@CheckReturnValue
package io.github.kafkak8s.model.network;

import io.github.kafkak8s.model.CheckReturnValue;
