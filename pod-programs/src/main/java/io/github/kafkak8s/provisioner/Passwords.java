package io.github.kafkak8s.provisioner;

import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512;

import io.github.kafkak8s.admin.Answers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/** The SCRAM credentials in Kafka. Kafka never returns a password, so only a login shows whether a password is correct. */
final class Passwords {
    private static final int ITERATIONS = 8192;
    /** The number of iterations that marks a removed password. */
    private static final int REMOVED = 4099;

    private static final String LOGIN_MILLIS = "20000";
    private static final long POLL_MILLIS = 50;
    private static final long RETRY_MILLIS = 5000;
    /** The factor by which the wait is extended for a certificate: the kubelet and then the broker each look for it once a minute. */
    private static final int CERTIFICATE_PATIENCE = 3;
    /** SCRAM-SHA-512 changes last. Its login decides whether a password is set, so the next run completes an interrupted change. */
    private static final List<ScramMechanism> MECHANISMS = List.of(SCRAM_SHA_256, SCRAM_SHA_512);

    private final Admin admin;
    private final Report report;
    private final long certificateDeadline;
    private final Map<String, Set<ScramMechanism>> found = new HashMap<>();

    /** Reads which users have credentials, and for which mechanisms. */
    Passwords(Admin admin, Report report, int patienceSeconds) {
        this.certificateDeadline =
                System.nanoTime() + TimeUnit.SECONDS.toNanos((long) CERTIFICATE_PATIENCE * patienceSeconds);
        this.admin = admin;
        this.report = report;
        for (var user : Answers.get(admin.describeUserScramCredentials().all()).values()) {
            Set<ScramMechanism> mechanisms = EnumSet.noneOf(ScramMechanism.class);
            for (ScramCredentialInfo credential : user.credentialInfos()) {
                if (credential.iterations() != REMOVED) {
                    mechanisms.add(credential.mechanism());
                }
            }
            if (!mechanisms.isEmpty()) {
                found.put(user.name(), mechanisms);
            }
        }
    }

    boolean has(String user) {
        return found.containsKey(user);
    }

    private boolean has(String user, ScramMechanism mechanism) {
        return found.getOrDefault(user, Set.of()).contains(mechanism);
    }

    /** The mechanisms for which a user has a password. */
    List<ScramMechanism> mechanisms(String user) {
        return MECHANISMS.stream().filter(mechanism -> has(user, mechanism)).toList();
    }

    /**
     * Whether a user can log in with this configuration, which is for SCRAM-SHA-512. A password that was just set only has to exist,
     * because the user's listener may open only with the rolling update that runs next to this Job.
     */
    boolean fits(String user, Map<String, String> client) throws InterruptedException {
        return has(user, SCRAM_SHA_512) && (report.readsBack() || logsIn(client));
    }

    /** Whether a user has only a SCRAM-SHA-256 password, and the configuration contains that password. */
    boolean fitsOnlySha256(String user, Map<String, String> client) throws InterruptedException {
        Map<String, String> settings = new HashMap<>(client);
        settings.put("sasl.mechanism", SCRAM_SHA_256.mechanismName());
        return mechanisms(user).equals(List.of(SCRAM_SHA_256)) && logsIn(settings);
    }

    /** After a change of the bootstrap address, the brokers show their old certificate until they have loaded the new one. */
    private boolean logsIn(Map<String, String> client) throws InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return triesLogin(client);
            } catch (SslAuthenticationException e) {
                if (!lacksHost(e) || System.nanoTime() - certificateDeadline >= 0) {
                    throw e;
                }
                if (isFirst) {
                    report.say(
                            "waiting: the brokers' certificate lacks the name in " + client.get("bootstrap.servers"));
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /** The JDK has no exception of its own for this. */
    private static boolean lacksHost(Throwable thrown) {
        return thrown != null
                && (String.valueOf(thrown.getMessage()).contains("No subject alternative")
                        || lacksHost(thrown.getCause()));
    }

    private static boolean triesLogin(Map<String, String> client) throws InterruptedException {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("default.api.timeout.ms", LOGIN_MILLIS);
        settings.put("request.timeout.ms", LOGIN_MILLIS);
        Admin login = Admin.create(settings);
        try {
            // The answer itself comes from an advertised address, which the Job may not reach.
            KafkaFuture<String> answer = login.describeCluster().clusterId();
            while (!answer.isDone()) {
                if (isAuthenticated(login)) {
                    return true;
                }
                Thread.sleep(POLL_MILLIS);
            }
            Answers.get(answer);
            return true;
        } catch (SaslAuthenticationException | UnsupportedSaslMechanismException e) {
            return false;
        } finally {
            login.close(Duration.ZERO);
        }
    }

    private static boolean isAuthenticated(Admin login) {
        return login.metrics().values().stream()
                .anyMatch(metric -> metric.metricName().name().equals("successful-authentication-total")
                        && ((Number) metric.metricValue()).doubleValue() > 0);
    }

    /** Sets passwords for SCRAM-SHA-512, and replaces existing SCRAM-SHA-256 passwords, which would otherwise stay valid. */
    void set(Map<String, String> passwords) {
        Set<String> users = new TreeSet<>(passwords.keySet());
        for (ScramMechanism mechanism : MECHANISMS) {
            ScramCredentialInfo info = new ScramCredentialInfo(mechanism, ITERATIONS);
            List<UserScramCredentialAlteration> changes = new ArrayList<>();
            for (String user : users) {
                if (mechanism == SCRAM_SHA_512 || has(user, mechanism)) {
                    changes.add(new UserScramCredentialUpsertion(user, info, passwords.get(user)));
                }
            }
            users.removeAll(alter(changes));
        }
        users.forEach(user -> report.change("user " + user + ": password set"));
    }

    /**
     * Removes all passwords of a user, and returns whether none is left. It overwrites them with a random password that nobody knows. A
     * deletion is unsafe: if a KRaft node replays it together with the creation of the other users, Kafka's ScramDelta can drop them all.
     */
    boolean remove(String user) {
        for (ScramMechanism mechanism : mechanisms(user)) {
            ScramCredentialInfo removed = new ScramCredentialInfo(mechanism, REMOVED);
            if (!alter(List.of(new UserScramCredentialUpsertion(
                            user, removed, UUID.randomUUID().toString())))
                    .isEmpty()) {
                return false;
            }
        }
        if (has(user)) {
            report.change("user " + user + ": password removed");
        }
        return true;
    }

    /** The options with which kafka-configs.sh does the same as {@link #remove}. */
    static String removal(ScramMechanism mechanism) {
        return "--add-config \"" + mechanism.mechanismName() + "=[iterations=" + REMOVED
                + ",password=$(openssl rand -hex 16)]\"";
    }

    /** Returns the users whose change has failed. KRaft accepts only one change for each user in a request. */
    private Set<String> alter(List<UserScramCredentialAlteration> changes) {
        Set<String> failed = new TreeSet<>();
        if (!report.isReadOnly()) {
            for (List<UserScramCredentialAlteration> chunk : Answers.chunks(changes, change -> 1)) {
                admin.alterUserScramCredentials(chunk).values().forEach((user, answer) -> {
                    if (!report.succeeded("user " + user, answer)) {
                        failed.add(user);
                    }
                });
            }
        }
        return failed;
    }
}
