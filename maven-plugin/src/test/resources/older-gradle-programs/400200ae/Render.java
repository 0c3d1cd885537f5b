package com.example;

import static java.util.stream.Collectors.joining;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

public final class Render {
    public static void main(String... args) {
        OutputFolder folder = new OutputFolder(Path.of(args[0]));
        List<String> options = List.of(args).subList(1, args.length);
        KafkaCluster cluster = new MyKafka().define();
        SortedMap<String, String> files = Generator.manifests(cluster, folder.committed());

        if (options.contains("check")) {
            refuse(folder.diff(cluster, files));
            return;
        }
        Changes changes = Changes.between(folder.committed(), files);
        refuse(changes.refusals().stream()
                .filter(change -> !options.contains(change.token()))
                .map(Object::toString)
                .collect(joining("\n")));
        changes.others().forEach(System.out::println);
        folder.write(cluster, files, false);
    }

    private static void refuse(String reasons) {
        if (!reasons.isEmpty()) {
            throw new IllegalStateException(reasons);
        }
    }
}
