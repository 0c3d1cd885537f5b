/**
 * Programs that are deployed with the cluster, in the broker pods or in their own pods. Start with
 * {@link io.github.kafkak8s.model.companion.Companion}, which also lets you add other programs.
 */
package io.github.kafkak8s.model.companion;
