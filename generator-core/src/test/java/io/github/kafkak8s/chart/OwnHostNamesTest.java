package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each load balancer has the annotation of ExternalDNS 0.22 exactly once, and a user's own value wins. */
class OwnHostNamesTest {
    private static final String KEY = "external-dns.kubernetes.io/hostname";
    private static final Access.LoadBalancers BALANCERS =
            Access.loadBalancers("example.com").brokerAnnotation("metallb.io/pool", "a", "b", "c");

    @TempDir
    Path folder;

    @Test
    void valuesReplaceTheHostName() throws IOException {
        ChartFolder chart = ChartFolder.of(Generator.chart(cluster(BALANCERS), ChartFolder.INFO), folder);

        assertThat(hosts(chart, "{}"))
                .containsExactlyInAnyOrder(
                        "shop-bootstrap.example.com",
                        "shop-broker-0.example.com",
                        "shop-broker-1.example.com",
                        "shop-broker-2.example.com");
        assertThat(hosts(chart, "listeners: {lan: {annotations: {" + KEY + ": own.example.com}}}"))
                .hasSize(4)
                .containsOnly("own.example.com");
    }

    @Test
    @Tag("thorough")
    void theDescriptionReplacesTheHostName() throws IOException {
        KafkaCluster ofSome = cluster(BALANCERS.bootstrapAnnotation(KEY, "own.example.com"));
        KafkaCluster ofAll = cluster(BALANCERS.annotation(KEY, "own.example.com"));

        assertThat(hosts(ChartFolder.of(Generator.chart(ofSome, ChartFolder.INFO), folder.resolve("some")), "{}"))
                .hasSize(4)
                .containsOnlyOnce("own.example.com");
        assertThat(hosts(ChartFolder.of(Generator.chart(ofAll, ChartFolder.INFO), folder.resolve("all")), "{}"))
                .hasSize(4)
                .containsOnly("own.example.com");
    }

    @Test
    @Tag("thorough")
    void anAnnotationOfAllObjectsReplacesTheHostName() throws IOException {
        KafkaCluster cluster = cluster(BALANCERS).annotation(KEY, "own.example.com");

        assertThat(String.join("", Generator.manifests(cluster).values()))
                .contains(KEY + ": own.example.com")
                .doesNotContain(KEY + ": shop-");
        assertThat(hosts(ChartFolder.of(Generator.chart(cluster, ChartFolder.INFO), folder), "{}"))
                .containsOnly("own.example.com");
    }

    @Test
    void oneNameForAllLoadBalancersGetsAWarning() {
        String warning = "gives all load balancers the same name";

        assertThat(Generator.advice(cluster(BALANCERS.annotation(KEY, "own.example.com")))
                        .toString())
                .contains(warning);
        assertThat(Generator.advice(cluster(BALANCERS).annotation(KEY, "own.example.com"))
                        .toString())
                .contains(warning);
        assertThat(Generator.advice(cluster(BALANCERS.bootstrapAnnotation(KEY, "own.example.com")))
                        .toString())
                .doesNotContain(warning);
    }

    private static KafkaCluster cluster(Access access) {
        return KafkaCluster.named("shop")
                .listeners(
                        Listener.plaintext("client", 9092),
                        Listener.plaintext("lan", 9094).acceptOpen().access(access));
    }

    private static List<String> hosts(ChartFolder chart, String values) throws IOException {
        return Pattern.compile(Pattern.quote(KEY) + "\"?: \"?([^\"\n]+)")
                .matcher(chart.render("shop", "web", values).yaml())
                .results()
                .map(line -> line.group(1))
                .toList();
    }
}
