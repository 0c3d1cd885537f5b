package io.github.kafkak8s.chart;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.Cmak;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.companion.KafkaPixy;
import io.github.kafkak8s.model.companion.KontrolAgent;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.companion.Monitoring.Detail;
import io.github.kafkak8s.model.companion.Telegraf;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.Image;
import java.util.Map;

/** Descriptions with everything that watches, and with each companion. */
public final class MonitoringBases {
    private MonitoringBases() {}

    public static Map<String, KafkaCluster> all() {
        return Map.of(
                "watched",
                watched(),
                "watched-combined",
                combined(),
                "companions",
                companions(),
                "annotated",
                annotated());
    }

    /** With certificates for all who connect. */
    private static KafkaCluster watched() {
        return KafkaCluster.named("watched")
                .coordination(KRaft.dedicated(3))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .brokerPool("bulk", Brokers.of(2).firstNodeId(600))
                .listeners(Listener.mutualTls("client", 9092))
                .metrics(Metrics.javaAgent())
                .monitoring(m -> m.podMonitor().alerts().dashboard().label("release", "prometheus"))
                .companions(
                        KafkaExporter.standard(),
                        KafbatUi.login("ui"),
                        MirrorMaker.from("old.example.com:9093")
                                .tls("old-ca")
                                .clientCertificate("old-user", "user.crt", "user.key")
                                .topics("shop[.].*")
                                .groups("shop-.*")
                                .config("tasks.max", "4"));
    }

    /** Some brokers are controllers, whose metrics Kafka mixes with those of the broker. */
    private static KafkaCluster combined() {
        return KafkaCluster.named("watched-combined")
                .version(KafkaVersion.V4_1_1)
                .brokerPool("bulk", Brokers.of(2).firstNodeId(600))
                .metrics(Metrics.jmxSidecar())
                .monitoring(m -> m.podMonitor().alerts().dashboard());
    }

    /** Nothing but annotations. */
    private static KafkaCluster annotated() {
        return KafkaCluster.named("annotated").metrics(Metrics.javaAgent()).monitoring(m -> m.annotations());
    }

    /** With ZooKeeper, and nobody logs in. */
    private static KafkaCluster companions() {
        return KafkaCluster.named("companions")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3))
                .metrics(Metrics.javaAgent())
                .monitoring(m -> m.annotations().dashboard().detail(Detail.PARTITION))
                .companions(
                        KafkaExporter.standard().groups("^shop"),
                        KafbatUi.login("ui").peers(NetworkPeer.namespace("ingress")),
                        Cmak.of(Image.of("example.com/cmak:1"), "ui"),
                        KafkaPixy.standard(),
                        MirrorMaker.from("old:9092").login(MirrorMaker.Mechanism.PLAIN, "mirror", "old-login"),
                        KontrolAgent.of(Image.of("example.com/kontrol:1"), "kontrol.ops.svc"),
                        Telegraf.toOpenTsdb("tsdb.example.com").envFromSecret("tsdb"));
    }
}
