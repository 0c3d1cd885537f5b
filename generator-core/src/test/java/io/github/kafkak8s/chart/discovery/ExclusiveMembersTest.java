package io.github.kafkak8s.chart.discovery;

import static io.github.kafkak8s.chart.discovery.Toys.fields;
import static io.github.kafkak8s.chart.discovery.Toys.items;
import static io.github.kafkak8s.chart.discovery.Toys.lines;
import static io.github.kafkak8s.chart.discovery.Toys.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.chart.template.Type;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No probe shows the order of members that exclude each other. A new value changes the probes, and must not reorder users' templates. */
class ExclusiveMembersTest {

    @Test
    void listItems() {
        assertOneOrder(toy -> items(
                fields("name", "first"),
                at(toy, "high", fields("name", "x")),
                at(toy, "middle", fields("name", "y")),
                fields("name", "last")));
    }

    @Test
    void mapEntries() {
        assertOneOrder(toy -> fields("first", 1L, "x", at(toy, "high", 2L), "y", at(toy, "middle", 3L), "last", 4L));
    }

    @Test
    void linesOfAText() {
        assertOneOrder(
                toy -> fields("a", lines("first=1", at(toy, "high", "x=2"), at(toy, "middle", "y=3"), "last=4")));
    }

    @Test
    void itemsAroundACollection() {
        Function<Toy, Object> document = toy -> Stream.of(
                        items(at(toy, "high", fields("name", "x"))),
                        toy.rules(),
                        items(at(toy, "middle", fields("name", "y")), fields("name", "last")))
                .flatMap(List::stream)
                .toList();

        assertThat(template(document, Toys.LEVEL, Toys.RULES))
                .containsSubsequence("\"high\"", "with .Values.rules", "\"middle\"", "last");
    }

    @Test
    void aCollectionThatChangesItsPlace() {
        Function<Toy, Object> document = toy -> (toy.on()
                        ? Stream.of(toy.rules(), items("first", "last"))
                        : Stream.of(items("first"), toy.rules(), items("last")))
                .flatMap(List::stream)
                .toList();

        assertThatThrownBy(() -> template(document, Toys.ON, Toys.RULES)).hasMessageContaining("in different places");
    }

    private static <T> T at(Toy toy, String level, T member) {
        return toy.level().equals(level) ? member : null;
    }

    private static void assertOneOrder(Function<Toy, Object> document) {
        assertThat(template(document, Toys.lens("level", "level", Type.CHOICE, "low", "high", "middle")))
                .isEqualTo(template(document, Toys.lens("level", "level", Type.CHOICE, "low", "middle", "high")))
                .containsSubsequence("first", "\"high\"", "\"middle\"", "last");
    }
}
