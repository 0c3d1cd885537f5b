package io.github.kafkak8s.provisioner;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/** The SCRAM credentials in Kafka. Kafka never returns a password, so only a login shows whether a password is correct. */
final class Passwords {
    private static final int ITERATIONS = 8192;
    private static final String LOGIN_MILLIS = "20000";

    private final Admin admin;
    private final Report report;
    private final Map<String, Set<ScramMechanism>> found = new HashMap<>();

    /** Reads which users have credentials, and for which mechanisms. */
    Passwords(Admin admin, Report report) {
        this.admin = admin;
        this.report = report;
        for (var user : Answers.get(admin.describeUserScramCredentials().all()).values()) {
            Set<ScramMechanism> mechanisms = EnumSet.noneOf(ScramMechanism.class);
            for (ScramCredentialInfo credential : user.credentialInfos()) {
                mechanisms.add(credential.mechanism());
            }
            found.put(user.name(), mechanisms);
        }
    }

    boolean has(String user) {
        return found.containsKey(user);
    }

    /** Whether a user can log in with this configuration. */
    boolean fits(String user, Map<String, String> client) {
        if (!found.getOrDefault(user, Set.of()).contains(ScramMechanism.SCRAM_SHA_512)) {
            return false;
        }
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("default.api.timeout.ms", LOGIN_MILLIS);
        settings.put("request.timeout.ms", LOGIN_MILLIS);
        try (Admin login = Admin.create(settings)) {
            Answers.get(login.describeCluster().clusterId());
            return true;
        } catch (SaslAuthenticationException e) {
            return false;
        }
    }

    void set(Map<String, String> passwords) {
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS);
        List<UserScramCredentialAlteration> changes = new ArrayList<>();
        for (var password : passwords.entrySet()) {
            changes.add(new UserScramCredentialUpsertion(password.getKey(), info, password.getValue()));
        }
        alter(changes, "password set");
    }

    boolean remove(String user) {
        List<UserScramCredentialAlteration> changes = new ArrayList<>();
        for (ScramMechanism mechanism : found.getOrDefault(user, Set.of())) {
            changes.add(new UserScramCredentialDeletion(user, mechanism));
        }
        return alter(changes, "password removed");
    }

    private boolean alter(List<UserScramCredentialAlteration> changes, String done) {
        boolean all = true;
        for (List<UserScramCredentialAlteration> chunk : Answers.chunks(changes, change -> 1)) {
            var answers = report.verifies()
                    ? null
                    : admin.alterUserScramCredentials(chunk).values();
            Set<String> users = new TreeSet<>();
            for (UserScramCredentialAlteration change : chunk) {
                users.add(change.user());
            }
            for (String user : users) {
                if (answers == null || report.succeeded("user " + user, answers.get(user))) {
                    report.change("user " + user + ": " + done);
                } else {
                    all = false;
                }
            }
        }
        return all;
    }
}
