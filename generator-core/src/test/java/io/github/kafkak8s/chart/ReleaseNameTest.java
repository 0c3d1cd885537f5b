package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names follow from the release's: too long a one is refused, never cut. */
class ReleaseNameTest {
    private static final Pattern LIMIT = Pattern.compile("can have at most ([0-9]+)\\s+characters");
    /** Helm's own limit. */
    private static final int LONGEST_RELEASE = 53;

    private static final int LONGEST_STATEFUL_SET = 52;
    private static final int LONGEST_NAME = 63;
    /** For what has no namespace of its own and carries its claim's in its name, and for Secrets. */
    private static final int LONGEST_SUBDOMAIN = 253;

    @TempDir
    Path folder;

    static List<String> bases() {
        return Thorough.some(TriedBases.names());
    }

    @ParameterizedTest
    @MethodSource("bases")
    void theLongestNameRendersAndALongerOneIsRefused(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder).withHooks();
        Matcher limit = LIMIT.matcher(ChartFolder.files(base).get("README.md"));
        assertThat(limit.find()).isTrue();
        int longest = Integer.parseInt(limit.group(1));

        HelmRun.Outcome outcome = chart.render("r".repeat(longest), "ns", "{}");

        assertThat(outcome.refusal()).isEmpty();
        int longestName = 0;
        for (Object document : Yaml.readAll(outcome.yaml())) {
            Map<String, Object> object = Trees.map(document);
            String name = (String) Trees.map(object.get("metadata")).get("name");
            if (Set.of("Certificate", "PersistentVolume", "Secret").contains(object.get("kind"))) {
                assertThat(name).hasSizeLessThanOrEqualTo(LONGEST_SUBDOMAIN);
                continue;
            }
            boolean isStatefulSet = object.get("kind").equals("StatefulSet");
            assertThat(name).hasSizeLessThanOrEqualTo(isStatefulSet ? LONGEST_STATEFUL_SET : LONGEST_NAME);
            longestName = Math.max(longestName, name.length());
        }
        String longer = "r".repeat(longest + 1);
        HelmRun.Outcome refused = chart.render(longer, "ns", "{}");
        assertThat(refused.refusal()).contains(longer);
        if (longest < LONGEST_RELEASE) {
            assertThat(refused.refusal())
                    .contains("has " + (longest + 1) + " characters")
                    .contains("Use at most " + longest);
            assertThat(longestName).as("the limit is no lower than it must be").isGreaterThan(LONGEST_STATEFUL_SET - 3);
        }
    }

    /** A headless Service often has the name of its StatefulSet. */
    @Test
    @Tag("thorough")
    void theNameOfAServiceFixesNoOther() throws IOException {
        KafkaCluster cluster = KafkaCluster.named("kafka")
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(3).serviceName("kafka-broker"))
                .topics(Topic.named("orders"));
        ChartFolder chart = ChartFolder.of(Chart.of(cluster, ChartFolder.INFO, ClusterResources::of), folder);

        assertThat(chart.render("shop", "ns", "{}").yaml())
                .contains("shop-broker-0.kafka-broker.ns.svc")
                .doesNotContain("kafka-broker-0");
        assertThat(chart.render("shop", "ns", """
                                extraObjects:
                                - apiVersion: autoscaling/v2
                                  kind: HorizontalPodAutoscaler
                                  metadata: {name: hpa}
                                  spec: {scaleTargetRef: {kind: StatefulSet, name: shop-broker}}
                                """).refusal())
                .contains("HorizontalPodAutoscaler hpa scales shop-broker");
    }

    /** Where the names of StatefulSets are fixed, those of Jobs are the longest. */
    @Test
    @Tag("thorough")
    void jobsForTopicsNeedAShorterOne() throws IOException {
        ChartFolder named = ChartFolder.of("named", folder);

        assertThat(named.render("r".repeat(46), "ns", "{}").refusal()).isEmpty();
        assertThat(named.render("r".repeat(46), "ns", "topics: [{name: a}]").refusal())
                .contains("1 problem(s)")
                .contains("Use at most 45, or set fullnameOverride.");
    }

    @Test
    void whoeverGivesANameIsNotToldToGiveOne() throws IOException {
        assertThat(ChartFolder.of("kraft-production", folder)
                        .render("a", "ns", "fullnameOverride: " + "n".repeat(50))
                        .refusal())
                .contains("fullnameOverride: \"nnn")
                .contains("Use at most 41.")
                .doesNotContain("or set fullnameOverride");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.b", "1a", "a.example.com"})
    void whatIsNoDnsLabelIsRefused(String name) throws IOException {
        HelmRun.Outcome outcome = ChartFolder.of("kraft-production", folder).render(name, "ns", "{}");

        assertThat(outcome.refusal()).contains("release name: \"" + name + "\" is not a valid DNS label");
    }
}
