package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Waits for the brokers, which may start at the same time as this program. */
final class StartingBrokers {
    private static final int REQUEST_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 1_000;
    /** The factor by which the wait is extended while fewer brokers are registered than are needed. */
    private static final int MORE_PATIENCE = 5;

    private final Map<String, Object> settings;
    private final Report report;

    StartingBrokers(Map<String, Object> settings, Report report) {
        this.settings = settings;
        this.report = report;
    }

    /**
     * Waits until the brokers are registered.
     *
     * @param described the number of brokers in the description
     * @param needed the number of brokers that is enough once {@code patienceSeconds} have passed
     * @param why the reason for that number, as the words that precede it in the error message
     */
    void await(int described, ToIntFunction<Admin> needed, String why, int patienceSeconds)
            throws InterruptedException {
        long start = System.nanoTime();
        String last = "";
        while (true) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            int found = 0;
            int enough = described;
            String state;
            try (Admin admin = Admin.create(settings)) {
                found = Answers.get(admin.describeCluster(new DescribeClusterOptions().timeoutMs(REQUEST_MILLIS))
                                .nodes())
                        .size();
                if (found < described && seconds >= patienceSeconds) {
                    enough = needed.applyAsInt(admin);
                }
                state = found + " of " + Report.count(described, "broker") + " registered";
            } catch (KafkaException e) {
                if (isLasting(e)) {
                    throw e;
                }
                state = "no broker answers";
            }
            if (found >= enough) {
                return;
            }
            if (seconds >= (long) MORE_PATIENCE * patienceSeconds) {
                throw new ProvisioningException(
                        state + " after " + seconds + " seconds" + (found == 0 ? "" : ", and " + why + " " + enough)
                                + ". Check why the broker pods are not ready, then run this Job again");
            }
            if (!state.equals(last)) {
                report.say("waiting: " + state);
                last = state;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private static boolean isLasting(KafkaException thrown) {
        return thrown instanceof AuthenticationException
                || thrown instanceof AuthorizationException
                || thrown instanceof UnsupportedVersionException
                // Other exceptions are configuration errors. Kafka also reports names that do not resolve yet as
                // such an error, but they may resolve later.
                || !(thrown instanceof ApiException
                        || String.valueOf(thrown.getCause()).contains("No resolvable"));
    }
}
