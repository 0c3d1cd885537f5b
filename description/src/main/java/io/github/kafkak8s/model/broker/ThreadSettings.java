package io.github.kafkak8s.model.broker;

/**
 * These settings control how many threads a broker runs.
 *
 * <p>Caution: running more threads than the pod has cores helps only if the threads wait for the disk or the network.
 *
 * @param <S> the type that has these settings
 */
public interface ThreadSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets the number of threads that handle requests, including disk access. Writes {@code num.io.threads}. Kafka's
     * default is 8.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S numIoThreads(int threads) {
        return set("num.io.threads", ValueTexts.whole("numIoThreads", threads, 1));
    }

    /**
     * Sets the number of threads that receive requests and send responses, for <em>each</em> listener. Writes
     * {@code num.network.threads}. Kafka's default is 3.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S numNetworkThreads(int threads) {
        return set("num.network.threads", ValueTexts.whole("numNetworkThreads", threads, 1));
    }

    /**
     * Sets the number of threads that replicate records from <em>each</em> other broker. Writes
     * {@code num.replica.fetchers}. Kafka's default is 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S numReplicaFetchers(int threads) {
        return set("num.replica.fetchers", ValueTexts.whole("numReplicaFetchers", threads, 1));
    }

    /**
     * Sets the number of threads per log directory that recover logs at startup and flush them at shutdown. Writes
     * {@code num.recovery.threads.per.data.dir}. Kafka's default is 2, or 1 before Kafka 4.0.
     *
     * <p>More threads speed up the start after a crash. That start must finish within
     * {@link io.github.kafkak8s.model.PodGroup#startupTimeout}.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S numRecoveryThreadsPerDataDir(int threads) {
        return set("num.recovery.threads.per.data.dir", ValueTexts.whole("numRecoveryThreadsPerDataDir", threads, 1));
    }

    /**
     * Sets the number of threads that roll, flush and delete segments. Writes {@code background.threads}. Kafka's
     * default is 10.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S backgroundThreads(int threads) {
        return set("background.threads", ValueTexts.whole("backgroundThreads", threads, 1));
    }
}
