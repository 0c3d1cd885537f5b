package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the ready-made chart refuses about load balancers, IP families and meshes. */
@Tag("thorough")
class NetworkValuesTest {
    private static final String READY = "ready-chart";
    private static final String OUTSIDE = "externalAccess.enabled: true, externalAccess.domain: a.example, ";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | ipFamilies: [IPv4, IPv6] | ipFamilies: Kubernetes rejects two IP families for a single-stack Service
            | serviceMesh: linkerd, podAnnotations: {config.linkerd.io/opaque-ports: a} | podAnnotations: config.linkerd.io/opaque-ports is set by the chart, because serviceMesh is linkerd
            @port: 4143 | serviceMesh: linkerd, @port: 4143 | serviceMesh: the proxy of linkerd needs port 4143, which a listener uses
            | @brokerAnnotations: [{a: b}] | externalAccess.brokerAnnotations: needs 3 map(s) with the same keys
            | @annotations: {a: b}, @bootstrapAnnotations: {a: c} | externalAccess.bootstrapAnnotations: a is already set in externalAccess.annotations
            | @labels: {a: b}, commonLabels: {a: c} | externalAccess.labels: a is already set in commonLabels
            @brokerHost: "k{id}", @bootstrapHost: k1 | @brokerHost: "k{id}", @bootstrapHost: k1 | externalAccess.bootstrapHost: k1.a.example is also the host name of a broker
            @peers: [{ipBlock: {cidr: 0.0.0.0/0}}] | @externalTrafficPolicy: Cluster, @peers: [{ipBlock: {cidr: 0.0.0.0/0}}] | externalAccess.externalTrafficPolicy: Cluster hides the addresses of clients
            ipFamilies: [IPv4] | ipFamilies: [IPv6] | ipFamilies: Kubernetes cannot change the first IP family of a Service from IPv4 to IPv6
            ipFamilies: [IPv4] | ipFamilies: [IPv4, IPv6], ipFamilyPolicy: PreferDualStack |
            | @loadBalancerClass: b | Service kafka-bootstrap-external: Kubernetes cannot change loadBalancerClass from "" to "b"
            serviceMesh: istio-ambient | serviceMesh: linkerd | Keep istio-ambient until the pods have left the mesh, and then add clients:kafka:mesh to acceptedChanges
            serviceMesh: istio-ambient | networkPolicy.enabled: false |
            | serviceMesh: istio-ambient |
            | networkPolicy.egress.enabled: true |
            networkPolicy.egress.enabled: true | | Keep networkPolicy.egress.enabled at true. To make this change anyway, add clients:kafka:egress to acceptedChanges
            @brokerHost: "k{id}" | @brokerHost: "b{id}" | brokers would advertise b0.a.example:9094, b1.a.example:9094, b2.a.example:9094 instead of k0.a.example:9094
            @brokerHost: "k{id}" | @brokerHost: "k{id}", @bootstrapHost: k | externalAccess.bootstrapHost: clients that start at kafka-bootstrap.a.example would be cut off
            @brokerHost: "k{id}", controller.enabled: true | @brokerHost: "k{id}", controller.enabled: true, replicaCount: 4 |
            """)
    void anUpgradeHasOneProblemOrNone(String before, String after, String problem) throws IOException {
        List<HasMetadata> running =
                ClusterResources.of(values(before).cluster()).objects();
        running.forEach(object -> object.getMetadata().getAnnotations().put("meta.helm.sh/release-name", "kafka"));
        Map<String, String> files = KnownObjects.in(ChartFolder.files(READY), running);
        ChartFolder.allowAll(files);

        String refusal = ChartFolder.of(files, folder)
                .render("kafka", "kafka", values(after).valuesFile())
                .refusal();

        if (problem == null) {
            assertThat(refusal).isEmpty();
        } else {
            assertThat(refusal).contains("1 problem(s)", problem);
        }
    }

    /** @param settings by their paths, in which an at sign stands for {@code externalAccess.} */
    private static Combination values(String settings) {
        String all = "{" + OUTSIDE + (settings == null ? "" : settings.replace("@", "externalAccess.")) + "}";
        Map<String, Object> position = Trees.map(Yaml.readAll(all).get(0));
        position.replaceAll(
                (path, setting) -> setting instanceof Number number ? (Object) number.longValue() : setting);
        return SwitchPositions.set(Combination.defaults(ChartBases.all().get(READY)), position);
    }
}
