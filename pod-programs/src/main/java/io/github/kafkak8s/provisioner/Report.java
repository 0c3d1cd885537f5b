package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.io.PrintStream;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;

/** Collects and prints the changes of a run, and the problems that the user has to solve. */
public final class Report {
    private final PrintStream out;
    private final boolean verify;
    private final Set<String> problems = new TreeSet<>();
    private int changes;
    private boolean readsBack;

    Report(PrintStream out, boolean verify) {
        this.out = out;
        this.verify = verify;
    }

    /** Whether this run only reports differences, and must change nothing. */
    boolean isReadOnly() {
        return verify || readsBack;
    }

    /** Starts a comparison after the changes of this run, and forgets the last comparison. Each difference is now a problem. */
    synchronized void startReadingBack() {
        readsBack = true;
        problems.clear();
    }

    /** Whether this run waits for Secrets, and repeats requests that a restarting broker has missed. */
    boolean waits() {
        return !verify;
    }

    boolean readsBack() {
        return readsBack;
    }

    synchronized boolean hasWritten() {
        return !verify && changes > 0;
    }

    synchronized boolean hasProblems() {
        return !problems.isEmpty();
    }

    public synchronized void say(String line) {
        out.println(line);
    }

    public synchronized void change(String change) {
        if (readsBack) {
            problem("this change is still missing after the Job's run: " + change
                    + ". Check whether a client or another Job undoes it, then run this Job again");
            return;
        }
        changes++;
        say((verify ? "would change: " : "") + change);
    }

    public synchronized void problem(String sentence) {
        problems.add(sentence);
    }

    /** Whether a request succeeded. A failure is recorded as a problem of the subject. */
    public boolean succeeded(String subject, KafkaFuture<?> answer) {
        try {
            Answers.get(answer);
            return true;
        } catch (AuthorizationException e) {
            // All other requests would fail in the same way.
            throw e;
        } catch (KafkaException e) {
            problem(subject + ": " + Answers.sentence(e));
            return false;
        }
    }

    /**
     * Prints the problems and the summary, and returns the exit code.
     *
     * @param done the things that now match the description, such as "replicas"
     */
    synchronized int end(String done) {
        problems.forEach(problem -> say("problem: " + problem));
        if (verify && changes > 0) {
            say(count(changes, "difference") + " between Kafka and its description");
        } else if (problems.isEmpty()) {
            say("done: " + done + " are as described, " + count(changes, "change"));
        }
        return problems.isEmpty() && !(verify && changes > 0) ? 0 : 1;
    }

    public static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
