package io.github.kafkak8s.kafka.running;

/** A pod as a server in this JVM. */
interface Node {
    String name();

    /** Returns when it serves, and throws what keeps it from that. */
    void start();

    void stop();
}
