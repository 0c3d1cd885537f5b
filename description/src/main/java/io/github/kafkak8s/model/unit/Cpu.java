package io.github.kafkak8s.model.unit;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code Cpu} is an amount of CPU. It appears in the manifests as a Kubernetes quantity, such as {@code 2} or
 * {@code 500m}.
 *
 * @param millis thousandths of a core, at least 1
 * @see
 *     <a href="https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#meaning-of-cpu">Kubernetes:
 *     Meaning of CPU</a>
 */
public record Cpu(long millis) implements Comparable<Cpu> {
    private static final Pattern QUANTITY =
            Pattern.compile("([0-9]{1,12})m|([0-9]{1,12}(?:[.][0-9]{1,3})?|[.][0-9]{1,3})");

    /** @throws IllegalArgumentException if {@code millis} is less than 1 */
    public Cpu {
        if (millis < 1) {
            throw new IllegalArgumentException("cpu: " + millis + "m; a CPU quantity is at least 1m");
        }
    }

    /** Returns the given number of whole cores. */
    public static Cpu cores(int cores) {
        return new Cpu(cores * 1000L);
    }

    /** Returns the given number of millicores. For example, {@code Cpu.millis(500)} is half a core. */
    public static Cpu millis(long millis) {
        return new Cpu(millis);
    }

    /**
     * Parses a Kubernetes quantity, either in cores, such as {@code 2} or {@code 0.5}, or in millicores, such as
     * {@code 500m}.
     *
     * @throws IllegalArgumentException if the text is not a valid quantity
     */
    public static Cpu of(String quantity) {
        Matcher matcher = QUANTITY.matcher(quantity);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("cpu: \"" + quantity
                    + "\" is not a valid amount of CPU; write cores or millicores, e.g. \"2\" or \"500m\"");
        }
        return matcher.group(1) == null
                ? new Cpu(new BigDecimal(matcher.group(2)).movePointRight(3).longValueExact())
                : new Cpu(Long.parseLong(matcher.group(1)));
    }

    /** Returns this amount of CPU multiplied by {@code factor}. */
    public Cpu times(int factor) {
        return new Cpu(Math.multiplyExact(millis, (long) factor));
    }

    @Override
    public int compareTo(Cpu other) {
        return Long.compare(millis, other.millis);
    }

    /** Returns the Kubernetes quantity, such as {@code 2} for whole cores, or {@code 1500m} otherwise. */
    @Override
    public String toString() {
        return millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m";
    }
}
