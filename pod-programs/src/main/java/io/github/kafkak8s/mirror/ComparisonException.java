package io.github.kafkak8s.mirror;

/** Why the clusters cannot be compared, as a message for people. */
final class ComparisonException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean lasts;

    /** @param lasts whether the problem is permanent, so that waiting cannot help */
    ComparisonException(String message, boolean lasts) {
        super(message);
        this.lasts = lasts;
    }

    boolean lasts() {
        return lasts;
    }
}
