package io.github.kafkak8s.model;

import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;

/**
 * Kafka 3.9 can store its metadata in ZooKeeper. Kafka 4.0 and newer cannot. Pass the result of
 * {@code ZooKeeper.ensemble} or {@code ZooKeeper.external} to {@link KafkaCluster#coordination}.
 *
 * @see <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-500">KIP-500</a>
 */
public sealed interface ZooKeeper extends Coordination {

    /**
     * Generates a ZooKeeper ensemble for this cluster. Three servers survive one failure, and five survive two.
     *
     * @param size the number of servers, which must be odd
     */
    static Ensemble ensemble(int size) {
        return new Ensemble(
                size,
                Storage.claim(Size.gibibytes(10)),
                PodSettings.of(
                        Resources.of(Cpu.millis(500), Size.gibibytes(1)),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(10)),
                false);
    }

    /**
     * Connects the brokers to an existing ZooKeeper ensemble. No objects are generated for the ensemble.
     *
     * @param connect the value of {@code zookeeper.connect}, such as
     *     {@code zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181/orders}. If several clusters share the ensemble, end it with a
     *     chroot path such as {@code /orders}. The brokers create that path
     */
    static External external(String connect) {
        return new External(connect);
    }

    /**
     * A generated ZooKeeper ensemble, which runs in one StatefulSet. A server's id is its pod's ordinal plus 1.
     *
     * @param size the number of servers
     * @param storage the storage for snapshots ({@code dataDir}) and transaction logs ({@code dataLogDir}); if it is
     *     lost, Kafka loses the metadata of all topics
     * @param pods the options that ZooKeeper servers have in common with brokers and controllers
     * @param encrypted whether servers and brokers need certificates
     */
    record Ensemble(int size, Storage storage, PodSettings pods, boolean encrypted)
            implements ZooKeeper, PodGroup<Ensemble> {

        /**
         * Encrypts the connections to ZooKeeper and between its servers. Each connection must present a certificate
         * from the cluster's CA. Requires
         * {@linkplain io.github.kafkak8s.model.listener.Security#certificates certificates}.
         *
         * <p>Caution: ZooKeeper accepts any certificate from that CA, including those of Kafka clients, so
         * NetworkPolicies must still block other pods. To turn on mutual TLS in a running cluster, stop all pods and
         * then start them again.
         */
        public Ensemble mutualTls() {
            return Copy.with(this, Ensemble::encrypted, true);
        }

        @Override
        public int count() {
            return size;
        }

        @Override
        public Ensemble storage(Storage storage) {
            return Copy.with(this, Ensemble::storage, storage);
        }

        @Override
        public Ensemble pods(PodSettings pods) {
            return Copy.with(this, Ensemble::pods, pods);
        }
    }

    /** An existing ZooKeeper ensemble that kafka-k8s does not generate. */
    record External(String connect) implements ZooKeeper {}
}
