package io.github.kafkak8s.model.broker;

import java.util.List;
import java.util.function.Supplier;

/**
 * Collects the errors of typed broker settings, so that {@code generate} can report them all at once. Outside of
 * {@link #collect}, a typed method throws its exception immediately.
 */
public final class WrongSettings {
    /** No value that anybody sets. */
    private static final String LEFT_OUT = "\u0000left out";

    private static final ThreadLocal<List<IllegalArgumentException>> HEARD = new ThreadLocal<>();

    private WrongSettings() {}

    /**
     * Runs code, and skips typed settings with invalid values instead of throwing an exception.
     *
     * @param wrong receives the exception of each invalid setting, with the stack trace of that call
     */
    public static <T> T collect(List<IllegalArgumentException> wrong, Supplier<T> code) {
        HEARD.set(wrong);
        try {
            return code.get();
        } finally {
            HEARD.remove();
        }
    }

    /** Throws, or returns a value for {@link #isLeftOut}. */
    static String refuse(String message) {
        IllegalArgumentException wrong = new IllegalArgumentException(message);
        List<IllegalArgumentException> heard = HEARD.get();
        if (heard == null) {
            throw wrong;
        }
        heard.add(wrong);
        return LEFT_OUT;
    }

    static boolean isLeftOut(String value) {
        return LEFT_OUT.equals(value);
    }
}
