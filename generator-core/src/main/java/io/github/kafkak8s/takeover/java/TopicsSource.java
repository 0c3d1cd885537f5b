package io.github.kafkak8s.takeover.java;

import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A class that returns topics, for {@code topics(…)} of a description. */
public final class TopicsSource {
    /** A method of Java has at most 64 KiB of code. */
    private static final int PER_METHOD = 100;

    private static final String INDENTATION = " ".repeat(12);

    private TopicsSource() {}

    /** The text of the class. */
    public static String of(List<JavaExpression<Topic>> topics, String packageName, String className) {
        List<String> parts = new ArrayList<>();
        for (int from = 0; from < topics.size(); from += PER_METHOD) {
            parts.add(topics.subList(from, Math.min(from + PER_METHOD, topics.size())).stream()
                    .map(topic -> INDENTATION + topic.code().text(INDENTATION) + ",\n")
                    .collect(Collectors.joining("", "new Topic[] {\n", "        }")));
        }
        boolean isOne = parts.size() == 1;
        StringBuilder methods = new StringBuilder(method(
                "public static Topic[] all",
                isOne
                        ? parts.get(0)
                        : IntStream.rangeClosed(1, parts.size())
                                .mapToObj(part -> "part" + part + "()")
                                .collect(Collectors.joining(
                                        ", ", "Stream.of(", ").flatMap(Stream::of).toArray(Topic[]::new)"))));
        for (int part = 1; part <= parts.size() && !isOne; part++) {
            methods.append(method("private static Topic[] part" + part, parts.get(part - 1)));
        }
        return TextFile.of(TopicsSource.class, "topics-class.txt")
                .with("PACKAGE", packageName)
                .with("TOPIC_TYPE", Topic.class.getName())
                .when("SEVERAL_PARTS", !isOne)
                .with("CLASS", className)
                .with("METHODS", methods)
                .text();
    }

    private static String method(String declaration, String result) {
        return "\n    " + declaration + "() {\n        return " + result + ";\n    }\n";
    }
}
