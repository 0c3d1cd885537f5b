package io.github.kafkak8s.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ApiException;

/** Helpers for the Admin API: waits for answers, explains errors, and splits requests into sizes that Kafka accepts. */
public final class Answers {
    /** The metadata records per request. KRaft rejects a request that creates more than 10000 records. */
    public static final int RECORDS = 5_000;

    private Answers() {}

    /** Waits for the result, and throws Kafka's exception if the request fails. */
    public static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException(e);
        }
    }

    /**
     * Kafka's error message without its final period. Causes that are not Kafka's are left out, since they may quote part of a password.
     */
    public static String sentence(KafkaException thrown) {
        KafkaException told = thrown;
        while (!(told instanceof ApiException) && told.getCause() instanceof KafkaException cause) {
            told = cause;
        }
        String message = told.getMessage() == null ? told.getClass().getSimpleName() : told.getMessage();
        return message.strip().replaceFirst("\\.$", "");
    }

    /**
     * Splits items into chunks that each fit into one request.
     *
     * @param records how many metadata records KRaft creates for an item
     */
    public static <T> List<List<T>> chunks(Collection<T> items, ToIntFunction<T> records) {
        List<List<T>> chunks = new ArrayList<>();
        int sum = RECORDS;
        for (T item : items) {
            sum += records.applyAsInt(item);
            if (sum > RECORDS) {
                chunks.add(new ArrayList<>());
                sum = records.applyAsInt(item);
            }
            chunks.get(chunks.size() - 1).add(item);
        }
        return chunks;
    }

    /** Splits topics into chunks of 500, so that no response about them exceeds a few megabytes. */
    public static List<List<String>> chunksOfTopics(Collection<String> topics) {
        return chunks(topics, topic -> RECORDS / 500);
    }
}
