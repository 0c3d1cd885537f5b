package io.github.kafkak8s.model;

import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The brokers run in one StatefulSet. A broker's id is its pod's ordinal plus {@link #firstNodeId}. After a start, a
 * pod becomes ready once its broker has caught up on all its partitions. Rolling updates and node drains therefore wait
 * for the replicas.
 *
 * <p>For CPU, memory, storage and other options of the pods, see {@link PodGroup}.
 *
 * @param count the number of brokers
 * @param firstNodeId the {@code node.id} or {@code broker.id} of the broker with ordinal 0
 * @param nodeIds the ids of all brokers, if they are not consecutive
 * @param leaving the number of brokers to empty, counted from the last one
 * @param mountPath the path at which the volume is mounted
 * @param logFolder the folder on the volume that contains the logs
 * @param storage the storage for the records
 * @param metadataStorage the volume for KRaft's metadata log; empty if the log is next to the records
 * @param config additional broker settings
 * @param rack the rack of the brokers
 * @param pods the options that brokers have in common with controllers and ZooKeeper servers
 */
public record Brokers(
        int count,
        int firstNodeId,
        List<Integer> nodeIds,
        int leaving,
        String mountPath,
        String logFolder,
        Storage storage,
        Optional<Volume> metadataStorage,
        BrokerConfig config,
        Optional<Rack> rack,
        PodSettings pods)
        implements PodGroup<Brokers> {
    public Brokers {
        nodeIds = List.copyOf(nodeIds);
    }

    /**
     * Creates {@code count} brokers. Each gets 1 core, 2 GiB of memory and a PersistentVolumeClaim of 10 GiB.
     *
     * <p>Caution: Kafka does not move partitions when you add or remove brokers. To move them, use
     * {@link io.github.kafkak8s.model.provisioning.Provisioning#rebalancing}. To empty brokers before you remove them,
     * use {@link #leaving}.
     */
    public static Brokers of(int count) {
        return new Brokers(
                count,
                0,
                List.of(),
                0,
                "/var/lib/kafka/data",
                "logs",
                Storage.claim(Size.gibibytes(10)),
                Optional.empty(),
                BrokerConfig.empty(),
                Optional.empty(),
                PodSettings.of(
                        Resources.of(Cpu.cores(1), Size.gibibytes(2)), Duration.ofMinutes(2), Duration.ofHours(1)));
    }

    /**
     * Changes the number of brokers. With {@link KRaft#combined()}, set {@link KRaft.Combined#voters(int)} when you add brokers to a
     * running cluster, so that the number of controllers stays the same.
     *
     * <p>Caution: when you grow from two brokers to three or more, the default {@code min.insync.replicas} rises to 2, but existing topics
     * keep their replication factor. Topics with a factor of 2 then reject writes with {@code acks=all} while a broker restarts. Raise
     * their {@code replicationFactor} in the same change, and add {@code rebalancing}.
     */
    public Brokers count(int count) {
        return Copy.with(this, Brokers::count, count);
    }

    /**
     * Sets the id of the broker with ordinal 0. The other brokers get the following ids. Writes {@code node.id}, or
     * {@code broker.id} with ZooKeeper. Default: 0.
     *
     * <p>The ids must not overlap with those of pools or controllers. With ZooKeeper, no id may exceed
     * {@code reserved.broker.max.id}, which is 1000 by default.
     *
     * <p>Caution: never change the ids of running brokers. A broker does not start if its data belongs to a different
     * id.
     */
    public Brokers firstNodeId(int firstNodeId) {
        return Copy.with(this, Brokers::firstNodeId, firstNodeId);
    }

    /**
     * Lists the id of each broker, in pod order. Use this option to take over brokers whose ids are not consecutive.
     * When you add a broker, add its id to the list, which restarts the other brokers once.
     *
     * <p>Caution: each id must match the file {@code meta.properties} on that broker's volume. Otherwise, the broker
     * does not start.
     */
    public Brokers nodeIds(Integer... nodeIds) {
        return Copy.with(this, Brokers::nodeIds, Arrays.asList(nodeIds));
    }

    /**
     * Sets the path at which the data volume is mounted. The logs are in the subfolder {@link #logFolder}. Default:
     * {@code /var/lib/kafka/data}.
     *
     * <p>Caution: {@code generate} refuses the path if the image declares a volume below it, because the claim would
     * stay empty.
     */
    public Brokers mountPath(String mountPath) {
        return Copy.with(this, Brokers::mountPath, mountPath);
    }

    /**
     * Sets the folder on each volume that contains the logs. Use this option to take over the volumes of another
     * installation. Writes {@code log.dirs}. Default: {@code logs}.
     *
     * <p>Caution: changing the folder does not move the logs of a running cluster. If a broker finds partitions in a
     * different folder on its volume, it logs an error and does not start.
     *
     * @param logFolder a name such as {@code data}, or an empty string for the root of the volume. Kafka rejects the
     *     root if it contains {@code lost+found}
     */
    public Brokers logFolder(String logFolder) {
        return Copy.with(this, Brokers::logFolder, logFolder);
    }

    @Override
    public Brokers storage(Storage storage) {
        return Copy.with(this, Brokers::storage, storage);
    }

    /**
     * Stores KRaft's metadata log on a separate volume named {@code metadata}, so that it still has space when topics fill the data volume.
     * Sets {@code metadata.log.dir} to a folder in {@code /var/lib/kafka/metadata}. Not available with ZooKeeper.
     *
     * <p>Caution: never add this volume to running brokers. Kafka would find the old log next to the records and fail
     * to start. In combined mode, never remove the volume, because the controllers would lose the record of their
     * votes.
     */
    public Brokers metadataStorage(Volume metadataStorage) {
        return Copy.withPresent(this, Brokers::metadataStorage, metadataStorage);
    }

    /**
     * Sets the rack of the brokers. Kafka places the replicas of a partition in different racks. Existing partitions do
     * not move. Writes {@code broker.rack}. Default: no rack.
     *
     * <p>Caution: set a rack either for all brokers of a cluster or for none. Otherwise, Kafka's tools cannot assign
     * replicas. With ZooKeeper, Kafka itself cannot assign them either.
     */
    public Brokers rack(Rack rack) {
        return Copy.withPresent(this, Brokers::rack, rack);
    }

    /** Adds broker settings, for example {@code config(c -> c.logRetention(Duration.ofHours(72)))}. */
    public Brokers config(UnaryOperator<BrokerConfig> change) {
        return Copy.with(this, Brokers::config, change.apply(config));
    }

    @Override
    public Brokers pods(PodSettings pods) {
        return Copy.with(this, Brokers::pods, pods);
    }

    /**
     * Prepares a scale-down: a Job moves all replicas from the last brokers to the remaining brokers. When the Job is
     * complete, lower the number of brokers and remove {@code leaving}. Requires
     * {@code provisioning(p -> p.rebalancing(…))}.
     *
     * <p>Before Kafka 4.3, topics that you create after the Job has run may still get replicas on the emptied brokers.
     *
     * @param leaving the number of brokers to empty, counted from the last one. To remove a whole pool, pass the pool's
     *     size
     */
    public Brokers leaving(int leaving) {
        return Copy.with(this, Brokers::leaving, leaving);
    }
}
