package io.github.kafkak8s.chart.discovery;

import static io.github.kafkak8s.chart.discovery.Toys.fields;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.template.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Without any random probe, the first probes leave branches unproven, and discovery adds the missing probes. */
class ProofTest {
    private static final Probes.Start NO_RANDOM_PROBES = new Probes.Start(0, 0);
    /** Only one of the first probes has this switch off. */
    private static final Lens<Toy> MOSTLY_ON = Toys.lens("on", "switch", Type.FLAG, true, false);

    private final List<Toy> rendered = new ArrayList<>();

    @Test
    void aValueThatOneProbeShowsIsNoConstant() {
        String template = template(ProofTest::titleIfOff, List.of(MOSTLY_ON, Toys.TITLE));

        assertThat(template).contains("{{- if not .Values.on }}\na: {{ .Values.title | quote }}\n");
    }

    @Test
    void aValueInANamedTemplateIsNoConstant() {
        Named<Toy> file = new Named<>("toy.file", toy -> toy.on() ? null : "title=" + toy.title() + "\n");

        assertThat(Toys.discovery(List.of(MOSTLY_ON, Toys.TITLE), List.of(), List.of(file))
                        .startingWith(NO_RANDOM_PROBES)
                        .definitions()
                        .get("toy.file"))
                .contains("title={{ .Values.title }}");
    }

    /** The derived flag requires two settings, and none of the first probes has both while the switch is off. */
    @Test
    void eachDerivedConditionIsProbedInEachBranch() {
        Predicate<Toy> isSecret = toy -> toy.tls() && !toy.note().isEmpty();
        Derived<Toy> secret = new Derived<>("include \"secret\" $", "secret", Type.FLAG, isSecret::test);
        Lens<Toy> note = Toys.lens("note", "note", Type.OPTIONAL, "", "fragile");

        String template = template(
                toy -> fields(
                        "tls",
                        toy.tls(),
                        "note",
                        toy.note().isEmpty() ? null : toy.note(),
                        "a",
                        toy.on() ? null : fields("b", 1L, "c", isSecret.test(toy) ? 2L : null)),
                List.of(MOSTLY_ON, Toys.TLS, note),
                List.of(secret));

        assertThat(template).contains("  {{- if include \"secret\" . }}\n  c: 2\n");
    }

    /** None of the first probes has the level middle. */
    @Test
    void eachWordOfAChoiceIsProbedInEachBranch() {
        String template = template(
                toy -> fields(
                        "level",
                        toy.level(),
                        "a",
                        toy.on() ? fields("b", 1L, "c", toy.level().equals("middle") ? 2L : null) : null),
                List.of(Toys.ON, Toys.LEVEL));

        assertThat(template).contains("  {{- if eq .Values.level \"middle\" }}\n  c: 2\n");
    }

    /** In the first probes, the entry seems to depend on the switch alone. */
    @Test
    void theAbsenceOfAnEntryIsABranch() {
        String template = template(
                toy -> fields("level", toy.level(), "a", toy.on() || toy.level().equals("middle") ? 1L : null),
                List.of(Toys.ON, Toys.LEVEL));

        assertThat(template).contains("{{- if or .Values.on (eq .Values.level \"middle\") }}\na: 1\n");
    }

    /** The branch has the count 1 in each probe, and any other count leaves the branch. */
    @Test
    void aSettingThatLeavesTheBranchNeedsNoProbe() {
        Derived<Toy> single = new Derived<>("eq (int $.Values.count) 1", "single", Type.FLAG, toy -> toy.count() == 1);

        String template = template(
                toy -> fields("count", toy.count(), "a", toy.count() == 1 ? "alone" : null),
                List.of(Toys.COUNT),
                List.of(single));

        assertThat(template).contains("{{- if eq (int .Values.count) 1 }}\na: alone\n");
    }

    /** In the first probes, the level is high exactly where the derived flag is on. */
    @Test
    void aFurtherProbeBreaksATie() {
        Derived<Toy> raised = new Derived<>(
                "include \"raised\" $", "raised", Type.FLAG, toy -> !toy.level().equals("low"));

        String template = template(
                toy -> fields("level", toy.level(), "a", toy.level().equals("high") ? 1L : null),
                List.of(Toys.LEVEL),
                List.of(raised));

        assertThat(template).contains("{{- if eq .Values.level \"high\" }}\na: 1\n");
    }

    /** In the first probes, the level is high exactly where the switch is off. */
    @Test
    void aFurtherProbeBreaksATieOfOpposites() {
        Lens<Toy> level = Toys.lens("level", "level", Type.CHOICE, "high", "low");

        String template =
                template(toy -> fields("level", toy.level(), "a", toy.on() ? "x" : "z"), List.of(Toys.ON, level));

        assertThat(template).contains("{{- if .Values.on }}\na: x\n{{- else }}\na: z\n");
    }

    @Test
    void noProbeIsRenderedTwice() {
        template(ProofTest::titleIfOff, List.of(MOSTLY_ON, Toys.TITLE));

        assertThat(rendered).doesNotHaveDuplicates();
    }

    private static Object titleIfOff(Toy toy) {
        return fields("b", 1L, "a", toy.on() ? null : toy.title());
    }

    private String template(Function<Toy, Object> document, List<Lens<Toy>> lenses) {
        return template(document, lenses, List.of());
    }

    private String template(Function<Toy, Object> document, List<Lens<Toy>> lenses, List<Derived<Toy>> derived) {
        return Toys.discovery(lenses, derived, List.of())
                .startingWith(NO_RANDOM_PROBES)
                .templates(toy -> {
                    rendered.add(toy);
                    return Map.of("toy.yaml", List.of(document.apply(toy)));
                })
                .get("toy.yaml");
    }
}
