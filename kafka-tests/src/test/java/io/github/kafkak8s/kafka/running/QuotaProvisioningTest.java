package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.config.provisioning.ApplicationFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.ClientQuota;
import io.github.kafkak8s.model.unit.Size;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quotas of applications, next to those that people set by hand. */
class QuotaProvisioningTest {
    @TempDir
    private static Path folder;

    private static SecuredBroker broker;
    private static FakeSecrets secrets;
    private static Admin admin;

    private Provisioning described;

    @BeforeAll
    static void start() throws Exception {
        broker = new SecuredBroker(folder);
        secrets = new FakeSecrets();
        admin = Admin.create(Map.of("bootstrap.servers", broker.admin()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        secrets.close();
        broker.close();
    }

    @BeforeEach
    void removeAll() throws Exception {
        described = new Provisioning(folder, broker.admin(), secrets.api());
        described.run("apply");
        secrets.create("cart-kafka-credentials");
    }

    private static Map<String, Double> quota(String type, String name) throws Exception {
        return admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .getOrDefault(new ClientQuotaEntity(Map.of(type, name)), Map.of());
    }

    private static void setByHand(String user, String key, double limit) throws Exception {
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", user)),
                        List.of(new ClientQuotaAlteration.Op(key, limit)))))
                .all()
                .get();
    }

    private Provisioning cart(String... lines) throws Exception {
        return described.application("cart", "user=CN=cart", "secret=cart-kafka-credentials", String.join("\n", lines));
    }

    @Test
    void onlyDescribedLimitsAreSetAndRemoved() throws Exception {
        setByHand("CN=cart", "consumer_byte_rate", 7000);
        cart().run("apply");

        assertThat(cart("quota.producer_byte_rate=1000", "quota.request_percentage=50")
                        .run("apply"))
                .isEqualTo("""
                user CN=cart: quota producer_byte_rate set to 1000
                user CN=cart: quota request_percentage set to 50
                done: 0 topics and 1 application are as described, 2 changes
                exit code 0""");
        assertThat(described.run("verify")).endsWith("0 changes\nexit code 0");

        setByHand("CN=cart", "producer_byte_rate", 9000);
        assertThat(cart("quota.producer_byte_rate=1000").run("verify")).isEqualTo("""
                would change: user CN=cart: quota producer_byte_rate set to 1000
                would change: user CN=cart: quota request_percentage removed
                2 differences between Kafka and its description
                exit code 1""");
        described.run("apply");
        assertThat(quota("user", "CN=cart"))
                .isEqualTo(Map.of("consumer_byte_rate", 7000.0, "producer_byte_rate", 1000.0));

        assertThat(described.withoutApplication("cart").run("apply")).contains("quota producer_byte_rate removed");
        assertThat(quota("user", "CN=cart")).isEqualTo(Map.of("consumer_byte_rate", 7000.0));
        assertThat(quota("user", "kafka-k8s:provisioned:CN=cart")).isEmpty();
    }

    @Test
    void withoutLoginsTheClientIdHasTheQuota() throws Exception {
        KafkaCluster open = KafkaCluster.named("shop")
                .applications(Application.named("cart")
                        .owns("cart-*")
                        .quota(q -> q.produceRate(Size.mebibytes(1))
                                .consumeRate(Size.gibibytes(4))
                                .requestPercent(50)
                                .mutationRate(5)));

        assertThat(described
                        .application(
                                "cart", ApplicationFiles.of(Layout.of(open)).get("cart"))
                        .run("apply"))
                .contains("client id cart: quota consumer_byte_rate set to 4294967296\n")
                .endsWith("exit code 0");
        assertThat(secrets.read("cart-kafka-credentials").get("client.properties"))
                .contains("\nclient.id=cart\n");
        assertThat(quota("client-id", "cart"))
                .isEqualTo(Map.of(
                        "producer_byte_rate", 1048576.0,
                        "consumer_byte_rate", 4294967296.0,
                        "request_percentage", 50.0,
                        "controller_mutation_rate", 5.0));

        described.withoutApplication("cart").run("apply");
        assertThat(quota("client-id", "cart")).isEmpty();
    }

    @Test
    void limitsArePositive() {
        assertThatThrownBy(() -> ClientQuota.none().requestPercent(0))
                .hasMessage(
                        "quota.requestPercent: 0 is less than 1, which Kafka rejects. Use at least 1, or remove the limit.");
    }
}
