package io.github.kafkak8s.folders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.Target;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A refusal never claims that a cluster runs, and advises to delete a folder only if nothing is lost with it. */
class ChangeReportTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("orders");
    private static final Refusal ONE = refusal("one");
    private static final Refusal TWO = refusal("two");
    private static final String REFUSED =
            "orders (String): 2 changes are refused, because they could harm a cluster that runs from ";

    @TempDir
    Path project;

    @Test
    void theWayOutComesFirstAndTheCommandLast() {
        assertThat(refusals(report(List.of(), false, generated("deploy/orders")))
                        .lines())
                .containsExactly(
                        REFUSED
                                + "deploy/orders. If no cluster runs from this folder, delete the folder and run generate again.",
                        "  " + ONE,
                        "  " + TWO,
                        "To continue anyway, run:",
                        "  mvn generate -Dkafka-k8s.acceptedChanges=" + ONE.token() + "," + TWO.token(),
                        "Also use this command if you are undoing a change that you generated but never applied.");
    }

    @Test
    void theCommandKeepsAcceptedChangesButNotThoseThatMatchNothing() {
        assertThat(refusals(report(List.of(ONE.token(), "stale"), false, generated("deploy/orders"))))
                .startsWith("orders (String): 1 change is refused, because it could harm")
                .contains(
                        "\nkafka-k8s.acceptedChanges contains stale, which matches no refused change in this module.\n")
                .contains("acceptedChanges=" + ONE.token() + "," + TWO.token() + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.md", "manifests/mine.yaml", "chart/values.yaml", "nested/manifests/a.yaml"})
    void aFolderWithOtherOrEditedFilesMustStay(String file) throws IOException {
        Path manifests = generated("deploy/orders");
        Files.createDirectories(manifests.resolveSibling(file).getParent());
        Files.writeString(manifests.resolveSibling(file), "mine\n");

        assertThat(refusals(report(List.of(), false, manifests)))
                .startsWith(REFUSED + "deploy/orders. If no cluster runs from this folder, use the command below."
                        + " Do not delete the folder, because you would lose deploy/orders/" + file + ".\n");
    }

    @Test
    void aClusterMayRunFromAnOlderVersion() {
        assertThat(refusals(report(List.of(), true, generated("deploy/orders/1.1"))))
                .startsWith(REFUSED
                        + "deploy/orders/1.1. If no version of this cluster is deployed, use the command below.\n");
    }

    @Test
    void allOldFoldersAreNamed() {
        assertThat(refusals(report(List.of(), false, generated("deploy/old"), generated("deploy/older"))))
                .startsWith(REFUSED
                        + "deploy/old or deploy/older. If no cluster runs from these folders, delete the folders and");
    }

    @Test
    void aClusterMayRunFromEitherSideOfAMerge() throws IOException {
        Path manifests = generated("deploy/orders");
        Path inventory = manifests.resolve("inventory.sha256");
        Files.writeString(inventory, "<<<<<<< HEAD\n" + Files.readString(inventory) + "=======\n>>>>>>> other\n");

        assertThat(refusals(report(List.of(), false, manifests)))
                .contains(
                        "If no cluster runs from this folder on either of the merged Git branches, delete the folder");
    }

    @Test
    void aWarningRefusesNothing() {
        assertThat(report(List.of(), false, generated("target/orders"))
                        .risks(this::name)
                        .lines())
                .containsExactly(
                        "orders (String): 2 changes could harm a cluster that runs from target/orders.",
                        "  " + ONE,
                        "  " + TWO);
    }

    @Test
    void whatCannotBeUndoneIsAWarningAndAnOldJobIsNot() {
        Findings findings = new Findings();
        findings.note(Effect.ONE_WAY, "Records are deleted.");
        findings.note(Effect.ROLLING_RESTART, "Pods restart.");
        findings.first(Effect.NONE, "Wait.");
        findings.runAgain("kafka", "orders-topics", "creates topics");
        ChangeReport report = new ChangeReport(List.of());
        report.add(definition(), Changes.none().with(findings.others()));
        List<String> lines = new ArrayList<>();

        report.log(new Log() {
            @Override
            public void error(String text) {
                lines.add("ERROR " + text);
            }

            @Override
            public void warn(String text) {
                lines.add("WARNING " + text);
            }

            @Override
            public void info(String text) {
                lines.add("INFO " + text);
            }
        });

        assertThat(lines)
                .map(line -> line.replace(" orders (String):", "").replaceFirst("(?s),.*", ""))
                .containsExactly(
                        "WARNING Wait.",
                        "INFO If you applied this same description before",
                        "WARNING Records are deleted.",
                        "INFO Pods restart.");
    }

    private static Definition definition() {
        return new Definition(
                String.class, CLUSTER, new Target("", ""), cluster -> Decorations.none(), new TreeMap<>(), List.of());
    }

    private static Refusal refusal(String name) {
        return new Refusal(Harm.COORDINATION, name, "brokers", "", "", "Records are lost.", "Keep it.");
    }

    private Path generated(String folder) {
        Stream.of("manifests", "chart")
                .forEach(kind -> new OutputFolder(project.resolve(folder).resolve(kind))
                        .write(CLUSTER, new TreeMap<>(Map.of("values.yaml", "a: b\n")), false));
        return project.resolve(folder).resolve("manifests");
    }

    private static ChangeReport report(List<String> accepted, boolean isVersioned, Path... manifests) {
        Definition definition = definition();
        ChangeReport report = new ChangeReport(accepted);
        report.add(definition, new Changes(List.of(ONE, TWO), List.of(), List.of()));
        report.comparedWith(definition, new ComparedFolders(List.of(manifests), isVersioned));
        return report;
    }

    private String refusals(ChangeReport report) {
        return report.refusals(this::name, "mvn generate");
    }

    private String name(Path path) {
        return project.relativize(path).toString().replace('\\', '/');
    }
}
