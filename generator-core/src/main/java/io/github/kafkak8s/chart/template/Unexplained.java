package io.github.kafkak8s.chart.template;

import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Differences between models that no declared setting explains, or that two settings explain equally well. */
public final class Unexplained extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;
    private final transient List<Tie> ties;

    /**
     * Two explanations that both fit a place.
     *
     * @param rivals the two expressions or conditions
     * @param probes the numbers of some probes that have the place
     * @param differ whether the two explanations may differ for a model that is not probed yet
     */
    public record Tie(List<String> rivals, BitSet probes, Predicate<Values> differ) {}

    public Unexplained(List<String> problems) {
        this(problems, List.of());
    }

    public Unexplained(List<String> problems, List<Tie> ties) {
        super(String.join("\n", problems), null, false, false);
        this.problems = List.copyOf(problems);
        this.ties = List.copyOf(ties);
    }

    /** Does something with each element, and throws the problems of all of them together, in the order of the elements. */
    public static <T> void each(Stream<T> elements, Consumer<T> action) {
        List<Unexplained> failures = elements.flatMap(element -> {
                    try {
                        action.accept(element);
                        return Stream.<Unexplained>empty();
                    } catch (Unexplained e) {
                        return Stream.of(e);
                    }
                })
                .toList();
        if (!failures.isEmpty()) {
            throw new Unexplained(
                    failures.stream().flatMap(e -> e.problems.stream()).toList(),
                    failures.stream().flatMap(e -> e.ties.stream()).toList());
        }
    }

    /** One message for each place, with two of its values. */
    public List<String> problems() {
        return problems;
    }

    /** Whether each place has an explanation, so that further probes may solve all problems. */
    public boolean isOnlyAmbiguous() {
        return ties.size() == problems.size();
    }

    /** The problems that further probes may solve. */
    public List<Tie> ties() {
        return ties;
    }
}
