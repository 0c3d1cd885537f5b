package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A green Job means that each running broker is as described. One broker of three lags on command. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaleMetadataTest {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final int LAGGING = 3;

    @TempDir
    private static Path folder;

    private static BareNodes nodes;
    private static FakeSecrets secrets;
    private static KafkaUser admin;

    @BeforeAll
    static void start() throws IOException {
        nodes = new BareNodes(folder, List.of(0));
        List<Map<String, String>> all =
                IntStream.rangeClosed(0, LAGGING).mapToObj(nodes::settings).toList();
        for (Map<String, String> settings : all) {
            settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            settings.put("super.users", "User:ANONYMOUS");
        }
        all.get(LAGGING).put("client.quota.callback.class", StalledMetadata.class.getName());
        nodes.start(all);
        secrets = new FakeSecrets();
        secrets.create("billing-kafka");
        admin = KafkaUser.at(nodes.address(1));
    }

    @BeforeEach
    void describe() throws Exception {
        assertThat(billing("orders").run("apply")).endsWith("exit code 0");
    }

    @AfterEach
    void resume() {
        StalledMetadata.resume();
    }

    @AfterAll
    static void stop() {
        secrets.close();
        nodes.close();
    }

    @Test
    void aPermissionThatABrokerHasNotSeenYetIsRevoked() throws Exception {
        stall();
        admin.allowRead("billing", "salaries");
        AtomicBoolean hasWaited = new AtomicBoolean();

        String log = billing("orders")
                .onLine(line -> {
                    if (line.startsWith(Provisioning.LAG + "broker " + LAGGING)) {
                        hasWaited.set(true);
                        StalledMetadata.resume();
                    }
                })
                .run("apply");

        assertThat(hasWaited).isTrue();
        assertThat(log).isEqualTo("""
                user billing: may no longer read topic salaries
                done: 1 topic and 1 application are as described, 1 change
                exit code 0""");
        assertThat(admin.acls()).isNotEmpty().noneMatch(acl -> acl.contains("salaries"));
    }

    @Test
    void aBrokerThatNeverCatchesUpFailsTheJobButKeepsNoPermissionAlive() throws Exception {
        assertThat(billing("orders,salaries").run("apply")).endsWith("exit code 0");
        stall();

        // On a busy machine, the only attempt can also end at another broker.
        assertThat(billing("orders").with("METADATA_TIMEOUT_SECONDS", "0").run("apply"))
                .startsWith("user billing: may no longer read topic salaries\n")
                .containsPattern(
                        "problem: broker [123] .*, so this Job cannot tell whether the cluster is as described")
                .endsWith("exit code 1");
    }

    @Test
    void aChangeThatSomebodyUndoesFailsTheJob() throws Exception {
        admin.allowRead("billing", "salaries");

        String log = billing("orders")
                .patience(0)
                .onLine(line -> {
                    if (line.startsWith("user billing: may no longer")) {
                        admin.allowRead("billing", "salaries");
                    }
                })
                .run("apply");

        assertThat(log).endsWith("""
                problem: this change is still missing after the Job's run: user billing: may no longer read topic salaries. \
                Check whether a client or another Job undoes it, then run this Job again
                exit code 1""");
    }

    @Test
    @Tag("thorough")
    void aQuorumWithoutIdleRecordsDoesNotBlockTheJob(@TempDir Path own) throws Exception {
        try (BareNodes idle = new BareNodes(own, List.of(0))) {
            Map<String, String> controller = idle.settings(0);
            controller.put("metadata.max.idle.interval.ms", "0");
            idle.start(List.of(controller, idle.settings(1)));

            assertThat(new Provisioning(own, idle.address(1), secrets.api())
                            .topic("orders")
                            .run("apply"))
                    .endsWith("1 change\nexit code 0");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aPermissionIsRevokedWhileOneBrokerOfThreeIsDown() throws Exception {
        assertThat(billing("orders,salaries").run("apply")).endsWith("exit code 0");
        nodes.stop(LAGGING);

        assertThat(billing("orders").patience(0).run("apply"))
                .contains("may no longer read topic salaries")
                .endsWith("exit code 0");
        assertThat(admin.acls()).isNotEmpty().noneMatch(acl -> acl.contains("salaries"));
    }

    private static Provisioning billing(String topics) throws IOException {
        return new Provisioning(
                        folder, BROKERS.stream().map(nodes::address).collect(Collectors.joining(",")), secrets.api())
                .topic("orders", "partitions=1", "replication.factor=3")
                .application("billing", "user=billing", "secret=billing-kafka", "consumes=" + topics);
    }

    private static void stall() throws Exception {
        StalledMetadata.stall();
        ClientQuotaEntity client = new ClientQuotaEntity(
                Map.of(ClientQuotaEntity.CLIENT_ID, UUID.randomUUID().toString()));
        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", nodes.address(1)))) {
            kafka.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            client, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)))))
                    .all()
                    .get();
        }
    }
}
