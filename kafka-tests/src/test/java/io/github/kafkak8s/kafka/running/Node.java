package io.github.kafkak8s.kafka.running;

/** A pod as a server in this JVM. */
interface Node {
    String name();

    /** Starts the server, and returns when it serves. Throws if the start fails. */
    void start();

    void stop();
}
