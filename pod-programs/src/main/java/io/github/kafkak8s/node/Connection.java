package io.github.kafkak8s.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A connection to one node, for the requests of Kafka's protocol that the Admin client cannot send: it chooses the node itself, and
 * asks only leaders for offsets.
 */
final class Connection implements Closeable {
    /** The size of a request's header up to the text of the client's id. */
    static final int HEADER = 10;

    private static final int MOST_BYTES = 65_536;
    private static final int API_VERSIONS = 18;
    private static final int LIST_OFFSETS = 2;
    /** With this replica id, followers answer too, and include records above the high watermark. */
    private static final int DEBUGGING_REPLICA = -2;

    private static final long LATEST = -1;
    private static final long MAX_TIMESTAMP = -3;

    private final Socket socket;

    /**
     * How far a replica's log goes. As in Kafka's own elections of controllers, a later leader epoch counts more than a higher offset.
     *
     * @param epoch the leader epoch of the record with the latest timestamp, which is all that Kafka tells about a follower's epochs
     */
    record LogEnd(int epoch, long offset) implements Comparable<LogEnd> {
        @Override
        public int compareTo(LogEnd other) {
            return epoch == other.epoch ? Long.compare(offset, other.offset) : Integer.compare(epoch, other.epoch);
        }
    }

    Connection(Socket socket, int timeoutMillis) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(timeoutMillis);
        socket.setTcpNoDelay(true);
    }

    /** @param address a host and a port, with a colon between them */
    static Connection open(String address, Optional<SSLContext> tls, int timeoutMillis) throws IOException {
        String host = address.substring(0, address.lastIndexOf(':'));
        Socket socket = tls.isPresent() ? tls.get().getSocketFactory().createSocket() : new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port(address)), timeoutMillis);
            return new Connection(socket, timeoutMillis);
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Sends the request that needs no login, and returns the answer. Without SASL, one of Kafka's request handlers answers it. */
    byte[] apiVersions(String clientId) throws IOException {
        send(request(API_VERSIONS, 0, clientId));
        return receive();
    }

    /** The newest version of a request that the node accepts, or -1. */
    int newestVersion(int key) throws IOException {
        ByteBuffer answer = ask(request(API_VERSIONS, 0));
        requireSuccess(answer);
        // After their number, the entries have a key, the oldest version and the newest version.
        for (int entry = answer.position() + Integer.BYTES; entry < answer.limit(); entry += 3 * Short.BYTES) {
            if (answer.getShort(entry) == key) {
                return answer.getShort(entry + 2 * Short.BYTES);
            }
        }
        return -1;
    }

    LogEnd logEnd(TopicPartition partition) throws IOException {
        return new LogEnd(
                listOffset(partition, MAX_TIMESTAMP).epoch(),
                listOffset(partition, LATEST).offset());
    }

    /** Sends version 7 of ListOffsets. Its arrays and texts begin with their length plus one, and each structure ends with a zero. */
    private LogEnd listOffset(TopicPartition partition, long timestamp) throws IOException {
        byte[] topic = partition.topic().getBytes(UTF_8);
        int length = topic.length + 1;
        ByteBuffer request = request(LIST_OFFSETS, 7, "kafka-k8s-election").put((byte) 0);
        request.putInt(DEBUGGING_REPLICA).put((byte) 0).put((byte) 2);
        request.put(
                length < 128 ? new byte[] {(byte) length} : new byte[] {(byte) (length | 128), (byte) (length >> 7)});
        request.put(topic)
                .put((byte) 2)
                .putInt(partition.partition())
                .putInt(-1)
                .putLong(timestamp);
        send(request.put(new byte[3]));
        // The answer ends with the error code, the timestamp, the offset, the epoch and three zeros.
        ByteBuffer answer = ByteBuffer.wrap(receive());
        int start = answer.limit() - 25;
        if (answer.getShort(start) != 0) {
            throw new IOException("ListOffsets of " + partition + " has the error code " + answer.getShort(start));
        }
        return new LogEnd(answer.getInt(start + 18), answer.getLong(start + 10));
    }

    static ByteBuffer request(int key, int version) {
        return request(key, version, "kafka-k8s-node");
    }

    private static ByteBuffer request(int key, int version, String clientId) {
        return ByteBuffer.allocate(MOST_BYTES)
                .putShort((short) key)
                .putShort((short) version)
                .putInt(1)
                .put(text(clientId));
    }

    /** A text as the older versions of requests encode it, after its length in two bytes. */
    static byte[] text(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(Short.BYTES + bytes.length)
                .putShort((short) bytes.length)
                .put(bytes)
                .array();
    }

    /** Returns the answer, positioned after its correlation id. */
    ByteBuffer ask(ByteBuffer request) throws IOException {
        send(request);
        return ByteBuffer.wrap(receive()).position(Integer.BYTES);
    }

    /** Reads the error code at the answer's position. */
    static void requireSuccess(ByteBuffer answer) throws IOException {
        short code = answer.getShort();
        if (code != 0) {
            throw new IOException(Errors.forCode(code).name());
        }
    }

    /** Sends the bytes before the buffer's position, after their number. */
    void send(ByteBuffer message) throws IOException {
        message.flip();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + message.remaining());
        socket.getOutputStream()
                .write(frame.putInt(message.remaining()).put(message).array());
    }

    byte[] receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        if (size < 0 || size > MOST_BYTES) {
            throw new IOException("The other side does not speak Kafka's protocol");
        }
        byte[] message = new byte[size];
        in.readFully(message);
        return message;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
