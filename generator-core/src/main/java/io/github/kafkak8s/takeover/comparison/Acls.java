package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.config.security.TlsConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the settings of ACLs, in which different texts can grant the same permissions. */
public record Acls(EffectiveSettings before, EffectiveSettings after) {
    public static final String AUTHORIZER = "authorizer.class.name";
    public static final String SUPER_USERS = "super.users";
    static final String EVERYONE = "allow.everyone.if.no.acl.found";
    static final Set<String> KEYS = Set.of(AUTHORIZER, SUPER_USERS, EVERYONE);

    /** Kafka's own authorizers, which evaluate ACLs alike. Kafka 3.0 removed SimpleAclAuthorizer. */
    static final Set<String> BUILT_IN =
            Set.of(TlsConfig.ACLS_IN_KRAFT, TlsConfig.ACLS_IN_ZOOKEEPER, "kafka.security.auth.SimpleAclAuthorizer");

    /** The settings that turn a certificate or a login into a user name, and that a description cannot state. */
    static final String USER_NAMES =
            "(listener\\.name\\..*\\.)?ssl\\.principal\\.mapping\\.rules|listener\\.name\\..*\\.principal\\.builder\\.class";

    private static final String GRANT =
            " Describe these clients as applications before they connect; see docs/topics.md.";

    /** The principals in a value of {@code super.users}. */
    public static List<String> principals(String superUsers) {
        return Stream.of(superUsers.split(";", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .distinct()
                .toList();
    }

    /** Why no client loses a permission although a setting differs. */
    Optional<String> equivalence(String key) {
        if (key.equals(AUTHORIZER)) {
            return Optional.of("the new cluster checks ACLs with " + after.get(key))
                    .filter(reason -> BUILT_IN.contains(before.get(key)) && BUILT_IN.contains(after.get(key)));
        } else if (KEYS.contains(key) && !after.states(AUTHORIZER)) {
            return Optional.of("it has no effect without an authorizer");
        }
        return Optional.of("all of these users remain super users")
                .filter(reason -> key.equals(SUPER_USERS) && lostSuperUsers().isEmpty());
    }

    /** Whether the loss of a setting changes the user names to which the old ACLs refer. */
    boolean renamesUsers(String key) {
        return key.matches(USER_NAMES)
                && before.states(AUTHORIZER)
                && before.states(key)
                && !before.get(key).equals("DEFAULT")
                && !before.get(key).equals(after.get(key));
    }

    boolean keepsOnlyNamesOfSuperUsers() {
        return lostSuperUsers().isEmpty() && before.stated().keySet().stream().anyMatch(this::renamesUsers);
    }

    /** Who loses or gains access because a setting differs, and the remedy. */
    Optional<String> consequence(String key) {
        if (key.equals(SUPER_USERS)) {
            return Optional.of("ACLs would restrict " + String.join(" and ", lostSuperUsers()) + "." + GRANT);
        } else if (renamesUsers(key)) {
            return Optional.of("Clients would get other user names, which match neither their ACLs nor the super users."
                    + " Use the full subjects of their certificates in superUsers(…) and in ACLs; see docs/logins.md.");
        } else if (key.equals(EVERYONE) && before.get(key).equals("true")) {
            return Optional.of(
                    "All clients except super users would lose access to the topics and groups that have no ACL."
                            + GRANT);
        } else if (key.equals(AUTHORIZER)) {
            return Optional.of(
                    after.states(key)
                            ? "Clients would have only the permissions that Kafka's own ACLs grant." + GRANT
                            : "Every client could read, write and delete everything. To turn on ACLs, see docs/logins.md.");
        }
        return Optional.empty();
    }

    private List<String> lostSuperUsers() {
        List<String> kept = principals(after.get(SUPER_USERS));
        return principals(before.get(SUPER_USERS)).stream()
                .filter(user -> !kept.contains(user))
                .toList();
    }
}
