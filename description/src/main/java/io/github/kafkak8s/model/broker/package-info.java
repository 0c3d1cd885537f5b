/**
 * Typed broker settings, grouped by subject. {@link io.github.kafkak8s.model.broker.BrokerConfig} combines all groups.
 */
@CheckReturnValue
package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.CheckReturnValue;
