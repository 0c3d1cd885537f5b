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
    private final Set<String> problems = new TreeSet<>();
    private int changes;
    private Mode mode;

    private enum Mode {
        APPLY,
        VERIFY,
        READ_BACK
    }

    Report(PrintStream out, boolean verify) {
        this.out = out;
        this.mode = verify ? Mode.VERIFY : Mode.APPLY;
    }

    /** Whether this run only reports differences, and must change nothing. */
    boolean isReadOnly() {
        return mode != Mode.APPLY;
    }

    /** Starts a comparison after the changes of this run, and forgets the last comparison. Each difference is now a problem. */
    synchronized void startReadingBack() {
        mode = Mode.READ_BACK;
        problems.clear();
    }

    /** Whether this run waits for Secrets, and repeats requests that a restarting broker has missed. */
    boolean waits() {
        return mode != Mode.VERIFY;
    }

    boolean readsBack() {
        return mode == Mode.READ_BACK;
    }

    synchronized boolean hasWritten() {
        return mode != Mode.VERIFY && changes > 0;
    }

    synchronized boolean hasProblems() {
        return !problems.isEmpty();
    }

    public synchronized void say(String line) {
        out.println(line);
    }

    public synchronized void change(String change) {
        if (readsBack()) {
            problem("this change is still missing after the Job's run: " + change
                    + ". Check whether a client or another Job undoes it, then run this Job again");
            return;
        }
        changes++;
        say((mode == Mode.VERIFY ? "would change: " : "") + change);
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
        boolean differs = mode == Mode.VERIFY && changes > 0;
        if (differs) {
            say(count(changes, "difference") + " between Kafka and its description");
        } else if (problems.isEmpty()) {
            say("done: " + done + " are as described, " + count(changes, "change"));
        }
        return problems.isEmpty() && !differs ? 0 : 1;
    }

    public static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
