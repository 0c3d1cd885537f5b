package io.github.kafkak8s.provisioner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ApiException;

/** Requests that Kafka accepts, and its answers. */
public final class Answers {
    /** KRaft refuses requests that make more than 10000 records. */
    private static final int RECORDS = 5_000;

    private Answers() {}

    /** Waits, and throws what Kafka answers. */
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

    /** What Kafka says, to go on with. Other causes are left out, since they may have a part of a password. */
    public static String sentence(KafkaException thrown) {
        KafkaException told = thrown;
        while (!(told instanceof ApiException) && told.getCause() instanceof KafkaException cause) {
            told = cause;
        }
        String message = told.getMessage() == null ? told.getClass().getSimpleName() : told.getMessage();
        return message.strip().replaceFirst("\\.$", "");
    }

    /**
     * Parts of a request.
     *
     * @param records how many KRaft makes of an item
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
}
