package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import java.util.Map;

/** Warns of annotations that make a webhook inject an agent where it fails. A decoration may mend that, so nothing is refused. */
final class AgentRules {
    private static final String VAULT = "vault.hashicorp.com/agent-inject";

    /** With these, OpenTelemetry and Datadog add their agent to {@code JAVA_TOOL_OPTIONS}. */
    private static final String JAVA_AGENTS =
            "instrumentation[.]opentelemetry[.]io/inject-java|admission[.]datadoghq[.]com/java-lib[.]version";

    private AgentRules() {}

    static void check(Layout layout, Problems problems) {
        Map<String, String> ofSupportPods =
                layout.cluster().pods().supportPods().annotations();
        problems.at(layout.brokers().path() + ".annotation[" + VAULT + "]")
                .adviseIf(
                        "true".equals(annotations(layout.brokers()).get(VAULT)) && !ofSupportPods.containsKey(VAULT),
                        "also applies to the pods of Jobs, companions and helm test. Vault rejects these pods, because they"
                                + " lack the brokers' token volume. Add supportPodAnnotation(\"" + VAULT
                                + "\", \"false\").");
        for (PodSet podSet : layout.podSets()) {
            annotations(podSet)
                    .forEach(
                            (key, value) -> problems.at(podSet.path() + ".annotation[" + key + "]")
                                    .adviseIf(
                                            podSet.isKafka() && key.matches(JAVA_AGENTS) && !value.equals("false"),
                                            "starts an agent in every JVM of the container, including the readiness probe, which has only 160 MiB"
                                                    + " of heap. Mount the agent's jar instead, and add jvmOption(\"-javaagent:…\")."));
        }
    }

    private static Map<String, String> annotations(PodSet podSet) {
        return podSet.group().pods().metadata().annotations();
    }
}
