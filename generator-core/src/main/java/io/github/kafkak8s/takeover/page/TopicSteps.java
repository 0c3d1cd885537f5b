package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.input.Shell;

/** The last step of each page: the topics become a part of the description. It asks the new pods, whose tools and logins are known. */
public record TopicSteps(KafkaCluster cluster, String packageName, String environment) {
    String text(int number) {
        Layout layout = Layout.of(cluster);
        PodSet brokers = layout.brokers();
        String exec = "kubectl exec -n " + Shell.word(cluster.namespace().name()) + " " + brokers.pod(0) + " -- ";
        String options = " " + AdminConfig.server(layout) + " --describe";
        return """

                ## %s. Describe the topics

                To manage the topics as code, export them with Kafka's tools. `import` writes them to a Java class, and prints the line that you add to
                the description. Topics with the same partitions and settings do not change when you apply the result.

                ```sh
                {
                  %s%s%s --entity-type topics &&
                  %s%s%s
                } >topics.txt &&
                mvn kafka-k8s:import -Dkafka-k8s.topics=topics.txt -Dkafka-k8s.instance=%s -Dkafka-k8s.package=%s%s
                ```
                """.formatted(
                        number,
                        exec,
                        brokers.scripts().path("kafka-configs"),
                        options,
                        exec,
                        brokers.scripts().path("kafka-topics"),
                        options,
                        cluster.name(),
                        Shell.word(packageName),
                        environment.isEmpty() ? "" : " -Dkafka-k8s.environment=" + environment);
    }
}
