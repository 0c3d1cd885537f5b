package io.github.kafkak8s.model;

/**
 * The place where the cluster stores its metadata: {@link ZooKeeper#ensemble}, {@link ZooKeeper#external},
 * {@link KRaft#dedicated} or {@link KRaft#combined}.
 *
 * <p>Caution: switching between these does not move the metadata of a running cluster. To move it from ZooKeeper to
 * KRaft, use {@link KRaft#migration}.
 */
public sealed interface Coordination permits ZooKeeper, KRaft {}
