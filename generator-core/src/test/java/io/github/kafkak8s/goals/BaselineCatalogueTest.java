package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.project.KafkaProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * If the new files change an object, no way of finding the baseline reports "nothing changes", or misses a refusal. For more changes, add
 * {@code -Dbaseline.seed=7 -Dbaseline.count=20}.
 */
class BaselineCatalogueTest {
    enum Way {
        PLAIN,
        NEW_VERSION,
        SAME_VERSION,
        LOWER_VERSION,
        FIRST_VERSION,
        NO_MORE_VERSIONS,
        ENVIRONMENT,
        MOVED,
        BEFORE_FOLDER,
        BEFORE_REVISION,
        BEFORE_SAME_VERSION,
        CHART_ONLY,
        KAFKA_PROJECT
    }

    @TempDir
    Path folder;

    static Stream<Arguments> cases() {
        Random random = new Random(Long.getLong("baseline.seed", 1));
        int count = Integer.getInteger("baseline.count", Boolean.getBoolean("thorough") ? 6 : 1);
        List<Change> changes = new ArrayList<>(Catalogue.all());
        List<Arguments> cases = new ArrayList<>();
        for (Way way : Way.values()) {
            Collections.shuffle(changes, random);
            changes.stream()
                    .filter(change -> !objects(change.before(), way).equals(objects(change.after(), way)))
                    // A chart takes seconds.
                    .limit(way == Way.CHART_ONLY ? 1 + count / 10 : count)
                    .forEach(change -> cases.add(Arguments.of(way, change)));
        }
        return cases.stream();
    }

    /** The files with objects. A chart never contains the Namespace. */
    private static Map<String, String> objects(KafkaCluster cluster, Way way) {
        Map<String, String> files = new TreeMap<>(Generator.manifests(cluster));
        files.keySet()
                .removeIf(
                        file -> !file.matches("[0-9]+-.*") || (way == Way.CHART_ONLY && file.contains("-namespace-")));
        return files;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void thePlanReportsTheChange(Way way, Change change) throws IOException {
        String plan = plan(way, change.before(), change.after());

        assertThat(plan).doesNotContain(": nothing changes", ": new cluster");
        if (way == Way.CHART_ONLY) {
            assertThat(plan).contains("one-way", "These files of the chart change");
        } else {
            assertThat(Changes.between(Generator.manifests(change.before()), Generator.manifests(change.after()))
                            .refusals())
                    .allSatisfy(refusal -> assertThat(plan).contains(refusal.token()));
        }
    }

    private String plan(Way way, KafkaCluster running, KafkaCluster described) throws IOException {
        if (way == Way.KAFKA_PROJECT) {
            List<String> log = new CopyOnWriteArrayList<>();
            library(running).log(line -> {}).generate();
            library(described).log(log::add).plan();
            return String.join("\n", log);
        }
        Workspace project = new Workspace(folder);
        project.withChart = way == Way.CHART_ONLY;
        project.withManifests = !project.withChart;
        project.environment = way == Way.ENVIRONMENT ? "production" : "";
        project.version = switch (way) {
            case NEW_VERSION, SAME_VERSION, LOWER_VERSION, NO_MORE_VERSIONS, BEFORE_SAME_VERSION -> "1.1";
            default -> null;
        };
        project.generate(running);
        if (List.of(Way.SAME_VERSION, Way.LOWER_VERSION, Way.BEFORE_SAME_VERSION)
                        .contains(way)
                && running.name().equals(described.name())) {
            // The change returns to version 1.0, so a comparison with only that version finds nothing.
            Workspace older = new Workspace(folder.resolve("older"));
            older.generate(described);
            Files.move(older.deployed(described.name()), project.deployed(running.name() + "/1.0"));
        }
        String before = null;
        switch (way) {
            case NEW_VERSION, FIRST_VERSION -> project.version = "1.2";
            case LOWER_VERSION -> project.version = "1.0";
            case NO_MORE_VERSIONS -> project.version = null;
            case MOVED -> project.environment = "production";
            case BEFORE_FOLDER, BEFORE_REVISION, BEFORE_SAME_VERSION -> {
                project.commit();
                Files.move(project.deployed(""), folder.resolve("old"));
                project.generate(described);
                before = way == Way.BEFORE_FOLDER ? "old" : "HEAD";
            }
            default -> {}
        }
        return project.plan(described, before);
    }

    private KafkaProject library(KafkaCluster cluster) {
        return KafkaProject.of("com.example:shop", folder.resolve("deploy"), () -> cluster)
                .buildDirectory(folder.resolve("build"))
                .option("chart", "false");
    }
}
