package io.github.kafkak8s.changes.running;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moving replicas between brokers: Kafka does it only when told, and neither guards nor asks. */
public final class Replicas {
    /** What happens if brokers are removed before their replicas have moved. */
    public static final String LOST =
            "You would lose the replicas on the removed brokers, and some partitions may have no other replica.";

    private static final String TOOL = "kafka-reassign-partitions.sh";

    /** What lets a Job move replicas. */
    public static final String OPTION = "provisioning(p -> p.rebalancing(Size.mebibytes(50)))";

    private Replicas() {}

    /** What to do before the brokers from an ordinal on may leave. */
    public static String moveFrom(RunningSet set, int ordinal) {
        List<Integer> ids = set.nodeIds(ordinal, set.pods());
        return "First keep the brokers, and add leaving(" + ids.size() + ") and " + OPTION
                + ", so that a Job moves the replicas; see docs/scaling.md. Or empty " + brokers(ids)
                + " yourself with " + TOOL + ", until the following command succeeds: " + areGone(set, ordinal);
    }

    /** A command that fails while the brokers from an ordinal on have a replica, and if Kafka does not answer. */
    public static String areGone(RunningSet set, int ordinal) {
        String any =
                set.nodeIds(ordinal, set.pods()).stream().map(Object::toString).collect(Collectors.joining("|"));
        return KafkaCommand.of(set, "kafka-topics", KafkaCommand.server(set) + " --describe")
                + " >topics.txt && ! grep -E 'Replicas: ([0-9]+,)*(" + any + ")(,|[[:space:]])' topics.txt";
    }

    /** What leads to other disks: those of brokers stay, and with controllers among them so do their votes. */
    public static String toOtherDisks(RunningSet set) {
        // leaving(…) empties a whole pool, but not all of the other brokers.
        String how = set.path().equals("brokers") ? TOOL : "leaving(…)";
        return set.isBroker()
                ? "Keep the storage as it was. To use different disks, add a"
                        + " brokerPool(…) with those disks, and move the replicas there with " + how + "."
                : "Keep the storage as it was.";
    }

    /** What to do when brokers get racks, which starts no Job. */
    public static String moveApart(RunningSet set, Optional<String> job) {
        return set.name() + ": existing replicas do not move when you set a rack. To spread them over the racks, "
                + job.map(name -> "delete the Job " + name + " and apply the manifests again.")
                        .orElse("add " + OPTION + " once all brokers have restarted, or use " + TOOL + ".");
    }

    /** What new brokers are for. */
    public static String moveTo(RunningSet set, int ordinal) {
        List<Integer> ids = set.nodeIds(ordinal, set.pods());
        return set.name() + ": " + brokers(ids) + " will receive only new topics. To move existing replicas there, add "
                + OPTION + " or use " + TOOL + "; see docs/scaling.md."
                + (set.label("version").matches("3[.].*|4[.][0-2][.].*")
                        ? ""
                        : " If you emptied a broker with the same id earlier, delete its"
                                + " setting cordoned.log.dirs, or it receives no replicas.");
    }

    /** Commands that wait for the Job that moves replicas. */
    public static Stream<String> await(RunningCluster cluster) {
        return KafkaCommand.await(cluster.namespace(), cluster.mover().orElseThrow());
    }

    /** E.g. {@code broker 3}, {@code brokers 3 and 4}, {@code brokers 3 to 7}, {@code brokers 4, 101 and 102}. */
    public static String brokers(List<Integer> ids) {
        int first = ids.get(0);
        int last = ids.get(ids.size() - 1);
        if (ids.size() == 1) {
            return "broker " + first;
        }
        boolean isInRow = ids.equals(IntStream.rangeClosed(first, last).boxed().toList());
        return "brokers "
                + (ids.size() > 2 && isInRow
                        ? first + " to "
                        : ids.subList(0, ids.size() - 1).stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(", "))
                                + " and ")
                + last;
    }
}
