package io.github.kafkak8s.facts;

import java.util.Locale;

/** How a change may cost records, stop a cluster for good, or cut off clients: the first part of the token that accepts it. */
public enum Harm {
    /** ZooKeeper, combined or dedicated controllers take the place of each other, or another external ensemble is used. */
    COORDINATION,
    /** A quorum or an ensemble has another size, other ids or other hosts. */
    VOTERS,
    /** Kafka refuses folders of another cluster id. */
    CLUSTER_ID,
    /** Kafka refuses folders of another node id. */
    NODE_IDS,
    /** Pods with and without TLS do not talk to each other. */
    ENCRYPTION,
    /** Brokers leave with the replicas that they hold. */
    FEWER_BROKERS,
    /** Controllers leave before Kafka can unregister them, so that no later Kafka can be finalized. */
    FEWER_CONTROLLERS,
    /** The new pods do not see what the old ones wrote. */
    STORAGE,
    /** Brokers look elsewhere for what they moved to remote storage. */
    REMOTE_STORAGE,
    /** Clients that could connect cannot any more. */
    CLIENTS,
    /** A StatefulSet is described no more: renamed, in another namespace, or gone. */
    REMOVED,
    /** An older Kafka cannot read newer metadata. */
    OLDER_KAFKA,
    /** The Job finalizes a Kafka version, so that no older one starts any more. */
    FINALIZE,
    /** Kafka does not support the features that the Job has finalized. */
    BELOW_FINALIZED,
    /** An older generator does not know all that pods expect of it. */
    OLDER_FORMAT,
    /** Claims that exist keep their size and class, and the written files would no longer say which. */
    CLAIM_SIZE,
    /** Pods that restart read settings of a disk that they do not have. */
    NEW_DISK,
    /** Claims that were retained will be deleted. */
    CLAIMS_DELETED,
    /** A committed file that says where records are, or who can connect, is gone or damaged. */
    UNREADABLE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
