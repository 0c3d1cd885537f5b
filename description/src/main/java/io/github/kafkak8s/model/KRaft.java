package io.github.kafkak8s.model;

import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Optional;

/**
 * With KRaft, Kafka's own controllers store the cluster's metadata. Pass the result of {@code KRaft.dedicated} or
 * {@code KRaft.combined} to {@link KafkaCluster#coordination}. By default, the quorum is static, which means that
 * {@code controller.quorum.voters} lists every controller.
 *
 * <p>Caution: never change the size of a static quorum in a running cluster. New controllers with empty logs could form a majority and
 * elect their own leader. With dedicated controllers and Kafka 4.2 or newer, {@link Dedicated#dynamicQuorum} lets you change the size
 * safely.
 *
 * @see <a href="https://kafka.apache.org/documentation/#kraft">Kafka: KRaft</a>
 */
public sealed interface KRaft extends Coordination {

    /**
     * Runs dedicated controllers in their own pods. Use this mode in production. Three controllers survive one failure,
     * and five survive two.
     *
     * @param size the number of controllers, which must be odd
     */
    static Dedicated dedicated(int size) {
        return new Dedicated(
                size,
                1000,
                "/var/lib/kafka/data",
                "logs",
                Storage.claim(Size.gibibytes(10)),
                PodSettings.of(
                        Resources.of(Cpu.millis(500), Size.gibibytes(1)), Duration.ofMinutes(2), Duration.ofHours(1)),
                false);
    }

    /**
     * Selects combined mode, in which brokers are also the controllers. Use this mode for development and small
     * clusters. Each restart of such a pod stops both a broker and a controller. To add brokers that are not
     * controllers, set {@link Combined#voters(int)}.
     */
    static Combined combined() {
        return new Combined();
    }

    /**
     * Moves the metadata of a running cluster from ZooKeeper to new controllers, while clients continue to work. Apply
     * one phase at a time. {@code generate} prints the checks that must succeed before the next phase. After the last
     * phase, replace the migration with {@code coordination(to)}.
     *
     * <p>Requires Kafka 3.9. Set {@link KafkaCluster#clusterId} to the id of the running cluster, which
     * {@code kafka-cluster.sh cluster-id} prints.
     *
     * @param from the ZooKeeper ensemble that the cluster uses now
     * @param to the new controllers
     * @param phase the current phase
     * @see <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-866+ZooKeeper+to+KRaft+Migration">KIP-866:
     *     Migration</a>
     */
    static Migration migration(ZooKeeper from, Dedicated to, Phase phase) {
        return new Migration(from, to, phase);
    }

    /** The phases of a {@linkplain #migration migration}, in order. */
    enum Phase {
        /** The controllers start and wait for the brokers. The brokers do not restart yet. */
        CONTROLLERS,
        /**
         * The brokers restart and connect to both ZooKeeper and the controllers. The controllers copy the metadata, and
         * from then on also write every change to ZooKeeper.
         */
        DUAL_WRITE,
        /** The brokers restart without ZooKeeper. The controllers still write to ZooKeeper. */
        KRAFT_BROKERS,
        /** The controllers restart without ZooKeeper. You cannot roll back after this phase. */
        KRAFT
    }

    /** A migration from ZooKeeper to KRaft. */
    record Migration(ZooKeeper from, Dedicated to, Phase phase) implements KRaft {
        /** Replaces the migration's ZooKeeper ensemble or its controllers, depending on the type of the argument. */
        public Migration with(PodGroup<?> changed) {
            return changed instanceof Dedicated controllers
                    ? new Migration(from, controllers, phase)
                    : new Migration((ZooKeeper.Ensemble) changed, to, phase);
        }
    }

    /**
     * Dedicated controllers, which run in their own StatefulSet.
     *
     * @param size the number of controllers
     * @param firstNodeId the {@code node.id} of the first controller; controllers and brokers must not share an id
     * @param mountPath the path at which the volume is mounted
     * @param logFolder the folder on the volume that contains the metadata log
     * @param storage the storage for the metadata log
     * @param pods the options that controllers have in common with brokers and ZooKeeper servers
     * @param dynamic whether the quorum is {@linkplain #dynamicQuorum dynamic}
     */
    record Dedicated(
            int size,
            int firstNodeId,
            String mountPath,
            String logFolder,
            Storage storage,
            PodSettings pods,
            boolean dynamic)
            implements KRaft, PodGroup<Dedicated> {

        @Override
        public int count() {
            return size;
        }

        /**
         * Sets the {@code node.id} of the controller with ordinal 0. Controllers and brokers must not share an id.
         * Default: 1000.
         *
         * <p>Caution: never change the ids of running controllers. A controller does not start if its data belongs to a
         * different id.
         */
        public Dedicated firstNodeId(int firstNodeId) {
            return Copy.with(this, Dedicated::firstNodeId, firstNodeId);
        }

        /** Sets the path at which each controller's volume is mounted. Works like {@link Brokers#mountPath}. */
        public Dedicated mountPath(String mountPath) {
            return Copy.with(this, Dedicated::mountPath, mountPath);
        }

        /**
         * Sets the folder on each controller's volume that contains the metadata log. Works like
         * {@link Brokers#logFolder}.
         */
        public Dedicated logFolder(String logFolder) {
            return Copy.with(this, Dedicated::logFolder, logFolder);
        }

        /**
         * Lets you change the number of controllers, for example from 3 to 5 and back. A new controller joins the
         * quorum automatically, and so does a controller with a new disk. Writes
         * {@code controller.quorum.auto.join.enable}. Requires Kafka 4.2 or newer.
         *
         * <p>The option takes effect after you run {@code kafka-features.sh upgrade --feature kraft.version=1} once.
         * The generated {@code OPERATIONS.md} shows the full command. You cannot go back to a static quorum.
         *
         * @see
         *     <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-853%3A+KRaft+Controller+Membership+Changes">KIP-853:
         *     KRaft controller membership changes</a>
         */
        public Dedicated dynamicQuorum() {
            return Copy.with(this, Dedicated::dynamic, true);
        }

        @Override
        public Dedicated storage(Storage storage) {
            return Copy.with(this, Dedicated::storage, storage);
        }

        @Override
        public Dedicated pods(PodSettings pods) {
            return Copy.with(this, Dedicated::pods, pods);
        }
    }

    /**
     * Combined mode, in which brokers are also the controllers.
     *
     * @param voters the number of brokers that are also controllers, if the description sets it
     */
    record Combined(Optional<Integer> voters) implements KRaft {

        /** Creates combined mode with the default number of voters. */
        public Combined() {
            this(Optional.empty());
        }

        /**
         * Sets how many brokers are also controllers, counted from the first pod: 1, 3 or 5. The other pods are plain
         * brokers, which you can add and remove. The chart then has the value {@code replicaCount}. Default: all
         * brokers are controllers, except in a cluster of four brokers, which has three controllers.
         *
         * <p>Caution: you cannot change the number of controllers of a running cluster. To grow a cluster that
         * started with three brokers, use {@code voters(3)}. Setting the current number restarts no pod.
         */
        public Combined voters(int voters) {
            return Copy.with(this, Combined::voters, Optional.of(voters));
        }
    }
}
