package io.github.kafkak8s.folders;

/** Where a goal says what it does. */
public interface Log {
    void info(String message);

    void warn(String message);

    void error(String message);
}
