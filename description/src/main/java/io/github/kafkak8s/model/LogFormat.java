package io.github.kafkak8s.model;

/** The format of log messages. */
public enum LogFormat {
    /** Plain text for people to read. A stack trace spans several lines. */
    TEXT,
    /** One JSON object per line, even if the message contains a stack trace. */
    JSON
}
