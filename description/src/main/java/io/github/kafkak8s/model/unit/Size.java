package io.github.kafkak8s.model.unit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code Size} is an amount of memory or disk space. It appears in the manifests as a Kubernetes quantity, such as
 * {@code 250Gi}.
 *
 * <p>Caution: {@code G} means 10<sup>9</sup> bytes, and {@code Gi} means 2<sup>30</sup> bytes, which is 7% more. The
 * unit {@code m} is not allowed, because it means thousandths of a byte.
 *
 * @param bytes the number of bytes, at least 1
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/">Kubernetes:
 *     Quantity</a>
 */
public record Size(long bytes) implements Comparable<Size> {
    private static final Pattern QUANTITY =
            Pattern.compile("([0-9]{1,18}(?:[.][0-9]{1,9})?|[.][0-9]{1,9})(Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?");
    private static final Map<String, Long> UNITS = units();

    /** @throws IllegalArgumentException if {@code bytes} is less than 1 */
    public Size {
        if (bytes < 1) {
            throw new IllegalArgumentException("size: " + bytes + " bytes; a size is at least 1 byte");
        }
    }

    /** Returns a size in mebibytes ({@code Mi}). One mebibyte is 2<sup>20</sup> bytes. */
    public static Size mebibytes(long mebibytes) {
        return times(BigDecimal.valueOf(mebibytes), "Mi");
    }

    /** Returns a size in gibibytes ({@code Gi}). One gibibyte is 2<sup>30</sup> bytes. */
    public static Size gibibytes(long gibibytes) {
        return times(BigDecimal.valueOf(gibibytes), "Gi");
    }

    /** Returns a size in tebibytes ({@code Ti}). One tebibyte is 2<sup>40</sup> bytes. */
    public static Size tebibytes(long tebibytes) {
        return times(BigDecimal.valueOf(tebibytes), "Ti");
    }

    /**
     * Parses a Kubernetes quantity, such as {@code 250Gi}. The unit is one of {@code Ki Mi Gi Ti Pi k M G T P}, and a
     * number without a unit means bytes. Fractions of a byte are rounded up, as in Kubernetes.
     *
     * @throws IllegalArgumentException if the text is not a valid quantity
     */
    public static Size of(String quantity) {
        Matcher matcher = QUANTITY.matcher(quantity);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("size: \"" + quantity
                    + "\" is not a valid size; write a number and Ki, Mi, Gi, Ti, k, M, G or T,"
                    + " e.g. \"250Gi\"");
        }
        return times(new BigDecimal(matcher.group(1)), matcher.group(2) == null ? "" : matcher.group(2));
    }

    /** Returns half of this size, rounded down to whole mebibytes, but at least 1 MiB. */
    public Size half() {
        return mebibytes(Math.max(1, bytes / 2 / UNITS.get("Mi")));
    }

    /** Returns this size in mebibytes, rounded down, as {@code -Xmx…m} needs it. */
    public long toMebibytes() {
        return bytes / UNITS.get("Mi");
    }

    /** Returns this size multiplied by {@code factor}. */
    public Size times(int factor) {
        return new Size(Math.multiplyExact(bytes, (long) factor));
    }

    @Override
    public int compareTo(Size other) {
        return Long.compare(bytes, other.bytes);
    }

    /** Returns the shortest exact Kubernetes quantity, such as {@code 250Gi}, {@code 50G} or {@code 1500Mi}. */
    @Override
    public String toString() {
        String shortest = Long.toString(bytes);
        for (Map.Entry<String, Long> unit : UNITS.entrySet()) {
            String text = bytes / unit.getValue() + unit.getKey();
            if (bytes % unit.getValue() == 0 && text.length() <= shortest.length()) {
                shortest = text;
            }
        }
        return shortest;
    }

    private static Size times(BigDecimal number, String unit) {
        if (number.signum() < 1) {
            throw new IllegalArgumentException("size: " + number + unit + "; a size is at least 1 byte");
        }
        try {
            return new Size(number.multiply(BigDecimal.valueOf(UNITS.get(unit)))
                    .setScale(0, RoundingMode.UP)
                    .longValueExact());
        } catch (ArithmeticException tooLarge) {
            throw new IllegalArgumentException("size: " + number + unit + " is more than 8 exbibytes", tooLarge);
        }
    }

    private static Map<String, Long> units() {
        Map<String, Long> units = new LinkedHashMap<>();
        units.put("", 1L);
        String prefixes = "kMGTP";
        for (int i = 0; i < prefixes.length(); i++) {
            units.put(prefixes.substring(i, i + 1), Math.round(Math.pow(1000, i + 1)));
        }
        for (int i = 0; i < prefixes.length(); i++) {
            units.put(prefixes.substring(i, i + 1).toUpperCase(Locale.ROOT) + "i", 1L << (10 * (i + 1)));
        }
        return units;
    }
}
