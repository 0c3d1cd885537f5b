package io.github.kafkak8s.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.changes.catalogue.Fate;
import io.github.kafkak8s.changes.catalogue.Section;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding.Time;
import io.github.kafkak8s.golden.Refresh;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the generator says of each change in the catalogue fits what the products do, and docs/reference/changes.md tells it. */
class ChangesPageTest {
    private static final Path DOCUMENT = Samples.root().resolve("docs/reference/changes.md");
    private static final Refresh REFRESH = new Refresh("changes.refresh", ChangesPageTest.class);
    private static final Map<Change, Changes> COMPARED = new HashMap<>();

    static List<Change> changes() {
        return Catalogue.all();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void noRecordIsLostWithoutARefusal(Change change) {
        if (change.fate() != Fate.KEPT) {
            assertThat(between(change).refusals())
                    .as("%s: %s", change, change.fate())
                    .isNotEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("changes")
    void whatKubernetesRefusesHasARemedy(Change change) {
        Changes found = between(change);
        boolean hasRemedy = found.others().stream()
                .anyMatch(finding -> finding.time() == Time.APPLYING || finding.effect() == Effect.RECREATION);

        // What generate refuses may have steps of its own, for those who accept it.
        if (found.refusals().isEmpty() || !change.refused().isEmpty()) {
            assertThat(hasRemedy)
                    .as("%s: %s", change, found)
                    .isNotEqualTo(change.refused().isEmpty());
        }
    }

    @Test
    void theDocumentTellsIt() throws IOException {
        String document = document();
        if (REFRESH.isRequested()) {
            Files.writeString(DOCUMENT, document);
        }

        assertThat(DOCUMENT).as(REFRESH.advice()).hasContent(document);
    }

    private static Changes between(Change change) {
        return COMPARED.computeIfAbsent(change, ChangesPageTest::compare);
    }

    private static Changes compare(Change change) {
        SortedMap<String, String> before = Generator.manifests(change.before());
        return Changes.between(before, ClaimTemplates.kept(before, Generator.manifests(change.after())));
    }

    private static String document() {
        StringBuilder text = new StringBuilder("""
                # How changes affect a running cluster

                Find your change in the first column. The column *Result* shows what happens if you make only that change.
                "Refused" means that `generate` stops. To "accept" a refused change, [list it in `acceptedChanges`](../plan.md#accept-a-refused-change). Bold text shows
                the damage if you force the change into Kubernetes, and past the [pods' own checks](../recovery.md).

                The tests for this page stopped all pods, made the change, and started the pods again. A rolling update mixes old and new pods,
                and can do more harm.

                The example cluster has three dedicated controllers and three brokers, each with one PersistentVolumeClaim. In *combined mode*,
                the first brokers are also the controllers.
                """);
        for (Section section : Catalogue.sections()) {
            text.append("\n## ").append(section.title()).append("\n\n");
            text.append(section.note().isEmpty() ? "" : section.note() + "\n\n");
            text.append("| Change | What to do | Result |\n|---|---|---|\n");
            for (Change change : section.changes()) {
                text.append("| ")
                        .append(String.join(
                                " | ",
                                change.name(),
                                change.advice().isEmpty() ? "Apply it." : change.advice(),
                                said(change) + kubernetes(change) + kafka(change.fate())))
                        .append(" |\n");
            }
        }
        return text + "\nThis page is generated.\n";
    }

    private static String said(Change change) {
        Changes changes = between(change);
        if (!changes.refusals().isEmpty()) {
            return changes.refusals().stream()
                    .map(refusal -> "`" + refusal.harm() + "`")
                    .distinct()
                    .collect(Collectors.joining(", ", "Refused: ", ""));
        }
        if (!change.refused().isEmpty()) {
            return "A plain `kubectl apply` fails";
        }
        List<String> restarted = changes.notes().stream()
                .filter(note -> note.matches(".* pods? restarts?\\b.*, because of .*"))
                .map(note -> note.contains("-broker") ? "Brokers" : "Controllers")
                .toList();
        if (restarted.size() == Layout.of(change.before()).podSets().size()) {
            return "All pods restart";
        }
        return restarted.isEmpty()
                ? "No restart"
                : restarted.stream().distinct().collect(Collectors.joining(" and ", "", " restart"));
    }

    private static String kubernetes(Change change) {
        return change.refused().isEmpty() || between(change).refusals().isEmpty() ? "" : ". Kubernetes also rejects it";
    }

    private static String kafka(Fate fate) {
        return switch (fate) {
            case KEPT -> "";
            case LOST -> ". **Data loss**";
            case STOPPED -> ". **Kafka does not start**";
        };
    }
}
