package io.github.kafkak8s.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaMember;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.HostileTexts;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.chart.switches.ChartSwitchRules;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.UnifiedDiff;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whatever somebody writes where a description takes a text: it is refused with one message that says where it is, or the manifests
 * are those with a harmless text, but for the text itself.
 */
class HostileTextTest {
    /** Unless the run is thorough, only this share of the options is tried. */
    private static final int ONE_OPTION_OF = 6;

    /** Each text that is no reference and no number takes one of them. */
    private static final List<String> HARMLESS = List.of(
            "harmless",
            "/harmless",
            "HARMLESS",
            "-harmless",
            "CN=harmless",
            "harmless.example.com",
            "example.com/harmless:1",
            "harmless:2181",
            "https://harmless.example.com",
            "/harmless.jar");

    /** Kafka has them in capitals, and in some keys in small letters. */
    private static final Set<String> IN_ANY_CASE = Set.of("Listener.name", "Listener.kafkaName", "Inherited.listener");

    /** What a shell leaves as it is. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._,:/=+@%-]*");

    /** As the description names what a problem is about. */
    private static final Set<String> METHODS = Place.types()
            .flatMap(type -> type.getMethods().stream())
            .map(JavaMember::getName)
            .collect(Collectors.toSet());

    private final RenderedTexts texts = new RenderedTexts();
    private final Map<FreeText, SortedMap<String, String>> expected = new HashMap<>();
    private final Set<String> wrong = new TreeSet<>();
    private int number;
    private int triedPlaces;
    private int tried;
    private int rendered;

    @Test
    void eachIsRefusedByNameOrStaysAsItIs() {
        Map<String, List<FreeText>> byPlace = MutationTest.bases().values().stream()
                .flatMap(base -> FreeText.in(base).stream())
                .collect(Collectors.groupingBy(text -> text.name() + text.path(), TreeMap::new, Collectors.toList()));
        Map<String, Integer> places = new HashMap<>();
        for (List<FreeText> same : byPlace.values()) {
            int place = places.merge(same.get(0).name(), 1, Integer::sum) - 1;
            if (Thorough.tries(place) && Thorough.hasTurn(places.size(), ONE_OPTION_OF)) {
                triedPlaces++;
                tryAll(same);
            }
        }

        System.out.println("hostile texts: " + tried + " tried at " + triedPlaces + " of " + byPlace.size()
                + " places, " + rendered + " rendered and " + (tried - rendered) + " refused");
        assertThat(wrong).isEmpty();
        Set<String> forgotten = Place.ofModel()
                .filter(component -> FreeText.isIn(component.getGenericType()))
                .map(Place::name)
                .collect(Collectors.toCollection(TreeSet::new));
        forgotten.removeAll(places.keySet());
        assertThat(forgotten).as("texts that no base has").isEmpty();
    }

    /** @param same text of several descriptions, of which some take a harmless one */
    private void tryAll(List<FreeText> same) {
        Optional<FreeText> free =
                same.stream().filter(text -> harmless(text).isPresent()).findFirst();
        FreeText text = free.orElse(same.get(0));
        String harmless = free.flatMap(HostileTextTest::harmless).orElse("");
        HostileTexts.withBroken().forEach((name, hostile) -> {
            if (Thorough.tries(number++)) {
                tried++;
                List<Problem> problems =
                        cluster(text, hostile).map(Check::problems).orElse(List.of());
                String mistake = problems.isEmpty()
                        ? cluster(text, hostile)
                                .map(cluster -> difference(text, harmless, hostile, cluster))
                                .orElse("")
                        : mistake(problems, free.isPresent());
                if (!mistake.isEmpty()) {
                    wrong.add(text.path() + " = " + name + ": " + mistake);
                }
            }
        });
    }

    private static Optional<String> harmless(FreeText text) {
        return HARMLESS.stream()
                .filter(one -> cluster(text, one)
                        .filter(cluster -> ChartSwitchRules.allProblems(cluster).isEmpty())
                        .isPresent())
                .findFirst();
    }

    /** Nothing if the model itself refuses the text. */
    private static Optional<KafkaCluster> cluster(FreeText text, String words) {
        try {
            return Optional.of(text.with().apply(words));
        } catch (IllegalArgumentException refused) {
            assertThat(refused)
                    .isExactlyInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(": ");
            return Optional.empty();
        }
    }

    /** @param once whether nothing else is wrong with the description, so that each place may have one problem only */
    private static String mistake(List<Problem> problems, boolean once) {
        Set<String> paths = new HashSet<>();
        return problems.stream()
                .filter(problem -> !isPath(problem.path()) || (!paths.add(problem.path()) && once))
                .findFirst()
                .map(problem -> "refused without a path, or twice: " + problems)
                .orElse("");
    }

    /** Whether it names methods of the description. */
    static boolean isPath(String path) {
        return Stream.of(path.replaceAll("(?s)\\[.*]", "").split("[.]", -1)).allMatch(METHODS::contains);
    }

    /** How what is rendered differs from the same with a harmless text. */
    private String difference(FreeText text, String harmless, String hostile, KafkaCluster cluster) {
        rendered++;
        SortedMap<String, String> before = expected.computeIfAbsent(
                text, same -> texts.of(Generator.manifests(same.with().apply(harmless))));
        SortedMap<String, String> after = texts.of(Generator.manifests(cluster));
        boolean isInScript = after.entrySet().stream()
                .anyMatch(leaf -> leaf.getKey().endsWith(".sh")
                        && leaf.getValue().contains(hostile)
                        && !leaf.getValue().equals(before.get(leaf.getKey())));
        if (isInScript && !PLAIN.matcher(hostile).matches()) {
            return "a shell reads it";
        }
        UnaryOperator<String> fold = fold(text);
        // A folder without a name is the one above.
        String named =
                hostile.isEmpty() ? "/?" + Pattern.quote(fold.apply(harmless)) : Pattern.quote(fold.apply(harmless));
        return UnifiedDiff.of(
                replaced(
                        before,
                        leaf -> fold.apply(leaf).replaceAll(named, Matcher.quoteReplacement(fold.apply(hostile)))),
                replaced(after, fold));
    }

    /** Undoes the other spellings in which a text is rendered. */
    private static UnaryOperator<String> fold(FreeText text) {
        if (text.name().equals("InSecret.users")) {
            // The name of a variable has the codes of the characters that a shell does not allow there.
            return leaf -> leaf.replace("_2e", ".").replace("_2d", "-").replace("_5f", "_");
        }
        return IN_ANY_CASE.contains(text.name()) ? leaf -> leaf.toLowerCase(Locale.ROOT) : UnaryOperator.identity();
    }

    private static SortedMap<String, String> replaced(SortedMap<String, String> leaves, UnaryOperator<String> change) {
        SortedMap<String, String> changed = new TreeMap<>();
        leaves.forEach((place, leaf) -> changed.put(change.apply(place), change.apply(leaf)));
        // An empty text is as good as none.
        changed.values().removeIf("String "::equals);
        return changed;
    }
}
