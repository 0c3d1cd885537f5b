package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The ACLs of users. A harmless marker ACL identifies the users that this program manages, even after an interrupted run. */
final class Acls {
    private static final String USER = "User:";
    private static final ResourcePattern MARKER =
            new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "kafka-k8s:provisioned", PatternType.LITERAL);

    private static final ResourcePattern CLUSTER =
            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
    private static final String ALL = "*";

    private final Admin admin;
    private final Report report;
    private final Map<String, Set<AclBinding>> found = new TreeMap<>();

    Acls(Admin admin, Report report, Collection<AclBinding> existing) {
        this.admin = admin;
        this.report = report;
        for (AclBinding acl : existing) {
            String principal = acl.entry().principal();
            if (principal.startsWith(USER)) {
                found.computeIfAbsent(principal.substring(USER.length()), user -> new HashSet<>())
                        .add(acl);
            }
        }
    }

    /** Reads the existing ACLs. Absent if the brokers have no authorizer. */
    static Optional<Collection<AclBinding>> all(Admin admin) {
        try {
            return Optional.of(
                    Answers.get(admin.describeAcls(AclBindingFilter.ANY).values()));
        } catch (SecurityDisabledException e) {
            return Optional.empty();
        }
    }

    /** Users that have the marker. */
    Set<String> managed() {
        Set<String> users = new TreeSet<>(found.keySet());
        users.removeIf(user -> !found.get(user).contains(marker(user)));
        return users;
    }

    /** The minimal ACLs that an application's clients need, including clients that use the newest protocols. */
    static Set<AclBinding> described(Description application) {
        Set<AclBinding> acls = new HashSet<>();
        add(acls, application, "consumes", ResourceType.TOPIC, AclOperation.READ, AclOperation.DESCRIBE);
        add(acls, application, "groups", ResourceType.GROUP, AclOperation.READ, AclOperation.DESCRIBE);
        add(acls, application, "produces", ResourceType.TOPIC, AclOperation.WRITE, AclOperation.DESCRIBE);
        add(
                acls,
                application,
                "transactional.ids",
                ResourceType.TRANSACTIONAL_ID,
                AclOperation.WRITE,
                AclOperation.DESCRIBE);
        add(acls, application, "owns", ResourceType.TOPIC, AclOperation.ALL);
        add(acls, application, "describes", ResourceType.TOPIC, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
        add(acls, application, "describes", ResourceType.GROUP, AclOperation.DESCRIBE);
        if (application.is("full.access")) {
            acls.add(allow(application.get("user"), CLUSTER, AclOperation.ALL));
            for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
                acls.add(allow(
                        application.get("user"),
                        new ResourcePattern(type, ALL, PatternType.LITERAL),
                        AclOperation.ALL));
            }
        }
        if (application.list("describes").contains(ALL)) {
            acls.add(allow(application.get("user"), CLUSTER, AclOperation.DESCRIBE));
            acls.add(allow(application.get("user"), CLUSTER, AclOperation.DESCRIBE_CONFIGS));
        }
        return acls;
    }

    private static void add(
            Set<AclBinding> acls, Description application, String key, ResourceType type, AclOperation... operations) {
        for (String item : application.list(key)) {
            // Kafka treats a literal * as a match for all names.
            boolean prefix = item.endsWith("*") && item.length() > 1;
            ResourcePattern pattern = prefix
                    ? new ResourcePattern(type, item.substring(0, item.length() - 1), PatternType.PREFIXED)
                    : new ResourcePattern(type, item, PatternType.LITERAL);
            for (AclOperation operation : operations) {
                acls.add(allow(application.get("user"), pattern, operation));
            }
        }
    }

    private static AclBinding allow(String user, ResourcePattern pattern, AclOperation operation) {
        return new AclBinding(pattern, new AccessControlEntry(USER + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static AclBinding marker(String user) {
        return allow(user, MARKER, AclOperation.DESCRIBE);
    }

    /**
     * Creates the described ACLs, and deletes all other ACLs of the users that this program manages.
     *
     * @param unsettled users that must not get the marker yet
     */
    void provision(Map<String, Set<AclBinding>> described, Set<String> unsettled) {
        Set<String> managed = managed();
        Set<AclBinding> missing = new HashSet<>();
        Set<AclBinding> surplus = new HashSet<>();
        for (String user : described.keySet()) {
            Set<AclBinding> has = found.getOrDefault(user, Set.of());
            Set<AclBinding> others = new HashSet<>(has);
            others.removeAll(described.get(user));
            others.remove(marker(user));
            missing.addAll(described.get(user));
            if (managed.contains(user)) {
                surplus.addAll(others);
            } else if (!others.isEmpty()) {
                Set<String> commands = new TreeSet<>();
                for (AclBinding acl : others) {
                    commands.add(AclCommand.remove(acl));
                }
                report.problem("user " + user
                        + ": has ACLs that are missing from the description. Add them there, or remove them with "
                        + String.join("; ", commands));
            } else if (!unsettled.contains(user)) {
                missing.add(marker(user));
            }
            missing.removeAll(has);
        }
        create(missing);
        delete(surplus);
    }

    /** Deletes all ACLs of a user. The marker is deleted last, so that the next run can finish an interrupted removal. */
    void remove(String user) {
        Set<AclBinding> others = new HashSet<>(found.get(user));
        others.remove(marker(user));
        if (delete(others)) {
            delete(Set.of(marker(user)));
        }
    }

    private void create(Set<AclBinding> acls) {
        Set<AclBinding> refused = new HashSet<>();
        for (List<AclBinding> chunk : Answers.chunks(report.isReadOnly() ? Set.of() : acls, acl -> 1)) {
            for (var answer : admin.createAcls(chunk).values().entrySet()) {
                if (!report.succeeded(subject(answer.getKey()), answer.getValue())) {
                    refused.add(answer.getKey());
                }
            }
        }
        acls.removeAll(refused);
        say(acls, "may", "managed by this description");
    }

    private boolean delete(Set<AclBinding> acls) {
        Set<AclBinding> refused = new HashSet<>();
        for (List<AclBinding> chunk : Answers.chunks(report.isReadOnly() ? Set.of() : acls, acl -> 1)) {
            List<AclBindingFilter> filters = new ArrayList<>();
            for (AclBinding acl : chunk) {
                filters.add(acl.toFilter());
            }
            var answers = admin.deleteAcls(filters).values();
            for (AclBinding acl : chunk) {
                if (!report.succeeded(subject(acl), answers.get(acl.toFilter()))) {
                    refused.add(acl);
                }
            }
        }
        Set<AclBinding> deleted = new HashSet<>(acls);
        deleted.removeAll(refused);
        say(deleted, "may no longer", "removed");
        return refused.isEmpty();
    }

    private static String subject(AclBinding acl) {
        return "user " + acl.entry().principal().substring(USER.length());
    }

    /** Reports changed ACLs. READ and WRITE imply DESCRIBE, so DESCRIBE gets no line of its own next to them. */
    private void say(Set<AclBinding> acls, String may, String marked) {
        Set<String> lines = new TreeSet<>();
        for (AclBinding acl : acls) {
            AclOperation operation = acl.entry().operation();
            ResourcePattern pattern = acl.pattern();
            if (pattern.equals(MARKER)) {
                lines.add(subject(acl) + ": " + marked);
            } else if (operation != AclOperation.DESCRIBE
                    || !(acls.contains(with(acl, AclOperation.READ)) || acls.contains(with(acl, AclOperation.WRITE)))) {
                lines.add(subject(acl) + ": "
                        + (acl.entry().permissionType() == AclPermissionType.DENY ? "no longer denied to" : may) + " "
                        + words(operation) + " " + words(pattern.resourceType()) + " " + pattern.name()
                        + (pattern.patternType() == PatternType.PREFIXED ? "*" : ""));
            }
        }
        for (String line : lines) {
            report.change(line);
        }
    }

    private static AclBinding with(AclBinding acl, AclOperation operation) {
        AccessControlEntry entry = acl.entry();
        return new AclBinding(
                acl.pattern(),
                new AccessControlEntry(entry.principal(), entry.host(), operation, entry.permissionType()));
    }

    private static String words(Enum<?> name) {
        return name == AclOperation.ALL
                ? "do everything with"
                : name.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
