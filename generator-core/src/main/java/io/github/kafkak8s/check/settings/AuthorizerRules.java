package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.listener.Inherited;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks Kafka's own authorizers if the description has no ACLs. */
public final class AuthorizerRules {
    private static final String KEY = "authorizer.class.name";
    private static final String SUPER_USERS = "super.users";
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String EVERYONE = "allow.everyone.if.no.acl.found";
    private static final String ZOOKEEPER_ACLS = "zookeeper.set.acl";
    private static final List<String> KEYS = List.of(KEY, SUPER_USERS, EVERYONE);

    private AuthorizerRules() {}

    /** The authorizer that stores its ACLs where the cluster stores its metadata. */
    public static String suitable(Layout layout) {
        return layout.isWithZooKeeper() ? TlsConfig.ACLS_IN_ZOOKEEPER : TlsConfig.ACLS_IN_KRAFT;
    }

    /** The authorizer with which the brokers do not start. */
    public static String unsuitable(Layout layout) {
        return layout.isWithZooKeeper() ? TlsConfig.ACLS_IN_KRAFT : TlsConfig.ACLS_IN_ZOOKEEPER;
    }

    /**
     * The principals that the cluster's own pods have without certificates. These principals need all permissions. Users inside JAAS
     * entries are unknown, and not listed.
     */
    public static List<String> own(Layout layout) {
        if (layout.inheritedSecret().isEmpty()) {
            return List.of(ANONYMOUS);
        }
        Inherited inherited = layout.inherited().orElseThrow();
        if (inherited.jaas().isPresent()) {
            boolean isOpen = inherited.brokerLogin() == Inherited.Login.NONE
                    || (layout.isWithKRaft() && inherited.controllerLogin() == Inherited.Login.NONE);
            return isOpen ? List.of(ANONYMOUS) : List.of();
        }
        String broker = user(inherited.brokerLogin(), inherited.brokerUser());
        String controller = user(inherited.controllerLogin(), inherited.controllerUser());
        return layout.isWithKRaft() && !controller.equals(broker) ? List.of(broker, controller) : List.of(broker);
    }

    private static String user(Inherited.Login login, String name) {
        return login == Inherited.Login.NONE ? ANONYMOUS : "User:" + name;
    }

    /** A clause for messages that explains why the pods have the principals of {@link #own}. */
    public static String why(Layout layout) {
        return own(layout).contains(ANONYMOUS)
                ? "without TLS and authentication, they connect as " + ANONYMOUS
                : "they log in as the users of the previous installation";
    }

    public static void check(PodSet podSet, Problems problems) {
        Layout layout = podSet.layout();
        if (layout.hasAcls()) {
            return;
        }
        Map<String, String> settings = EffectiveConfig.settings(podSet);
        // Settings that pools inherit are reported once, for the brokers.
        Set<String> own = EffectiveConfig.ofGroup(podSet).settings().keySet();
        problems.addIf(
                own.contains(ZOOKEEPER_ACLS)
                        && layout.zooKeeper().isPresent()
                        && settings.getOrDefault(ZOOKEEPER_ACLS, "").equalsIgnoreCase("true"),
                ".config[" + ZOOKEEPER_ACLS + "]",
                "requires ZooKeeper authentication, which the generated ZooKeeper does not provide."
                        + " Kafka would not start. Remove this setting.");
        String authorizer = settings.getOrDefault(KEY, "").strip();
        if (own.contains(KEY)) {
            authorizer(layout, problems.at(".config[" + KEY + "]"), authorizer);
        }
        if (authorizer.equals(suitable(layout))) {
            KEYS.stream().filter(own::contains).findFirst().ifPresent(said -> users(layout, problems, settings, said));
        }
    }

    private static void authorizer(Layout layout, Problems problems, String authorizer) {
        problems.addIf(
                authorizer.equals(unsuitable(layout)),
                "does not work " + (layout.isWithZooKeeper() ? "with" : "without") + " ZooKeeper. Use "
                        + suitable(layout) + ".");
        problems.addIf(
                authorizer.matches("(org[.]apache[.])?kafka[.].*")
                        && !List.of(TlsConfig.ACLS_IN_KRAFT, TlsConfig.ACLS_IN_ZOOKEEPER)
                                .contains(authorizer),
                "\"" + authorizer + "\" is not one of Kafka's authorizer classes. Use " + suitable(layout) + ".");
        problems.addIf(
                layout.hasCertificates() && authorizer.equals(suitable(layout)),
                "turns on ACLs, but acls(false) turns them off. Remove one of the two.");
    }

    /** @param said the first ACL setting that these brokers set themselves */
    private static void users(Layout layout, Problems problems, Map<String, String> settings, String said) {
        List<String> users = Stream.of(settings.getOrDefault(SUPER_USERS, "").split(";", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .toList();
        Optional<String> wrong =
                users.stream().filter(user -> !user.contains(":")).findFirst();
        problems.addIf(
                wrong.isPresent(),
                ".config[" + SUPER_USERS + "]",
                "\"" + wrong.orElse("")
                        + "\" is not a valid principal, so Kafka would not start. Use e.g. \"User:ANONYMOUS;User:admin\".");
        problems.addIf(
                wrong.isEmpty()
                        && !layout.hasCertificates()
                        && !users.containsAll(own(layout))
                        && !settings.getOrDefault(EVERYONE, "").strip().equalsIgnoreCase("true"),
                ".config[" + said + "]",
                "locks out all clients and even the brokers: " + why(layout) + ". Set super.users="
                        + String.join(";", own(layout))
                        + " (separate further users with \";\"), or set allow.everyone.if.no.acl.found=true.");
    }
}
