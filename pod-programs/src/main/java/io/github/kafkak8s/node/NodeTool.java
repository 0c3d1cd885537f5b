package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** The commands of the scripts. A command that fails prints one line with the reason. */
public final class NodeTool {
    /** The exit code of {@code hangs} for a node that hangs. Neither the JVM nor {@code timeout} has this code. */
    private static final int HANGS = 10;

    /** A busy node answers within this time. */
    private static final int HANG_MILLIS = 10_000;

    private NodeTool() {}

    /** The arguments are the command, and options that each have one value. The options for the connection are those of Kafka's tools. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Log4j would take more time than the questions. The output of a probe becomes an event, so it must be one
        // line.
        System.setProperty("log4j2.loggerContextFactory", "org.apache.logging.log4j.simple.SimpleLoggerContextFactory");
        System.setProperty("log4j2.simplelogLevel", "OFF");
        PrintStream errors = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> error.printStackTrace(errors));
        // Other pods get their addresses while this program waits for them.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        System.exit(run(List.of(arguments), System.out));
    }

    /** Runs a command, and returns its exit code. */
    public static int run(List<String> arguments, PrintStream out) throws IOException, InterruptedException {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i + 1 < arguments.size(); i += 2) {
            options.put(arguments.get(i), arguments.get(i + 1));
        }
        boolean isBroker = options.containsKey("--bootstrap-server");
        String address = options.get(isBroker ? "--bootstrap-server" : "--bootstrap-controller");
        Login login = Login.read(Optional.ofNullable(options.get("--command-config")));
        int id = Integer.parseInt(options.get("--id"));
        List<String> others = Stream.of(options.getOrDefault("--peers", "").split("\\s+", -1))
                .filter(host -> !host.isEmpty())
                .map(host -> host.contains(":") ? host : host + address.substring(address.lastIndexOf(':')))
                .filter(other -> !other.equals(address))
                .toList();
        String command = arguments.get(0);
        if (command.equals("hangs")) {
            return hangs(login, address, others) ? HANGS : 0;
        }
        if (command.equals("await")) {
            LocalNode node = LocalNode.read(Path.of(options.get("--config")));
            Optional<Long> controller =
                    Optional.ofNullable(options.get("--controller-pid")).map(Long::valueOf);
            return new EmptyDisk(node, login, isBroker ? others : List.of(), controller, out)
                    .await(Connection.port(address));
        }
        Optional<String> problem;
        try {
            problem = isBroker
                    ? askBroker(command, id, address, login)
                    : askControllers(
                            command,
                            id,
                            options,
                            Stream.concat(Stream.of(address), others.stream()).toList(),
                            login);
        } catch (ExecutionException | KafkaException | IOException failed) {
            problem = Optional.of("Kafka does not answer: " + Replication.reason(failed));
        }
        problem.ifPresent(out::println);
        return problem.isPresent() ? 1 : 0;
    }

    private static Optional<String> askBroker(String command, int id, String address, Login login)
            throws ExecutionException, InterruptedException {
        try (Replication kafka = new Replication(login.admin(List.of(address)))) {
            return switch (command) {
                case "in-sync" -> kafka.behind(id);
                case "replaceable" -> kafka.needed(id);
                case "whole" -> kafka.underReplicated();
                default -> throw new IllegalArgumentException("Unknown command: " + command);
            };
        }
    }

    private static Optional<String> askControllers(
            String command, int id, Map<String, String> options, List<String> addresses, Login login)
            throws IOException, InterruptedException {
        try (ActiveController leader = ActiveController.among(addresses, login)) {
            return switch (command) {
                case "in-sync" ->
                    options.containsKey("--config")
                                    && leader.expectsAnotherDisk(LocalNode.read(Path.of(options.get("--config"))))
                            ? Optional.of("not yet in the quorum: its voters include the previous disk of " + id)
                            : leader.quorum().behind(id);
                case "whole" -> leader.quorum().anyBehind();
                case "configure" -> {
                    leader.configure(id, options.getOrDefault("--add-config", options.get("--delete-config")));
                    yield Optional.empty();
                }
                default -> throw new IllegalArgumentException("Unknown command: " + command);
            };
        }
    }

    /** Whether a node leaves a request unanswered while another node answers. If none answers, all are busy. */
    private static boolean hangs(Login login, String address, List<String> others) {
        try {
            ask(login, address);
            return false;
        } catch (SocketTimeoutException silent) {
            return others.stream().anyMatch(other -> answers(login, other));
        } catch (IOException refused) {
            // An expired certificate, for example, is no reason to restart Kafka.
            return false;
        }
    }

    private static boolean answers(Login login, String address) {
        try {
            ask(login, address);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    private static void ask(Login login, String address) throws IOException {
        try (Connection connection = Connection.open(address, login.tls(), HANG_MILLIS)) {
            connection.apiVersions("kafka-k8s-probe");
        }
    }
}
