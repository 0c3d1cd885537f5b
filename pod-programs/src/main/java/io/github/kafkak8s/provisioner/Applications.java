package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.provisioner.secrets.Secret;
import io.github.kafkak8s.provisioner.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;

/** Applications: their users, ACLs, quotas, passwords, and the Secrets for their clients. */
final class Applications {
    /** The key that names the cluster in Secrets of other namespaces. Labels cannot distinguish two clusters with the same name. */
    private static final String CLUSTER = "cluster";

    private static final int THREADS = 8;
    private static final int PASSWORD_LENGTH = 32;
    private static final String CHARACTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private final SecureRandom random = new SecureRandom();
    private final Secrets secrets;
    private final Report report;
    private final Acls acls;
    private final Passwords passwords;
    private final Quotas quotas;
    private final Set<String> managed;
    /** Users whose password is not yet known to be in a Secret. */
    private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

    private final Map<String, String> newPasswords = new ConcurrentHashMap<>();

    /** Reads the existing ACLs, SCRAM credentials and quotas from Kafka. */
    Applications(Admin admin, Secrets secrets, Report report, int patienceSeconds) {
        this.secrets = secrets;
        this.report = report;
        this.acls = Acls.all(admin)
                .map(existing -> new Acls(admin, report, existing))
                .orElse(null);
        this.managed = acls == null ? Set.of() : acls.managed();
        this.passwords = new Passwords(admin, report, patienceSeconds);
        this.quotas = new Quotas(admin, report);
    }

    void provision(List<Description> applications) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        for (Description application : applications) {
            threads.execute(() -> prepare(application));
        }
        threads.shutdown();
        threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);

        Map<String, Set<AclBinding>> described = new TreeMap<>();
        for (Description application : applications) {
            if (application.get("user") != null) {
                described
                        .computeIfAbsent(application.get("user"), user -> new HashSet<>())
                        .addAll(Acls.described(application));
            }
        }
        if (acls != null) {
            acls.provision(described, unsettled);
        } else if (!described.isEmpty()) {
            report.problem("users need ACLs, but the brokers have no authorizer: set authorizer.class.name");
        }
        passwords.set(new TreeMap<>(newPasswords));
        for (String user : managed) {
            if (!described.containsKey(user) && passwords.remove(user)) {
                acls.remove(user);
            }
        }
        quotas.provision(applications);
    }

    private void prepare(Description application) {
        String user = application.get("user");
        if (user != null) {
            unsettled.add(user);
        }
        try {
            fill(application);
            if (user != null) {
                unsettled.remove(user);
            }
        } catch (ProvisioningException e) {
            report.problem("application " + application.name() + ": " + e.getMessage());
        } catch (IOException e) {
            report.problem("application " + application.name() + ": cannot read " + e.getMessage());
        } catch (KafkaException e) {
            report.problem("application " + application.name() + ": its client.properties cannot be tried: "
                    + Answers.sentence(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // The exception's message may quote part of a password.
            report.problem("application " + application.name() + ": fails with "
                    + e.getClass().getSimpleName());
        }
    }

    /** Fills an application's Secret. A password is stored there before Kafka gets it, or an interrupted run would lose the password. */
    private void fill(Description application) throws IOException, InterruptedException {
        String path = application.get("authority");
        // With a public CA there is no CA file, and clients trust that CA by default.
        String authority = path == null || !Files.exists(Path.of(path)) ? null : Files.readString(Path.of(path));
        Secrets own = secrets.in(application.get("namespace"));
        String cluster = secrets.home() + "/" + application.get("cluster");
        while (true) {
            Secret secret = own.await(application.get("secret"));
            refuseOthers(secret, secret.cluster(), application.get("cluster"));
            refuseOthers(secret, secret.get(CLUSTER), cluster);
            String password = application.is("scram") ? password(application, own, secret) : null;
            Map<String, String> settings = ClientFiles.settings(application, authority, password);
            if (application.get("oauth.secret") != null) {
                Secret client =
                        own.await(application.get("oauth.secret"), ClientFiles.CLIENT_ID, ClientFiles.CLIENT_SECRET);
                settings.put(ClientFiles.JAAS, ClientFiles.withTokens(application, client));
            }
            Map<String, String> changes = ClientFiles.keys(application, settings, authority, password);
            if (application.get("namespace") != null) {
                changes.put(CLUSTER, cluster);
            }
            changes.entrySet().removeIf(key -> key.getValue().equals(secret.get(key.getKey())));
            Map<String, String> trial = new TreeMap<>(settings);
            if (application.get("login.servers") != null) {
                trial.put("bootstrap.servers", application.get("login.servers"));
            }
            boolean isNew = password != null && !passwords.fits(application.get("user"), trial);
            if (isNew && !passwords.fitsOnlySha256(application.get("user"), trial)) {
                refuseStrangers(
                        application.get("user"),
                        passwords.mechanisms(application.get("user")).contains(ScramMechanism.SCRAM_SHA_512)
                                ? "it differs from the password in Secret " + secret.title()
                                : "only for SCRAM-SHA-256. Either the listener lacks scramSha256(), or Secret "
                                        + secret.title() + " has another password");
            }
            if (changes.isEmpty() || report.isReadOnly() || own.patch(secret, changes)) {
                if (!changes.isEmpty()) {
                    report.change("Secret " + secret.title() + ": " + String.join(", ", changes.keySet()) + " written");
                }
                if (isNew) {
                    newPasswords.put(application.get("user"), password);
                }
                return;
            }
        }
    }

    private static void refuseOthers(Secret secret, String owner, String cluster) {
        if (!owner.isEmpty() && !owner.equals(cluster)) {
            throw new ProvisioningException(
                    "Secret " + secret.title() + " is already used by an application of the cluster " + owner
                            + ". Give one of the applications another Secret with secret(…)");
        }
    }

    /** Refuses to change the password of a user that somebody else created, because running clients use that password. */
    private void refuseStrangers(String user, String difference) {
        if (passwords.has(user) && !managed.contains(user)) {
            throw new ProvisioningException("Kafka has a password for user " + user + " but " + difference
                    + ". A new password would cut off running clients. Put the current password into the Secret, or overwrite it in Kafka with "
                    + passwords.mechanisms(user).stream()
                            .map(mechanism -> AclCommand.TOOL.replace("%s", "configs")
                                    + " --alter --entity-type users --entity-name " + AclCommand.quote(user)
                                    + " " + Passwords.removal(mechanism))
                            .collect(Collectors.joining("; ")));
        }
    }

    private String password(Description application, Secrets own, Secret secret) throws InterruptedException {
        String other = application.get("password.secret");
        if (other != null) {
            return own.await(other, ClientFiles.PASSWORD).get(ClientFiles.PASSWORD);
        } else if (secret.has(ClientFiles.PASSWORD)) {
            return secret.get(ClientFiles.PASSWORD);
        }
        refuseStrangers(application.get("user"), "Secret " + secret.title() + " has no password");
        StringBuilder made = new StringBuilder();
        while (made.length() < PASSWORD_LENGTH) {
            made.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
        }
        return made.toString();
    }
}
