package io.github.kafkak8s.provisioner;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The brokers, which may start at the same time as this program. */
final class StartingBrokers {
    private static final int REQUEST_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 1_000;
    /** How much longer to wait if topics cannot be created without more of them. */
    private static final int MORE_PATIENCE = 5;

    private final Map<String, Object> settings;
    private final Report report;

    StartingBrokers(Map<String, Object> settings, Report report) {
        this.settings = settings;
        this.report = report;
    }

    /**
     * Waits until they are registered.
     *
     * @param described how many there should be
     * @param needed how many will do after a while
     * @param why they are needed, before their number
     */
    void await(int described, int needed, String why, int patienceSeconds) throws InterruptedException {
        long start = System.nanoTime();
        String last = "";
        while (true) {
            int found = 0;
            String state;
            try (Admin admin = Admin.create(settings)) {
                found = Answers.get(admin.describeCluster(new DescribeClusterOptions().timeoutMs(REQUEST_MILLIS))
                                .nodes())
                        .size();
                state = found + " of " + Report.count(described, "broker") + " registered";
            } catch (KafkaException e) {
                if (isLasting(e)) {
                    throw e;
                }
                state = "no broker answers";
            }
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            if (found >= described || (found >= needed && seconds >= patienceSeconds)) {
                return;
            }
            if (seconds >= (long) MORE_PATIENCE * patienceSeconds) {
                throw new ProvisioningException(state + " after " + seconds + " seconds, and " + why + " " + needed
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
                // What is wrong in the configuration; for Kafka, so are names that do not resolve yet.
                || !(thrown instanceof ApiException
                        || String.valueOf(thrown.getCause()).contains("No resolvable"));
    }
}
