package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that no description has, so that nothing but this compares what they do. */
class FrameValuesTest {
    private static final String SAMPLE = "kraft-production";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    @TempDir
    Path folder;

    @Test
    void fullnameOverrideIsAsGoodAsTheNameOfTheRelease() throws IOException {
        ChartFolder chart = ChartFolder.of(SAMPLE, folder).withHooks();

        assertThat(chart.render("shop", "web", "fullnameOverride: hot").yaml())
                .isEqualTo(chart.render("hot", "web", "{}").yaml())
                .contains("name: hot-broker", "name: hot-test", "app.kubernetes.io/instance: \"hot\"");
    }

    @Test
    void eachPartOfTheAffinityReplacesTheSameOneOfTheChart() throws IOException {
        String nodes = "nodeAffinity: {" + PREFERRED + ": [{weight: 100, preference: {}}]}";
        Object written = Map.of(PREFERRED, List.of(Map.of("weight", 100, "preference", Map.of())));
        List<Object> standard = affinity("{}");

        List<Object> both = affinity("{affinity: {" + nodes + "}, controller: {affinity: {" + nodes + "}}}");

        for (int i = 0; i < 2; i++) {
            Map<String, Object> expected = new HashMap<>(Trees.map(standard.get(i)));
            assertThat(expected.put("nodeAffinity", written)).isNull();
            assertThat(both.get(i)).isEqualTo(expected);
        }
        assertThat(affinity("affinity: {podAntiAffinity: null}")).isEqualTo(standard);
        assertThat(affinity("affinity: {podAntiAffinity: {}}")).containsExactly(null, standard.get(1));
        assertThat(affinity("affinity: {podAntiAffinity: {}, " + nodes + "}").get(0))
                .isEqualTo(Map.of("nodeAffinity", written));
        assertThat(affinity("podAntiAffinity: none").get(0)).isNull();
    }

    /** Helm itself removes entries of the chart's defaults only. */
    @Test
    void nullRemovesWhatAnotherFileOfValuesHas() throws IOException {
        ChartFolder chart = ChartFolder.of(SAMPLE, folder).withHooks();
        String values = """
                env: {A: a%1$s}
                commonLabels: {a: a%1$s}
                commonAnnotations: {b: a%1$s}
                podLabels: {c: a%1$s}
                podAnnotations: {d: a%1$s}
                nodeSelector: {e: a%1$s}
                service: {annotations: {f: a%1$s}}
                serviceAccount: {annotations: {g: a%1$s}}
                """;

        assertThat(ComparableObjects.of(chart.render("shop", "web", values.formatted(", X: null"))
                        .yaml()))
                .isEqualTo(ComparableObjects.of(
                        chart.render("shop", "web", values.formatted("")).yaml()))
                .hasSizeGreaterThan(10);
    }

    /** Flux and Kustomize refuse YAML with a key that is there twice. */
    @Test
    @Tag("thorough")
    void aLabelForPrometheusReplacesThatOfAllObjects() throws IOException {
        String yaml = ChartFolder.of("observed", folder)
                .render("shop", "web", "commonLabels: {release: a}")
                .yaml();

        assertThat(yaml)
                .contains("\"release\": \"a\"", "\"release\": \"prometheus\"")
                .doesNotContainPattern("\"release\": .*\\s+\"release\": ");
    }

    @Test
    void anEmptySectionOfAllChartsIsNone() throws IOException {
        assertThat(render("global:\n")).isEqualTo(render("{}"));
    }

    @Test
    void peersAreWrittenAsInANetworkPolicy() throws IOException {
        String peers = """
                - podSelector: {}
                - namespaceSelector:
                    matchExpressions:
                    - {key: team, operator: In, values: [a, b]}
                - ipBlock:
                    cidr: 10.0.0.0/8
                    except: [10.1.0.0/16]
                """;

        String yaml = render("listeners:\n  client:\n    peers:\n    " + peers.replace("\n", "\n    "))
                .yaml();

        assertThat(Yaml.readAll(yaml).toString())
                .contains(", " + Yaml.readAll(peers).get(0).toString().substring(1));
    }

    @ParameterizedTest
    @CsvSource({
        "storageclass, storageClass",
        "storageClassName, storageClass",
        "imageRegistrie, imageRegistry",
        "imagePullSecret, imagePullSecrets"
    })
    void aNearMissBelowGlobalIsNamed(String key, String meant) throws IOException {
        assertThat(render("global: {" + key + ": a}").refusal())
                .contains("global." + key + ": is ignored by this chart. Use global." + meant);
        assertThat(render("global: {" + key + ": a, registry: b, postgresql: {}, " + meant
                                + (meant.endsWith("Secrets") ? ": [b.c]}" : ": b.c}"))
                        .refusal())
                .isEmpty();
    }

    @Test
    void extraObjectsStayAsTheyAre() throws IOException {
        String object = """
                apiVersion: example.com/v1
                kind: Monitor
                metadata:
                  name: x
                spec:
                  limit: 1000000
                  text: "{{ .Release.Name }}"
                """;

        HelmRun.Outcome outcome = render("extraObjects:\n- " + object.replace("\n", "\n  "));

        assertThat(Yaml.readAll(outcome.yaml())).contains(Yaml.readAll(object).get(0));
    }

    @Test
    void noExtraObjectScalesAStatefulSet() throws IOException {
        String scaler = """
                extraObjects:
                - apiVersion: autoscaling/v2
                  kind: HorizontalPodAutoscaler
                  metadata: {name: x}
                  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: %s}}
                """;

        assertThat(render(scaler.formatted("shop-controller")).refusal())
                .contains("extraObjects: HorizontalPodAutoscaler x scales shop-controller, and would stop pods");
        assertThat(render(scaler.formatted("web")).isRefused()).isFalse();
    }

    @Test
    void onOpenShiftNoPodNamesItsUser() throws IOException {
        ChartFolder chart = ChartFolder.of(SAMPLE, folder).withHooks();

        assertThat(chart.render("shop", "web", "{}").yaml()).contains("runAsUser:", "runAsGroup:", "fsGroup:");
        assertThat(chart.render("shop", "web", "openshift: true").yaml())
                .contains("name: shop-test")
                .doesNotContain("runAsUser:", "runAsGroup:", "fsGroup:");
        assertThat(render("podSecurityContext: {enabled: false}").refusal())
                .contains("On OpenShift, set openshift to true");
    }

    @Test
    void thePodOfTheTestIsLikeTheOthers() throws IOException {
        String pod = ChartFolder.of(SAMPLE, folder)
                .withHooks()
                .render("shop", "web", """
                        commonLabels: {owner: a}
                        podLabels: {tier: b}
                        podAnnotations: {note: c}
                        priorityClassName: high
                        imagePullSecrets: [{name: d}]
                        """)
                .yaml()
                .split("name: shop-test", 2)[1];

        assertThat(pod)
                .contains("\"owner\": \"a\"", "\"tier\": \"b\"", "\"note\": \"c\"", "name: \"d\"")
                .contains("priorityClassName: \"high\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "limits: {memory: 8G}}, heap: 4G -> ",
                "limits: {memory: 8G}}, heap: 4001M -> heap: 4001M is more than half of the memory, 8G",
                "requests: {memory: 8192Mi}} -> ",
                "limits: {memory: 1.5Gi}}, heap: .75Gi -> ",
                "limits: {memory: 1.5Gi}}, heap: .76Gi -> heap: .76Gi is more than half of the memory, 1.5Gi",
                "limits: {memory: 8589934592}, requests: {memory: 8Gi, cpu: .5}} -> ",
                "limits: {memory: 8}} -> resources.limits.memory: 8 is too little for a Java server. Use at least 448Mi",
                "limits: {memory: 448Mi}} -> ",
                "limits: {memory: 8}}, heap: 300Mi -> Use at least 600Mi",
                "limits: {memory: 600Mi}}, heap: 300Mi -> ",
                "limits: {memory: 8}}, config: {log.cleaner.dedupe.buffer.size: 536870912} -> Use at least 1152Mi",
                "limits: {memory: 1152Mi}}, config: {log.cleaner.dedupe.buffer.size: 536870912} -> ",
                "limits: {memory: 1Gi}}, heap: 63Mi -> heap: 63Mi is too little for a Java server. Use at least 192Mi",
                "limits: {memory: 1Gi}}, heap: 192Mi -> ",
                "requests: {memory: 4Gi}} -> resources.requests.memory: 4Gi differs from the limit, 8Gi"
            })
    void memory(String resources, String refusal) throws IOException {
        HelmRun.Outcome outcome = render("{resources: {" + resources + "}");

        assertThat(outcome.isRefused()).isEqualTo(refusal != null);
        assertThat(outcome.refusal()).contains(refusal == null ? "" : refusal);
    }

    @Test
    void whatIsForUmbrellaChartsDoesNotPassUnnoticedElsewhere() throws IOException {
        assertThat(render("{enabled: false}").refusal()).contains("enabled: false works only in an umbrella chart");
        assertThat(render("{enabled: true}").isRefused()).isFalse();
    }

    /** Of brokers and controllers. */
    private List<Object> affinity(String values) throws IOException {
        return Yaml.readAll(render(values).yaml()).stream()
                .map(Trees::map)
                .filter(object -> object.get("kind").equals("StatefulSet"))
                .map(set -> Trees.map(
                        Trees.map(Trees.map(set.get("spec")).get("template")).get("spec")))
                .map(pod -> pod.get("affinity"))
                .toList();
    }

    private HelmRun.Outcome render(String values) throws IOException {
        return ChartFolder.of(SAMPLE, folder).render("shop", "web", values);
    }
}
