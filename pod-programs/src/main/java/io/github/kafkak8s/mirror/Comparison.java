package io.github.kafkak8s.mirror;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The commands of {@code mirror.sh}: tells whether clients can switch from the old cluster to the new cluster. */
public final class Comparison {
    /** MirrorMaker needs a flush, a checkpoint and a group sync, at 5 seconds each, to copy an offset. These pauses last longer. */
    private static final int SETTLING_PAUSES = 8;

    private final MirrorFile file;
    private final PrintStream out;
    private final Duration pause;
    private final Duration patience;
    private List<String> printed = List.of();

    /**
     * @param pause how long the old cluster must receive no record
     * @param patience how long a cluster may take to answer
     */
    public Comparison(Path file, PrintStream out, Duration pause, Duration patience) throws IOException {
        this.file = new MirrorFile(file);
        this.out = out;
        this.pause = pause;
        this.patience = patience;
    }

    /** The arguments are the command and MirrorMaker's file. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(new Comparison(Path.of(arguments[1]), System.out, Duration.ofSeconds(3), Duration.ofSeconds(20))
                .run(arguments[0]));
    }

    /** Runs {@code status}, {@code wait} or {@code reach}, and returns the exit code. */
    public int run(String command) throws InterruptedException {
        try {
            return switch (command) {
                case "reach" -> reach();
                case "wait" -> await();
                default -> status();
            };
        } catch (ComparisonException problem) {
            print(List.of(problem.getMessage()));
            return 2;
        }
    }

    private int reach() {
        try (Cluster source = new Cluster(file, "old", patience);
                Cluster target = new Cluster(file, "new", patience)) {
            TopicComparison topics = TopicComparison.of(source, target);
            topics.requireProgress(file);
            topics.markSource();
        }
        out.println("Both clusters answer. MirrorMaker starts, and logs only warnings and errors.");
        return 0;
    }

    private int status() throws InterruptedException {
        ComparisonReport report = compare();
        print(report.lines());
        return report.exitCode();
    }

    private int await() throws InterruptedException {
        long least = Long.MAX_VALUE;
        long shrunk = System.nanoTime();
        // Stop when nobody reads the output, since this JVM would only take memory from MirrorMaker.
        while (!out.checkError()) {
            try {
                ComparisonReport report = compare();
                if (!report.isEqual() || report.readAgain() < least) {
                    least = report.isEqual() ? report.readAgain() : Long.MAX_VALUE;
                    shrunk = System.nanoTime();
                }
                boolean isSettled = least == 0 || System.nanoTime() - shrunk > SETTLING_PAUSES * pause.toNanos();
                if (report.isEqual() && isSettled) {
                    print(report.lines());
                    return report.exitCode();
                }
                print(
                        report.isEqual()
                                ? List.of("All records are copied. Waiting for the last offsets of groups.")
                                : report.lines());
            } catch (ComparisonException problem) {
                if (problem.lasts()) {
                    throw problem;
                }
                print(List.of(problem.getMessage()));
                Thread.sleep(pause.toMillis());
            }
        }
        return 1;
    }

    /** Compares the clusters with new clients each time, because a client that cannot resolve an address cannot even be created. */
    private ComparisonReport compare() throws InterruptedException {
        ComparisonReport report = new ComparisonReport();
        try (Cluster source = new Cluster(file, "old", patience);
                Cluster target = new Cluster(file, "new", patience)) {
            TopicComparison topics = TopicComparison.of(source, target);
            List<TopicPartition> partitions = topics.compare(file, report);
            Progress progress = new Progress(target, topics.ofTarget());
            Records records = Records.of(source, target, progress, partitions);
            Set<TopicPartition> complete = records.compare(source, report);
            topics.expired(records.copies(), complete, report);
            int groups = new GroupComparison(source, target, records, complete, report).compare(file);
            UncopiedGroups.report(source, target, records.old().keySet(), file, report);
            Thread.sleep(pause.toMillis());
            source.ends(partitions).forEach((partition, end) -> {
                if (end != records.old().get(partition).end()) {
                    report.differs("Producers still write to the old cluster: %s.", partition.topic());
                }
            });
            for (String failure : progress.failures()) {
                report.differs("A task of MirrorMaker has failed. Fix the cause, and restart the pod: %s", failure);
            }
            long names =
                    partitions.stream().map(TopicPartition::topic).distinct().count();
            report.note(
                    report.isEqual()
                            ? "Equal: " + ComparisonReport.count(names, "topic") + " and "
                                    + ComparisonReport.count(groups, "consumer group") + "."
                            : "Not equal.");
        }
        return report;
    }

    /** Prints the lines only if they have changed, so that the output of a long wait stays readable. */
    private void print(List<String> lines) {
        if (!lines.equals(printed)) {
            lines.forEach(out::println);
        }
        printed = lines;
    }
}
