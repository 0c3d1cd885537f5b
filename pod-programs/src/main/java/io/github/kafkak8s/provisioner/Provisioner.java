package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.provisioner.replicas.Rebalancing;
import io.github.kafkak8s.provisioner.replicas.ReplicaMoves;
import io.github.kafkak8s.provisioner.secrets.Secrets;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/** Brings the topics, users and Secrets of a running Kafka in line with their description, or reports the differences. */
public final class Provisioner {
    private static final String FOLDER = "/etc/kafka-provisioning/";

    private final Map<String, String> environment;
    private final URI api;
    private final Path account;
    private final Report report;

    /** The topics whose minimum of in-sync replicas this run leaves to the Job that moves replicas. */
    private final Set<String> growing = new HashSet<>();

    private Provisioner(Map<String, String> environment, URI api, Path account, Report report) {
        this.environment = environment;
        this.api = api;
        this.account = account;
        this.report = report;
    }

    /** Called by {@code kafka-run-class.sh} with {@code apply}, {@code verify} or {@code rebalance}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CopyGuard.exitInCopy();
        Map<String, String> environment = System.getenv();
        // In an image without a locale, System.out prints a question mark for each character outside ASCII.
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.exit(run(String.join(" ", arguments), environment, Secrets.api(environment), Secrets.ACCOUNT, out));
    }

    /**
     * Runs a command, and returns the exit code.
     *
     * @param api the address of the Kubernetes API
     * @param account the folder with the token of the ServiceAccount
     */
    public static int run(String command, Map<String, String> environment, URI api, Path account, PrintStream out)
            throws InterruptedException {
        Report report = new Report(out, command.equals("verify"));
        Provisioner provisioner = new Provisioner(environment, api, account, report);
        return switch (command) {
            case "apply", "verify" -> provisioner.provision();
            case "rebalance" -> provisioner.rebalance();
            default -> {
                out.println("Use apply, verify or rebalance, not \"" + command + "\".");
                yield 1;
            }
        };
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>();
        if (environment.containsKey("ADMIN_CONFIG")) {
            settings.putAll(Description.read(Path.of(environment.get("ADMIN_CONFIG"))));
        }
        // BOOTSTRAP_SERVERS lists all brokers, so it also tells how many brokers to wait for.
        settings.put("bootstrap.servers", environment.get("BOOTSTRAP_SERVERS"));
        return settings;
    }

    private int patience() {
        return Integer.parseInt(environment.getOrDefault("PATIENCE_SECONDS", "120"));
    }

    private int rebalance() throws InterruptedException {
        Path file = file("REBALANCING");
        attempt(() -> {
            Map<String, Object> settings = settings();
            Rebalancing described = Rebalancing.read(file);
            int staying = described.staying().size();
            new StartingBrokers(settings, report)
                    .await(described.brokers().size(), admin -> staying, "replicas are to be on", patience());
            MetadataBarrier barrier = barrier(List.of());
            try (Admin admin = Admin.create(barrier.await())) {
                new ReplicaMoves(admin, barrier, report, file, folder("TOPICS", "topics"), patience()).run();
            }
        });
        return report.end("replicas");
    }

    private int provision() throws InterruptedException {
        List<Description> topics = new ArrayList<>();
        List<Description> applications = new ArrayList<>();
        attempt(() -> {
            awaitBrokers();
            Optional<Map<String, Object>> client = currentBrokers();
            // The files are read after the waits, because the description may have been reverted meanwhile.
            topics.addAll(Description.in(folder("TOPICS", "topics")));
            applications.addAll(Description.in(folder("APPLICATIONS", "applications")));
            if (client.isEmpty()) {
                // The Job has failed, but a broker that hangs must not keep a permission alive on the other brokers.
                try (Admin admin = Admin.create(settings())) {
                    reconcile(admin, applications);
                }
                return;
            }
            reconcile(client.get(), topics, applications);
            if (report.hasWritten()) {
                readBack(topics, applications);
            }
        });
        return report.end(
                Report.count(topics.size(), "topic") + " and " + Report.count(applications.size(), "application"));
    }

    /** Only new topics need a broker for each replica. A permission must be revoked while a broker is down, too. */
    private void awaitBrokers() throws InterruptedException {
        int brokers = environment.get("BOOTSTRAP_SERVERS").split(",", -1).length;
        Path topics = folder("TOPICS", "topics");
        new StartingBrokers(settings(), report)
                .await(
                        brokers,
                        admin -> Topics.replicasOfMissing(admin, Description.in(topics), brokers),
                        "the new topics need",
                        patience());
    }

    /** The settings of a client once all brokers are current. Otherwise, the report has the problem. */
    private Optional<Map<String, Object>> currentBrokers() throws InterruptedException {
        try {
            return Optional.of(
                    barrier(Description.in(folder("TOPICS", "topics"))).await());
        } catch (ProvisioningException e) {
            report.problem(e.getMessage());
            return Optional.empty();
        }
    }

    private MetadataBarrier barrier(List<Description> topics) {
        long seconds = Long.parseLong(environment.getOrDefault("METADATA_TIMEOUT_SECONDS", "600"));
        return new MetadataBarrier(
                settings(), topics.stream().map(Description::name).toList(), report, Duration.ofSeconds(seconds));
    }

    /**
     * Only compares, because writing again could undo the changes of a newer Job. The comparison is repeated, because brokers that migrate
     * from ZooKeeper can all agree on an old state.
     */
    private void readBack(List<Description> topics, List<Description> applications) throws InterruptedException {
        Map<String, Object> client = barrier(topics).await();
        if (report.hasProblems()) {
            return;
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(patience());
        while (true) {
            report.startReadingBack();
            reconcile(client, topics, applications);
            if (!report.hasProblems() || System.nanoTime() - end >= 0) {
                return;
            }
            TimeUnit.SECONDS.sleep(2);
            client = barrier(topics).await();
        }
    }

    private void reconcile(Map<String, Object> client, List<Description> topics, List<Description> applications)
            throws InterruptedException {
        try (Admin admin = Admin.create(client)) {
            attempt(() -> new Topics(admin, report, Files.exists(file("REBALANCING")), growing).provision(topics));
            attempt(() -> reconcile(admin, applications));
            attempt(() -> new Features(admin, report, patience()).provision(file("FEATURES")));
        }
    }

    private void reconcile(Admin admin, List<Description> applications) throws InterruptedException {
        int seconds = report.waits() ? patience() : 0;
        Secrets secrets = applications.isEmpty() ? null : new Secrets(api, account, seconds);
        new Applications(admin, secrets, report, seconds).provision(applications);
    }

    private Path file(String variable) {
        return Path.of(environment.getOrDefault(
                variable, "/etc/kafka-k8s/" + variable.toLowerCase(Locale.ROOT) + ".properties"));
    }

    private Path folder(String variable, String name) {
        return Path.of(environment.getOrDefault(variable, FOLDER + name));
    }

    private void attempt(Step step) throws InterruptedException {
        try {
            step.run();
        } catch (ProvisioningException e) {
            report.problem(e.getMessage());
        } catch (AuthenticationException e) {
            report.problem("Kafka refuses the login of this Job: " + Answers.sentence(e)
                    + ": correct the user, password or certificate in the file that ADMIN_CONFIG names");
        } catch (AuthorizationException e) {
            report.problem("this Job lacks permissions in Kafka ("
                    + e.getClass().getSimpleName() + "). Add the Job's user to super.users of the brokers");
        } catch (KafkaException e) {
            report.problem("Kafka cannot be used: " + Answers.sentence(e));
        }
    }

    private interface Step {
        void run() throws InterruptedException;
    }
}
