package io.github.kafkak8s.project;

/** A goal of {@link KafkaProject} has failed. The message names all problems, and what to do about them. */
public final class KafkaProjectException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    KafkaProjectException(String message, Throwable cause) {
        super(message, cause);
    }
}
