package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.check.settings.TopicKeys;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.takeover.input.TopicList.RunningTopic;
import io.github.kafkak8s.takeover.java.JavaExpression;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The topics of a running cluster, as they are: describing them changes nothing in Kafka. */
public final class RunningTopics {
    /** Those of Kafka, of Confluent's brokers, and of MirrorMaker. */
    private static final Pattern INTERNAL =
            Pattern.compile("__.*|_confluent.*|mm2-.*\\.internal|.*\\.checkpoints\\.internal");

    private RunningTopics() {}

    /** All but the internal ones. No setting is left out because a rule refuses it: the Job would then remove it from the topic. */
    public static List<JavaExpression<Topic>> of(List<RunningTopic> topics) {
        boolean isMirrored = topics.stream().anyMatch(topic -> topic.name().matches("mm2-.*\\.internal"));
        return topics.stream()
                .filter(topic -> !(isMirrored && topic.name().equals("heartbeats")))
                .filter(topic -> !INTERNAL.matcher(topic.name()).matches())
                .map(RunningTopics::describe)
                .toList();
    }

    private static JavaExpression<Topic> describe(RunningTopic running) {
        JavaExpression<Topic> topic = JavaExpression.of(Topic::named, running.name())
                .call(Topic::partitions, running.partitions())
                .call(Topic::replicationFactor, running.replicationFactor());
        for (Map.Entry<String, String> setting : running.settings().entrySet()) {
            topic = TopicKeys.isOfTools(setting.getKey())
                    ? topic
                    : topic.call(Topic::config, setting.getKey(), setting.getValue());
        }
        return topic;
    }
}
