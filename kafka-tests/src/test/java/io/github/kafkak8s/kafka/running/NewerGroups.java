package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;

/** Creates the kinds of groups that Kafka has from 4.2 on. Older libraries cannot load this class. */
final class NewerGroups {
    private NewerGroups() {}

    /** Sets the offset of a share group, as {@code kafka-share-groups --reset-offsets} does. */
    static void share(String bootstrap, String group, String topic, long offset)
            throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.alterShareGroupOffsets(group, Map.of(new TopicPartition(topic, 0), offset))
                    .all()
                    .get();
        }
    }

    /** Turns a group without members into a Streams group, with the first heartbeat of a Streams application. */
    static void streams(String bootstrap, String group, String topic) throws IOException {
        StreamsGroupHeartbeatRequestData join = new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(topic)))));
        RequestHeader header = new RequestHeader(ApiKeys.STREAMS_GROUP_HEARTBEAT, (short) 0, "test", 1);
        ByteBuffer request = new StreamsGroupHeartbeatRequest(join, header.apiVersion()).serializeWithHeader(header);
        byte[] bytes = new byte[request.remaining()];
        request.get(bytes);
        URI address = URI.create("kafka://" + bootstrap);
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.length);
            out.write(bytes);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            assertThat(AbstractResponse.parseResponse(response, header).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
        }
    }
}
