package io.github.kafkak8s.model;

/** A Log4j level. Messages of this level and of more severe levels are logged. */
public enum LogLevel {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR
}
