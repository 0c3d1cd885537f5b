package io.github.kafkak8s.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import org.junit.jupiter.api.Test;

/** An environment changes one thing of a description, and everything else stays. */
class ChangingFormsTest {
    private static final Topic ORDERS = Topic.named("orders").partitions(3);
    private static final Topic INVOICES = Topic.named("invoices").partitions(3);
    private static final Application BILLING = Application.named("billing").consumes("orders");
    private static final Listener CLIENT = Listener.scram("client", 9092);
    private static final Listener PUBLIC = Listener.scram("public", 9094);
    private static final Brokers BROKERS = Brokers.of(3).config(c -> c.autoCreateTopics(false));
    private static final KafkaCluster PLAIN = KafkaCluster.named("shop");
    private static final KafkaCluster SECURED = PLAIN.security(s -> s.certificates(Certificates.generated()));
    private static final KafkaCluster SHOP = SECURED.coordination(
                    KRaft.dedicated(3).firstNodeId(500))
            .brokers(BROKERS)
            .listeners(CLIENT, PUBLIC)
            .topics(ORDERS, INVOICES)
            .applications(BILLING);

    @Test
    void podsKeepTheirOtherOptions() {
        Size memory = Size.gibibytes(12);

        assertThat(SHOP.brokers(b -> b.memory(memory).cpu(Cpu.cores(4))))
                .isEqualTo(SHOP.brokers(BROKERS.resources(Resources.of(Cpu.cores(4), memory))));
        assertThat(SHOP.controllers(c -> c.memory(memory)).coordination())
                .isEqualTo(KRaft.dedicated(3).firstNodeId(500).resources(Resources.of(Cpu.millis(500), memory)));
        assertThat(SHOP.brokerPool("hot", BROKERS).brokerPool("cold", BROKERS).brokerPool("hot", b -> b.count(4)))
                .isEqualTo(SHOP.brokerPool("hot", BROKERS.count(4)).brokerPool("cold", BROKERS));
    }

    @Test
    void theControllersOfAMigrationChange() {
        ZooKeeper from = ZooKeeper.ensemble(3);

        assertThat(PLAIN.coordination(KRaft.migration(from, KRaft.dedicated(3), KRaft.Phase.CONTROLLERS))
                        .controllers(c -> c.firstNodeId(7))
                        .coordination())
                .isEqualTo(KRaft.migration(from, KRaft.dedicated(3).firstNodeId(7), KRaft.Phase.CONTROLLERS));
    }

    @Test
    void listsGrow() {
        Topic trial = Topic.named("trial");
        Application mailer = Application.named("mailer");

        assertThat(SHOP.addTopics(trial).addApplications(mailer))
                .isEqualTo(SHOP.topics(ORDERS, INVOICES, trial).applications(BILLING, mailer));
        assertThat(SHOP.companions(KafkaExporter.standard()).addCompanions(KafbatUi.login("ui")))
                .isEqualTo(SHOP.companions(KafkaExporter.standard(), KafbatUi.login("ui")));
    }

    @Test
    void oneEntryChangesInItsPlace() {
        assertThat(SHOP.topic("orders", t -> t.partitions(6))).isEqualTo(SHOP.topics(ORDERS.partitions(6), INVOICES));
        assertThat(SHOP.listener("client", Listener::anyPeer)).isEqualTo(SHOP.listeners(CLIENT.anyPeer(), PUBLIC));
        assertThat(SHOP.application("billing", a -> a.alsoConsumes("invoices")))
                .isEqualTo(SHOP.applications(BILLING.consumes("orders", "invoices")));
    }

    @Test
    void theDefaultListenerStays() {
        assertThat(SECURED.addListeners(PUBLIC).listeners()).containsExactly(CLIENT, PUBLIC);
        assertThat(Generator.manifests(PLAIN.listener("client", same -> same))).isEqualTo(Generator.manifests(PLAIN));
    }

    @Test
    void permissionsAddUp() {
        Application first = BILLING.produces("a").describes("a").owns("a").transactionalIds("a");

        assertThat(first.alsoProduces("b")
                        .alsoDescribes("b")
                        .alsoOwns("b")
                        .addTransactionalIds("b")
                        .addGroups("b"))
                .isEqualTo(BILLING.produces("a", "b")
                        .describes("a", "b")
                        .owns("a", "b")
                        .transactionalIds("a", "b")
                        .groups("billing", "b"));
    }

    @Test
    void aMisspelledNameGetsASuggestion() {
        assertThatThrownBy(() -> SHOP.topic("invoics", same -> same))
                .hasMessage("the description has no topic \"invoics\". Did you mean \"invoices\"?");
        assertThatThrownBy(() -> SHOP.listener("pubilc", same -> same))
                .hasMessageEndingWith("Did you mean \"public\"?");
        assertThatThrownBy(() -> SHOP.application("shipping", same -> same))
                .hasMessageEndingWith("\"shipping\". Correct the name, or add the application first.");
        assertThatThrownBy(() -> PLAIN.controllers(same -> same)).hasMessageContaining("no dedicated controllers");
        assertThat(Check.problems(SHOP.application("billing", a -> a.alsoConsumes("invoics"))))
                .singleElement()
                .asString()
                .contains("\"invoics\" is not a topic in the description. Did you mean \"invoices\"?");
    }
}
