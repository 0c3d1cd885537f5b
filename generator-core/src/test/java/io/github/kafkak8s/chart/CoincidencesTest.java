package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chart renders the objects of the manifests even if two options have the same text. */
class CoincidencesTest {
    @TempDir
    Path folder;

    @Test
    void oneAnnotationOfLoadBalancersInTwoOptions() throws IOException {
        Access access = Access.loadBalancers("kafka.example.com")
                .annotation("example.com/scheme", "internal")
                .services(Access.nodePorts(30100)
                        .annotation("example.com/scheme", "public")
                        .services());

        Parity.assertChart(
                KafkaCluster.named("shop")
                        .listeners(
                                Listener.plaintext("lan", 9094).access(access).acceptOpen()),
                ClusterResources::of,
                folder);
    }

    @Test
    void aDomainWithTheNameOfTheNamespace() throws IOException {
        Parity parity = new Parity(ChartFolder.of("ready-chart", folder));
        Combination outside = SwitchPositions.set(
                Combination.defaults(ChartBases.all().get("ready-chart")).namespace("shop"),
                Map.of("tls.enabled", true, "externalAccess.enabled", true, "externalAccess.brokerHost", "k{id}"));

        for (String domain : List.of("shop", "shop.svc", "shop.svc.cluster.local")) {
            Combination named = outside.with("externalAccess.domain", domain);
            assertThat(parity.compare(named.with("tls.generated", true))).isTrue();
            assertThat(parity.compare(named.with("tls.issuer", "ca"))).isTrue();
        }
        parity.assertParity();
    }
}
