/** The NetworkPolicies of the input: which pods they select, and which clients they admit. */
package io.github.kafkak8s.takeover.policy;
