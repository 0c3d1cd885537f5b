package io.github.kafkak8s.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A connection to the leader of dedicated controllers. The Admin client fails in clusters that were taken over: it needs a {@code
 * metadata.version} of 3.7, and connects to the leader's registered address, which can be 0.0.0.0 before Kafka 3.9.
 */
final class ActiveController implements Closeable {
    private static final int DESCRIBE_QUORUM = 55;
    private static final int INCREMENTAL_ALTER_CONFIGS = 44;
    private static final String METADATA = "__cluster_metadata";
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int PAUSE_MILLIS = 500;

    private final Connection connection;
    private final Quorum quorum;
    /** A dynamic quorum knows each voter together with its disk. */
    private final Map<Integer, Uuid> directoryIds = new TreeMap<>();

    private ActiveController(Connection connection, Login login) throws IOException {
        this.connection = connection;
        try {
            login.authenticate(connection);
            quorum = describeQuorum();
        } catch (IOException failed) {
            connection.close();
            throw failed;
        }
    }

    /** Asks each controller in turn, for as long as an election may take. */
    static ActiveController among(List<String> addresses, Login login) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        while (true) {
            Set<String> reasons = new LinkedHashSet<>();
            for (String address : addresses) {
                try {
                    return new ActiveController(Connection.open(address, login.tls(), TIMEOUT_MILLIS), login);
                } catch (IOException failed) {
                    reasons.add(Replication.reason(failed));
                }
            }
            if (System.nanoTime() - end >= 0) {
                throw new IOException("no controller answers as the leader: " + String.join(", ", reasons));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    Quorum quorum() {
        return quorum;
    }

    /** Whether the quorum still lists a lost disk of the voter. The old entry looks caught up for a while, but the node cannot vote. */
    boolean expectsAnotherDisk(LocalNode voter) throws IOException {
        Uuid expected = directoryIds.getOrDefault(voter.id(), Uuid.ZERO_UUID);
        return !expected.equals(Uuid.ZERO_UUID) && !expected.toString().equals(voter.directoryId());
    }

    /**
     * Sends version 2 of DescribeQuorum, or version 0 before Kafka 3.9. Its arrays and texts begin with their length plus one, and each
     * structure ends with a zero.
     */
    private Quorum describeQuorum() throws IOException {
        int version = connection.newestVersion(DESCRIBE_QUORUM) < 2 ? 0 : 2;
        ByteBuffer request = Connection.request(DESCRIBE_QUORUM, version).put((byte) 0);
        request.put((byte) 2).put((byte) (METADATA.length() + 1)).put(METADATA.getBytes(UTF_8));
        ByteBuffer answer = connection.ask(request.put((byte) 2).putInt(0).put(new byte[3]));
        requireSuccess(skip(answer, 1), version);
        // The answer repeats the topic and the partition.
        requireSuccess(skip(answer, 2 + METADATA.length() + 1 + Integer.BYTES), version);
        // The leader's id and epoch come before the high watermark.
        long highWatermark = skip(answer, 2 * Integer.BYTES).getLong();
        if (highWatermark < 0) {
            throw new IOException("the new leader has no majority yet");
        }
        Map<Integer, Long> logEnds = new TreeMap<>();
        for (int voters = answer.get() - 1; voters > 0; voters--) {
            int id = answer.getInt();
            if (version == 2) {
                directoryIds.put(id, new Uuid(answer.getLong(), answer.getLong()));
            }
            logEnds.put(id, answer.getLong());
            // Version 2 has two timestamps before the end of the structure.
            skip(answer, version == 2 ? 2 * Long.BYTES + 1 : 1);
        }
        return new Quorum(highWatermark, logEnds);
    }

    /** In version 2 of DescribeQuorum, an optional message follows each error code. */
    private static void requireSuccess(ByteBuffer answer, int version) throws IOException {
        Connection.requireSuccess(answer);
        if (version == 2) {
            skip(answer, Math.max(0, answer.get() - 1));
        }
    }

    /**
     * Changes a dynamic setting of one node, with version 0 of IncrementalAlterConfigs.
     *
     * @param setting {@code key=value}, or only the key to delete it
     */
    void configure(int node, String setting) throws IOException {
        String[] parts = setting.split("=", 2);
        boolean deletes = parts.length == 1;
        ByteBuffer request = Connection.request(INCREMENTAL_ALTER_CONFIGS, 0);
        request.putInt(1).put(ConfigResource.Type.BROKER.id()).put(Connection.text(Integer.toString(node)));
        request.putInt(1).put(Connection.text(parts[0])).put((deletes ? OpType.DELETE : OpType.SET).id());
        request.put(Connection.text(deletes ? "" : parts[1]));
        // The last byte is validateOnly. The answer begins with the throttle time and the number of results.
        Connection.requireSuccess(skip(connection.ask(request.put((byte) 0)), 2 * Integer.BYTES));
    }

    private static ByteBuffer skip(ByteBuffer answer, int bytes) {
        return answer.position(answer.position() + bytes);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
