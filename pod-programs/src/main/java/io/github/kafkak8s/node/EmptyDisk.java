package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * Keeps Kafka from starting on an empty disk while that could destroy the data of other nodes. Kafka treats a node as the same node
 * after it has lost its disk. Such a node can become a leader, and the other nodes then truncate their logs to match its empty log.
 */
final class EmptyDisk {
    /** The exit code with which a combined node must start as a controller only, and then wait again. */
    static final int CONTROLLER_FIRST = 10;

    private static final String IF_LOST = "Only if that data is lost for good";
    private static final String ANYWAY = "To start anyway, which can delete records on the other brokers";
    private static final int PAUSE_MILLIS = 1000;

    /** How long a single running voter is asked whether it leads. A new JVM on a busy node misses the first answers. */
    private static final Duration ASKING = Duration.ofMinutes(1);

    private final LocalNode node;
    private final Login login;
    private final List<String> brokers;
    private final Optional<Long> controllerPid;
    private final PrintStream out;
    private final Voters voters;
    private final Greeting own;
    /** The brokers whose data a person has given up. */
    private final Set<Integer> lost = new TreeSet<>();

    /** When a single running voter was first found, by {@link System#nanoTime}. */
    private OptionalLong askedSince = OptionalLong.empty();

    private Optional<String> mismatch = Optional.empty();
    private String printed = "";

    /**
     * @param brokers the addresses of the other brokers. A dedicated controller knows none.
     * @param controllerPid the process that already runs this node as a controller only
     */
    EmptyDisk(LocalNode node, Login login, List<String> brokers, Optional<Long> controllerPid, PrintStream out) {
        this.node = node;
        this.login = login;
        this.brokers = brokers;
        this.controllerPid = controllerPid;
        this.out = out;
        this.voters = new Voters(node.voters());
        this.own = node.greeting(brokers.size() + 1);
    }

    /**
     * Returns the exit code when Kafka may start.
     *
     * @param port of the startup probe. Once that probe has passed, Kubernetes runs the readiness probe.
     */
    int await(int port) throws IOException, InterruptedException {
        boolean asVoter = node.isEmptyVoter() && controllerPid.isEmpty();
        try (Peers peers = new Peers(own, login.tls())) {
            if (asVoter) {
                peers.listen(Connection.port(voters.addresses().get(own.id())));
            }
            if (node.isBroker()) {
                peers.listen(port);
            }
            while (controllerPid.map(pid -> ProcessHandle.of(pid).isPresent()).orElse(true)) {
                Peers.Round round = peers.greet(
                        Stream.concat(voters.others(own), brokers.stream()).toList());
                Optional<Integer> exitCode = asVoter ? asVoter(round, peers.recent()) : asBroker(round, peers.recent());
                if (exitCode.isPresent()) {
                    return exitCode.get();
                }
                if (node.isVoter() && !asVoter && controllerPid.isEmpty()) {
                    // Only a disk with partitions is empty. The other brokers may be unable to answer without this
                    // node's vote.
                    return controllerFirst();
                }
                Thread.sleep(PAUSE_MILLIS);
            }
            out.println("The controller in this pod has ended. Another empty controller may take its turn.");
            return 1;
        } finally {
            Files.deleteIfExists(node.runFile("waiting"));
        }
    }

    private Optional<Integer> asVoter(Peers.Round round, Map<Integer, Greeting> recent)
            throws IOException, InterruptedException {
        if (voters.areAllEmpty(recent)) {
            return node.usesZooKeeper() || Voters.areAllBrokersEmpty(recent.values())
                    ? start("the cluster is new")
                    : waitUnlessOverridden(
                            "all brokers to report an empty disk too. No controller has metadata, so Kafka would discard the"
                                    + " brokers' topics. If the cluster is not new, restore the disk of a controller",
                            "To start without topics");
        }
        Optional<Quorum> quorum = quorum(round);
        // Combined mode has no dynamic quorum. If this pod became ready, the update would go on to the real voters.
        // The result holds until the next answer, because a busy quorum can miss a request.
        if (node.isBroker() && quorum.isPresent()) {
            mismatch = voters.mismatch(quorum.get().voters(), System.getenv().getOrDefault("ACCEPTED_VOTERS", ""));
        }
        if (mismatch.isPresent()) {
            return reportWait(mismatch.get());
        }
        if (quorum.isPresent() && quorum.get().isSafeWithout(own.id())) {
            return asBroker(round, recent);
        }
        if ((asksAgain(round) || !voters.isNeeded(own, round)) && !mustVote(voters.absent(own, round))) {
            return Optional.empty();
        }
        node.countAttempt();
        return node.isBroker() ? Optional.of(controllerFirst()) : start("the other controllers need its vote");
    }

    private boolean mustVote(List<String> absent) throws IOException {
        return absent.isEmpty()
                ? askForOverride("the other controllers to elect a leader", "To vote anyway, which can lose all topics")
                : askForOverride(pods(absent) + ", which may have metadata that no other controller has", IF_LOST);
    }

    private int controllerFirst() throws IOException {
        node.writeControllerSettings();
        out.println("This node starts as a controller only, because the other controllers may need its vote.");
        return CONTROLLER_FIRST;
    }

    private boolean asksAgain(Peers.Round round) {
        if (!mayBeOnlyVoter(round)) {
            return false;
        }
        long now = System.nanoTime();
        askedSince = OptionalLong.of(askedSince.orElse(now));
        return now - askedSince.getAsLong() < ASKING.toNanos();
    }

    /** Whether the running voter may lead a quorum of one, whose cluster has got more brokers, and so more voters in its settings. */
    private boolean mayBeOnlyVoter(Peers.Round round) {
        return node.isBroker() && running(round, voters.others(own)).size() == 1;
    }

    /** The running quorum, as its leader describes it. Empty without a leader. */
    private Optional<Quorum> quorum(Peers.Round round) throws InterruptedException {
        List<String> running = running(round, node.isBroker() ? brokers.stream() : voters.others(own));
        // Without a leader, the request waits for its timeout. A leader needs the vote of another node.
        boolean mayHaveLeader = running(round, voters.others(own)).size()
                >= Math.min(2, voters.addresses().size() - 1);
        if (running.isEmpty() || !(mayHaveLeader || mayBeOnlyVoter(round))) {
            return Optional.empty();
        }
        if (!node.isBroker()) {
            try (ActiveController leader = ActiveController.among(running, login)) {
                return Optional.of(leader.quorum());
            } catch (IOException noLeader) {
                return Optional.empty();
            }
        }
        try (Replication kafka = new Replication(login.admin(running))) {
            return mayHaveLeader
                    ? Optional.of(kafka.quorum(ASKING.dividedBy(2)))
                    : Optional.of(kafka.quorum(Peers.MEMORY.dividedBy(2)))
                            .filter(quorum -> quorum.voters().size() == 1);
        } catch (ExecutionException | KafkaException noLeader) {
            return Optional.empty();
        }
    }

    private Optional<Integer> asBroker(Peers.Round round, Map<Integer, Greeting> recent)
            throws IOException, InterruptedException {
        if (!node.isEmptyBroker()) {
            return start("the other nodes have the metadata");
        }
        List<String> running = running(round, brokers.stream());
        if (!running.isEmpty()) {
            try (Replication kafka = new Replication(login.admin(running))) {
                return afterOtherLeaders(kafka, recent);
            } catch (ExecutionException | KafkaException | IOException failed) {
                return waitUnlessOverridden(
                        "an answer from the other brokers (" + Replication.reason(failed) + ")", ANYWAY);
            }
        }
        // Empty controllers must hear from this broker before they start.
        if (!node.isVoter()
                && !voters.addresses().isEmpty()
                && running(round, voters.others(own)).isEmpty()) {
            return waitUnlessOverridden("a controller", ANYWAY);
        }
        List<Greeting> waiting =
                recent.values().stream().filter(Greeting::isBroker).toList();
        if (waiting.size() > brokers.size()
                && (own.hasPartitions() || waiting.stream().noneMatch(Greeting::hasPartitions))) {
            return start("no other broker has more to offer");
        }
        List<String> absent = brokers.stream()
                .filter(broker -> !round.waiting().containsKey(broker))
                .toList();
        return waitUnlessOverridden(
                (absent.isEmpty() ? "another broker" : pods(absent))
                        + ", which may have records that Kafka would delete",
                IF_LOST);
    }

    /** Kafka elects only a replica that was in sync last. So a partition is safe when it has a leader, and this broker is not in sync. */
    private Optional<Integer> afterOtherLeaders(Replication kafka, Map<Integer, Greeting> recent)
            throws IOException, ExecutionException, InterruptedException {
        Map<Integer, Node> running =
                kafka.metadata().brokers().stream().collect(Collectors.toMap(Node::id, broker -> broker));
        Set<Integer> empty = Stream.concat(
                        recent.values().stream()
                                .filter(other -> !other.hasPartitions())
                                .map(Greeting::id),
                        lost.stream().filter(id -> !running.containsKey(id)))
                .collect(Collectors.toSet());
        List<Partition> atRisk = kafka.partitions(one -> one.replicas().contains(own.id())
                && (!one.hasLeader() || one.inSync().contains(own.id()))
                && !holders(one, empty).isEmpty()
                && !node.has(one.name()));
        if (atRisk.isEmpty()) {
            return start("it cannot become the leader of a partition that another broker has");
        }
        // Kafka notices within seconds that this broker is gone. Until then, it cannot elect another leader.
        if (running.containsKey(own.id())) {
            return reportWait("Kafka to notice that it has stopped.");
        }
        Map<Boolean, List<Partition>> haveAllHolders = atRisk.stream()
                .filter(one -> !one.hasLeader())
                .collect(Collectors.partitioningBy(one -> running.keySet().containsAll(holders(one, empty))));
        List<Partition> incomplete = haveAllHolders.get(false);
        if (haveAllHolders.get(true).isEmpty() && !incomplete.isEmpty()) {
            Set<Integer> absent = new TreeSet<>();
            incomplete.forEach(one -> absent.addAll(holders(one, empty)));
            absent.removeAll(running.keySet());
            if (askForOverride(
                    "the brokers " + absent + ", which may have the newest records of " + Partition.some(incomplete),
                    IF_LOST)) {
                lost.addAll(absent);
            }
            return Optional.empty();
        }
        try (Elections elections = new Elections(kafka, running, login, out)) {
            Optional<String> obstacle = elections.hold(haveAllHolders.get(true));
            return obstacle.isPresent()
                    ? waitUnlessOverridden(
                            "a leader for " + obstacle.get() + ". Another broker can run kafka-leader-election.sh"
                                    + " --election-type unclean, which elects the first running replica",
                            ANYWAY)
                    : reportWait("new leaders of its partitions.");
        }
    }

    /** The other brokers that may have records of a partition. */
    private List<Integer> holders(Partition partition, Set<Integer> empty) {
        return partition.replicas().stream()
                .filter(id -> id != own.id() && !empty.contains(id))
                .toList();
    }

    private static List<String> running(Peers.Round round, Stream<String> addresses) {
        return addresses.filter(round.running()::contains).toList();
    }

    private static String pods(List<String> addresses) {
        return addresses.stream()
                .map(address -> address.replaceFirst("[.].*", ""))
                .collect(Collectors.joining(" and "));
    }

    private Optional<Integer> start(String reason) {
        out.println("Kafka starts with an empty disk, because " + reason + ".");
        return Optional.of(0);
    }

    private Optional<Integer> waitUnlessOverridden(String reason, String condition) throws IOException {
        return askForOverride(reason, condition) ? start("somebody has created start-empty") : Optional.empty();
    }

    /**
     * Reports a reason to wait, and tells whether a person has overridden this very reason.
     *
     * @param condition says when a person should override the wait, or what that costs
     */
    private boolean askForOverride(String reason, String condition) throws IOException {
        reportWait(reason + ". " + condition + ", run in this pod: touch " + node.runFile("start-empty"));
        return Files.exists(node.runFile("start-empty"));
    }

    /** Logs each reason once. The readiness probe prints the file, which puts the reason into the pod's events. */
    private Optional<Integer> reportWait(String reason) throws IOException {
        String line = "This pod has an empty disk, and waits for " + reason;
        if (!line.equals(printed)) {
            // An override of another reason, or of an earlier start, must not count.
            Files.deleteIfExists(node.runFile("start-empty"));
            printed = line;
            out.println(line);
            Files.writeString(node.runFile("waiting"), line + "\n");
        }
        return Optional.empty();
    }
}
