package io.github.kafkak8s.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A takeover meets leaders that are older than each Kafka of the tests. Kafka's own classes write the answers of such a leader. */
class ActiveControllerTest {
    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, true", "3, true"})
    void asksOnlyInAVersionThatTheLeaderKnows(short newest, boolean tellsDisks, @TempDir Path disk) throws Exception {
        Files.writeString(disk.resolve("meta.properties"), "directory.id=" + new Uuid(7, 7));
        LocalNode node = LocalNode.read(Files.writeString(
                disk.resolve("server.properties"),
                "node.id=1\nlog.dirs=" + disk.toString().replace('\\', '/')));
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Short> asked = new FutureTask<>(() -> lead(port, newest));
            new Thread(asked).start();

            try (ActiveController leader =
                    ActiveController.among(List.of("localhost:" + port.getLocalPort()), Login.read(Optional.empty()))) {
                assertThat(asked.get()).isLessThanOrEqualTo(newest);
                assertThat(leader.quorum().behind(0)).isEmpty();
                assertThat(leader.quorum().behind(1)).hasValue("not yet in the quorum: 300 records behind");
                assertThat(leader.expectsAnotherDisk(node)).isEqualTo(tellsDisks);
                Files.writeString(disk.resolve("meta.properties"), "directory.id=" + new Uuid(6, 6));
                assertThat(leader.expectsAnotherDisk(node)).isFalse();
            }
        }
    }

    /** Answers one client, and returns the version of its DescribeQuorum request. */
    private static short lead(ServerSocket port, short newest) throws IOException {
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        versions.apiKeys().add(new ApiVersion().setApiKey(ApiKeys.FETCH.id).setMaxVersion((short) 13));
        versions.apiKeys()
                .add(new ApiVersion().setApiKey(ApiKeys.DESCRIBE_QUORUM.id).setMaxVersion(newest));
        try (Connection client = new Connection(port.accept(), 0)) {
            answer(client, version -> versions);
            return answer(client, ActiveControllerTest::quorum);
        }
    }

    private static short answer(Connection client, IntFunction<Message> body) throws IOException {
        RequestHeader request = RequestHeader.parse(ByteBuffer.wrap(client.receive()));
        ResponseHeader header = request.toResponseHeader();
        short version = request.apiVersion();
        ByteBuffer answer = RequestUtils.serialize(header.data(), header.headerVersion(), body.apply(version), version);
        client.send(answer.position(answer.limit()));
        return version;
    }

    private static Message quorum(int version) {
        PartitionData partition = new PartitionData()
                .setErrorMessage("NONE")
                .setHighWatermark(1000)
                .setCurrentVoters(List.of(
                        new ReplicaState().setReplicaId(0).setLogEndOffset(1000),
                        new ReplicaState()
                                .setReplicaId(1)
                                .setLogEndOffset(700)
                                .setReplicaDirectoryId(version < 2 ? Uuid.ZERO_UUID : new Uuid(6, 6))));
        return new DescribeQuorumResponseData()
                .setErrorMessage(null)
                .setTopics(List.of(
                        new TopicData().setTopicName("__cluster_metadata").setPartitions(List.of(partition))));
    }
}
