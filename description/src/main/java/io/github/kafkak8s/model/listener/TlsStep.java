package io.github.kafkak8s.model.listener;

/**
 * The steps that turn on TLS for a running cluster without interrupting clients. Apply the description with {@link #OFFERED}, then with
 * {@link #USED}, and finally without a step. After each step, wait until all pods have restarted.
 *
 * <p>In any other order, some pods could not connect to each other, so {@code generate} and {@code helm upgrade} refuse the change.
 */
public enum TlsStep {
    /** In the first step, brokers and controllers accept TLS on additional ports, but still connect to each other without TLS. */
    OFFERED,
    /** In the second step, brokers and controllers connect to each other with TLS, but still accept connections without TLS. */
    USED
}
