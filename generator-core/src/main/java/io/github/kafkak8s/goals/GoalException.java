package io.github.kafkak8s.goals;

/** A goal refuses its work. The message says why, and what to do. */
public final class GoalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public GoalException(String message) {
        super(message);
    }

    public GoalException(String message, Throwable cause) {
        super(message, cause);
    }
}
