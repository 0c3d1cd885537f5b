package io.github.kafkak8s.takeover.input;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The topics of a running cluster, as {@code kafka-topics --describe} prints them. That tool also lists settings that topics only inherit
 * from the brokers. So for each topic that {@code kafka-configs --describe} lists in the same file, only its settings count.
 */
public final class TopicList {
    private static final int MOST_CHARACTERS = 100_000_000;
    private static final String NAME = "([A-Za-z0-9._-]{1,249})";

    private static final Pattern TOPIC = Pattern.compile(
            "Topic: ?" + NAME
                    + "\\s+(?:TopicId: \\S+\\s+)?PartitionCount: ?([0-9]{1,6})\\s+ReplicationFactor: ?([0-9]{1,4})\\s+Configs: ?(.*?)(\\sMarkedForDeletion: ?true)?");

    private static final Pattern PARTITION = Pattern.compile("Topic: " + NAME + "\\s+Partition: [0-9]+\\s.*");
    private static final Pattern OWN_SETTINGS = Pattern.compile("Dynamic configs for topic " + NAME + " are:");
    private static final Pattern SETTING = Pattern.compile("([a-z][a-z0-9._-]*)=(.*?) sensitive=.*");

    /** Values can be lists, so a comma ends one only if a key follows. */
    private static final Pattern NEXT_SETTING = Pattern.compile(",(?=[a-z][a-z0-9._-]*=)");

    private final SortedMap<String, RunningTopic> topics = new TreeMap<>();
    private final Map<String, Integer> partitionLines = new HashMap<>();
    private final Map<String, SortedMap<String, String>> ownSettings = new HashMap<>();
    private final Set<String> deleted = new HashSet<>();

    /** The topic whose own settings are being read. They count once something else follows, since the file may be cut off. */
    private String open = "";

    /** The topic whose settings were in the line before. */
    private String heading = "";

    private SortedMap<String, String> settings = new TreeMap<>();

    /** One topic. */
    public record RunningTopic(
            String name, int partitions, int replicationFactor, SortedMap<String, String> settings) {}

    private TopicList() {}

    /**
     * By name. Other lines, such as warnings of the tools, are skipped.
     *
     * @throws ImportException if the text has no topic, one twice, or only a part of one
     */
    public static List<RunningTopic> of(String text) {
        if (text.length() > MOST_CHARACTERS) {
            throw new ImportException("The kafka-k8s.topics file is longer than " + MOST_CHARACTERS
                    + " characters. Export fewer topics, with kafka-topics --describe --topic PATTERN.");
        }
        TopicList list = new TopicList();
        text.replace('\u00a0', ' ')
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .forEach(list::read);
        return list.all();
    }

    private void read(String line) {
        Matcher topic = TOPIC.matcher(line);
        Matcher partition = PARTITION.matcher(line);
        Matcher own = OWN_SETTINGS.matcher(line);
        Matcher setting = SETTING.matcher(line);
        if (!heading.isEmpty() && !partition.matches()) {
            throw new ImportException(
                    "In the kafka-k8s.topics file, no partition follows the line of the topic " + heading
                            + ", so this line may be wrapped. Export the topics again, with kafka-topics --describe and no filter.");
        }
        heading = topic.matches() ? topic.group(1) : "";
        if (partition.matches()) {
            partitionLines.merge(partition.group(1), 1, Integer::sum);
        } else if (topic.matches()) {
            open("");
            add(topic);
        } else if (own.matches()) {
            open(own.group(1));
        } else if (setting.matches()) {
            settings.put(setting.group(1), setting.group(2));
        } else {
            // It may be a damaged setting or heading, so the open topic keeps what kafka-topics lists.
            open = "";
        }
    }

    private void open(String topic) {
        ownSettings.put(open, settings);
        open = topic;
        settings = new TreeMap<>();
    }

    private void add(Matcher line) {
        String name = line.group(1);
        SortedMap<String, String> all = new TreeMap<>();
        NEXT_SETTING
                .splitAsStream(line.group(4))
                .map(setting -> setting.split("=", 2))
                .filter(setting -> setting.length == 2)
                .forEach(setting -> all.put(setting[0], setting[1].strip()));
        if (line.group(5) != null) {
            deleted.add(name);
        }
        RunningTopic topic =
                new RunningTopic(name, Integer.parseInt(line.group(2)), Integer.parseInt(line.group(3)), all);
        if (topics.put(name, topic) != null) {
            throw new ImportException("The kafka-k8s.topics file lists the topic " + name
                    + " twice. Export the topics of one cluster again, and write the file with > instead of >>.");
        }
    }

    private List<RunningTopic> all() {
        if (topics.isEmpty()) {
            throw new ImportException(
                    "The kafka-k8s.topics file describes no topic. Use the output of kafka-topics --describe;"
                            + " see docs/takeover.md.");
        }
        Stream.of(partitionLines.keySet(), ownSettings.keySet())
                .flatMap(Set::stream)
                .filter(name -> !name.isEmpty() && !topics.containsKey(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new ImportException(
                            "The kafka-k8s.topics file mentions the topic " + name
                                    + ", but lacks its line with PartitionCount, so the file is incomplete. Export the topics again.");
                });
        List<RunningTopic> all = new ArrayList<>();
        for (RunningTopic topic : topics.values()) {
            int listed = partitionLines.getOrDefault(topic.name(), 0);
            if (listed != topic.partitions()) {
                throw new ImportException(
                        "The kafka-k8s.topics file lists " + listed + " of the " + topic.partitions()
                                + " partitions of " + topic.name()
                                + ", so the file is incomplete. Export the topics again, with kafka-topics --describe and no filter.");
            }
            if (!deleted.contains(topic.name())) {
                all.add(new RunningTopic(
                        topic.name(),
                        topic.partitions(),
                        topic.replicationFactor(),
                        ownSettings.getOrDefault(topic.name(), topic.settings())));
            }
        }
        return all;
    }
}
