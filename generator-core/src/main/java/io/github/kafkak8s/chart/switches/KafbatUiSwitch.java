package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.records.Copy;
import java.util.List;

/** {@code companions.kafbatUi.enabled}: the companion that shows topics, records and consumer groups in a browser. */
final class KafbatUiSwitch implements Switch {
    private static final String ENABLED = "companions.kafbatUi.enabled";
    private static final Obstacle UI = new Obstacle(
            "Kafbat UI", layout -> layout.cluster().companions().stream().anyMatch(KafbatUi.class::isInstance));

    @Override
    public List<Obstacle> obstacles() {
        return List.of(UI, Obstacle.INHERITED, Obstacle.ZOOKEEPER);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        return LoginValues.withCompanion(cluster, KafbatUi.login(""));
    }

    @Override
    public KafkaCluster example(KafkaCluster cluster) {
        return withLogin(on(cluster), "ui-login");
    }

    @Override
    public void rows(Rows rows, KafkaCluster fully) {
        rows.replace(ENABLED)
                .doc(
                        "Whether to run Kafbat UI, a read-only web UI for topics, records and consumer groups. Also set loginSecret.")
                .offered(this::on);
        rows.require("companions.kafbatUi.peers", ENABLED);
        rows.after(ENABLED)
                .needing(ENABLED)
                .at("companions.kafbatUi.loginSecret", "login of the web UI")
                .doc(
                        "Existing Secret with the keys username and password. Anyone who logs in to the web UI with them can read all records.")
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("ui-login-a", "ui-login-b.example")
                .text(Type.TEXT, "", KafbatUiSwitch::withLogin);
    }

    private static KafkaCluster withLogin(KafkaCluster cluster, String secret) {
        return cluster.companions(
                one -> one instanceof KafbatUi ui ? Copy.with(ui, KafbatUi::loginSecret, secret) : one);
    }
}
