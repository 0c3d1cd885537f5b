package io.github.kafkak8s.chart;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How much of a large matrix is tried. {@code mvn verify} tries every sixteenth case, always the same ones, so that it takes
 * minutes; {@code mvn verify -Pthorough} tries all.
 */
public final class Thorough {
    static final boolean ALL = System.getProperty("thorough") != null;
    private static final int SHARE = 16;

    private Thorough() {}

    /** Whether the case of this number is tried; rows that start at different numbers take turns with their columns. */
    public static boolean tries(int number) {
        return ALL || number % SHARE == 0;
    }

    /** Whether it is the turn of one of several tests to try the case of this number, so that together they try all. */
    public static boolean hasTurn(int number, int tests) {
        return ALL || number % tests == 0;
    }

    /** How many rounds something takes that is random. */
    public static int rounds(int few, int many) {
        return ALL ? many : few;
    }

    /** Those that are tried. */
    public static <T> List<T> some(Collection<T> cases) {
        List<T> all = List.copyOf(cases);
        return IntStream.range(0, all.size())
                .filter(Thorough::tries)
                .mapToObj(all::get)
                .toList();
    }

    /**
     * Whether something is tried at one more place.
     *
     * @param place its number, from 1 on
     */
    public static boolean triesAt(int place) {
        return ALL || place <= 1;
    }
}
