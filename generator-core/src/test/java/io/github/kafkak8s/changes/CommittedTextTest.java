package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.COMBINED;
import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.listener.Certificates;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The committed folder is as people and merges left it. */
class CommittedTextTest {
    private static final String BROKERS = "60-statefulset-shop-broker.yaml";
    private static final String CONFIG = "20-configmap-shop-broker-config.yaml";
    private static final String CONTROLLERS = "20-configmap-shop-controller-config.yaml";

    private static Changes changes(Map<String, String> committed) {
        return Changes.between(committed, Generator.manifests(DEDICATED));
    }

    @Test
    void beforeTheFirstRenderingThereIsNothingToSay() {
        assertThat(changes(Map.of())).isEqualTo(Changes.none());
    }

    /** Either side may be what runs. */
    @ParameterizedTest
    @CsvSource({"5, 3", "3, 5"})
    void ofAnUnfinishedMergeBothSidesCount(int head, int other) {
        SortedMap<String, String> merge = committed(
                BROKERS,
                text -> text.replace(
                        "  replicas: 3\n",
                        "<<<<<<< HEAD\n  replicas: " + head + "\n=======\n  replicas: " + other + "\n>>>>>>> other\n"));

        Changes changes = changes(merge);

        assertThat(changes.refusals()).extracting(Refusal::token).containsExactly("fewer-brokers:shop-broker:3");
        assertThat(changes.notes())
                .contains(BROKERS
                        + ": contains merge conflict markers, so both sides are compared with the new manifests."
                        + " Files without markers are compared only as Git left them. A revert to a shorter retention deletes records. After git revert, run"
                        + " mvn kafka-k8s:plan -Dkafka-k8s.before=HEAD before you commit.");
    }

    @Test
    void whatOneSideRefusesHidesNothingOfTheOther() {
        Map<String, String> head = Generator.manifests(COMBINED);
        SortedMap<String, String> merge =
                Generator.manifests(DEDICATED.security(s -> s.certificates(Certificates.issuedBy("ca"))));
        merge.replaceAll((file, text) -> head.containsKey(file)
                ? "<<<<<<< HEAD\n" + head.get(file) + "=======\n" + text + ">>>>>>> other\n"
                : text);

        assertThat(changes(merge).refusals())
                .extracting(Refusal::token)
                .contains("coordination:shop", "encryption:shop");
    }

    /** A generator that went back, too, does not know the line that runs. */
    @Test
    void aNewerKafkaThanThisGeneratorKnowsIsNewer() {
        assertThat(changes(committed(BROKERS, text -> text.replaceAll("version: [0-9.]+", "version: 5.0.0")))
                        .refusals())
                .extracting(Refusal::token)
                .containsExactly("older-kafka:shop");
    }

    /** Formats 0 and 1 did not say their number. */
    @Test
    void whatANewerGeneratorRenderedIsNotReplacedByAnOlderFormat() {
        assertThat(changes(committed(
                                CONFIG,
                                text -> text.replace(
                                        "format=" + RenderedFormat.CURRENT + "\n",
                                        "format=" + (RenderedFormat.CURRENT + 1) + "\n")))
                        .refusals())
                .extracting(Refusal::token)
                .containsExactly("older-format:shop");
        assertThat(changes(committed(CONFIG, text -> text.replace("format=" + RenderedFormat.CURRENT + "\n", "\n")))
                        .refusals())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "3 4", "99999999999"})
    void aFormatThatNobodyCanReadIsNone(String format) {
        assertThat(changes(committed(
                                CONFIG,
                                text -> text.replace(
                                        "format=" + RenderedFormat.CURRENT + "\n", "format=" + format + "\n")))
                        .refusals())
                .isEmpty();
    }

    @Test
    void anEmptyClusterIdIsADamage() {
        assertThat(changes(committed(CONFIG, text -> text.replaceFirst("cluster-id=.*", "cluster-id=")))
                        .refusals())
                .singleElement()
                .asString()
                .startsWith(
                        CONFIG + " (unreadable:shop-broker-config): The committed file has a facts.properties with an"
                                + " empty cluster-id. Without it, kafka-k8s cannot check");
    }

    /** Whether the records are safe, nobody can tell then. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a: b: c\n",
                "- 1\n",
                "kind: StatefulSet\n",
                "\t\n",
                "spec: {replicas: x}\n",
                "metadata: {name: [1]}\n",
                "a: &a [*a]\n"
            })
    void whatCannotBeReadIsRefusedByItsOwnName(String text) {
        assertThat(changes(committed(BROKERS, old -> text)).refusals())
                .extracting(Refusal::token)
                .containsExactly("unreadable:shop-broker");
        assertThat(changes(committed(CONFIG, old -> text)).refusals())
                .extracting(Refusal::token)
                .containsExactly("unreadable:shop-broker-config");
    }

    @Test
    void ofACombinedClusterOnlyTheLostFileIsNamed() {
        SortedMap<String, String> committed = Generator.manifests(COMBINED);
        committed.put(BROKERS, "");

        assertThat(Changes.between(committed, Generator.manifests(COMBINED)).refusals())
                .singleElement()
                .hasToString(BROKERS
                        + " (unreadable:shop-broker): The committed file is missing or empty. Without it, kafka-k8s"
                        + " cannot check that the running cluster keeps its records. Restore the file from Git.");
    }

    /** Else, nobody would hear that clients are cut off. */
    @ParameterizedTest
    @ValueSource(strings = {"40-networkpolicy-shop-broker.yaml", "30-service-shop-bootstrap.yaml"})
    void whoCouldConnectIsNotForgotten(String file) {
        for (String text : List.of("", "kind: x: y\n", "kind: NetworkPolicy")) {
            assertThat(changes(committed(file, old -> text)).refusals())
                    .singleElement()
                    .asString()
                    .startsWith(file + " (unreadable:shop-b")
                    .endsWith(". Without it, kafka-k8s cannot check that the running"
                            + " cluster keeps its clients. Restore the file from Git.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"        volumeMounts:\n", "      volumes:\n", "  volumeClaimTemplates:\n"})
    void aFileThatIsCutOffIsNoOtherStorage(String end) {
        assertThat(changes(committed(BROKERS, text -> text.substring(0, text.indexOf(end))))
                        .refusals())
                .extracting(Refusal::token)
                .containsExactly("unreadable:shop-broker");
    }

    @Test
    void morePodsThanAnybodyHasAreADamage() {
        assertThat(changes(committed(BROKERS, text -> text.replace("replicas: 3", "replicas: 2000000000")))
                        .refusals())
                .extracting(Refusal::token)
                .containsExactly("unreadable:shop-broker");
    }

    @Test
    void neitherAMissingLabelNorOtherQuotesHideAChange() {
        SortedMap<String, String> committed = withoutFacts(
                BROKERS,
                text -> text.replace("replicas: 3", "replicas: 5")
                        .replaceFirst("    app.kubernetes.io/component: broker\n", ""));
        committed.computeIfPresent(
                CONFIG, (file, text) -> text.replaceAll("--cluster-id \\S+", "--cluster-id 'AAAAAAAAAAAAAAAAAAAAAA'"));

        assertThat(changes(committed).refusals())
                .extracting(Refusal::token)
                .containsExactly("cluster-id:shop", "fewer-brokers:shop-broker:3");
    }

    @Test
    void theSameIdsInOtherWordsAreNoChange() {
        String ids = "$((1000 + ${POD_NAME##*-}))";

        assertThat(changes(withoutFacts(CONTROLLERS, text -> text.replace(ids, "$((${POD_NAME##*-}+1000))")))
                        .refusals())
                .isEmpty();
        assertThat(changes(withoutFacts(CONTROLLERS, text -> text.replace("--cluster-id ", "-t ")))
                        .refusals())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"$((1000 + ${POD_NAME##*-})), $ID", "--cluster-id , --cluster-id $ID "})
    void idsThatNobodyCanReadAreNoOthers(String words, String others) {
        assertThat(changes(withoutFacts(CONTROLLERS, text -> text.replace(words, others)))
                        .refusals())
                .singleElement()
                .asString()
                .startsWith(
                        CONTROLLERS + " (unreadable:shop-controller-config): The committed file has a start.sh whose"
                                + " node ids or cluster id cannot be read. Without it, kafka-k8s cannot check");
    }

    /** As older versions rendered them: what they said in scripts only. */
    private static SortedMap<String, String> withoutFacts(String file, UnaryOperator<String> edit) {
        SortedMap<String, String> committed = committed(file, edit);
        committed.replaceAll((name, text) -> text.replaceAll("(?m)^    (cluster-id|node-ids|offers|uses)=.*\n", ""));
        return committed;
    }

    /** Scaling it to nothing comes first, and is refused until its replicas are moved. */
    @Test
    void aPoolWithoutPodsMayGo() {
        SortedMap<String, String> committed =
                Generator.manifests(DEDICATED.brokerPool("hot", Brokers.of(2).firstNodeId(100)));
        committed.computeIfPresent(
                "60-statefulset-shop-broker-hot.yaml", (file, text) -> text.replace("replicas: 2", "replicas: 0"));

        assertThat(changes(committed).refusals()).isEmpty();
    }

    private static SortedMap<String, String> committed(String file, UnaryOperator<String> edit) {
        SortedMap<String, String> committed = Generator.manifests(DEDICATED);
        assertThat(committed.put(file, edit.apply(committed.get(file)))).isNotEqualTo(committed.get(file));
        return committed;
    }

    /** Without the ConfigMap its settings are taken for unchanged; volumes are compared all the same. */
    @Test
    void aMissingConfigMapHidesNoLostVolume() {
        SortedMap<String, String> committed = new TreeMap<>(Generator.manifests(COMBINED));
        committed.remove(CONFIG);
        committed.computeIfPresent(BROKERS, (file, text) -> text.replace("name: data\n", "name: old\n"));

        assertThat(Changes.between(committed, Generator.manifests(COMBINED)).refusals())
                .extracting(Refusal::token)
                .containsExactly("storage:shop-broker");
    }
}
