package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the listener and the logins that brokers keep from the installation that they replace. */
public final class InheritedRules {
    /** The characters that need no escape in the options of a login module. */
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9._-]+");

    private static final Map<Integer, String> TAKEN = Map.of(
            Port.REPLICATION_TLS.number(),
            "for TLS connections between brokers",
            Port.CONTROLLER_TLS.number(),
            "for TLS connections to controllers",
            Port.JMX,
            "for JMX");

    private InheritedRules() {}

    public static void check(Layout layout, Problems problems) {
        boolean loginWithoutTls = layout.clientListeners().stream().anyMatch(Listener::isInherited);
        if (layout.inherited().isEmpty()) {
            problems.addIf(
                    loginWithoutTls,
                    "listeners",
                    "contain Listener.inherited, which is only for clients of an installation that you take"
                            + " over. Use Listener.scram, or add security(s -> s.inherited(…)).");
            return;
        }
        Inherited inherited = layout.inherited().get();
        problems.addIf(
                (layout.inheritedSecret().isPresent() || loginWithoutTls) && layout.hasAcls(),
                "security.acls",
                "would lock out users who log in without TLS. Add acls(false), and keep it until the cluster"
                        + " uses TLS.");
        Problems here = problems.at("security.inherited");
        ports(layout, here, inherited);
        here.addIf(
                layout.hasCertificates() && layout.cluster().security().step().isEmpty(),
                "has no effect, because pods with TLS use other listeners."
                        + " Remove inherited(…), or add step(…) if pods without TLS are still running.");
        logins(layout, here, inherited, loginWithoutTls);
        if (inherited.passwords().isPresent() && layout.hasCertificates()) {
            layout.allBrokers().forEach(brokers -> providers(brokers, problems));
        }
    }

    /** Only advice, because such descriptions must still render. In all other cases, SecurityKeys refuses the setting. */
    private static void providers(PodSet brokers, Problems problems) {
        String providers = EffectiveConfig.ofGroup(brokers).settings().getOrDefault("config.providers", "env");
        problems.at(brokers.settingPath("config.providers"))
                .adviseIf(
                        !List.of(providers.split(",", -1)).contains("env"),
                        "replaces the provider that reads the inherited passwords, so the pods cannot log in. Add env to the list.");
    }

    private static void port(Problems problems, int port) {
        problems.addIf(
                port < 1024 || port > 65535 || TAKEN.containsKey(port),
                port
                        + (TAKEN.containsKey(port)
                                ? " is already the port " + TAKEN.get(port)
                                : " is outside the range for unprivileged containers, 1024 to 65535")
                        + ". Stop all pods at once instead, and remove inherited(…).");
    }

    private static void ports(Layout layout, Problems problems, Inherited inherited) {
        String name = inherited.listener();
        problems.addIf(
                !ListenerRules.isKafkaName(name),
                ".listener",
                "\"" + name
                        + "\" must start with a letter and have at most 64 capital letters, digits and single \"_\" or \"-\","
                        + " e.g. INTERNAL. Other names do not allow a takeover pod by pod."
                        + " Stop all pods at once instead, and remove inherited(…).");
        problems.addIf(
                Set.of("CONTROLLER", "CONTROLLER_TLS", "REPLICATION_TLS", "METRICS")
                        .contains(name),
                ".listener",
                "\"" + name
                        + "\" is a name that the generator reserves. Stop all pods at once instead, and remove inherited(…).");
        port(problems.at(".port"), inherited.port());
        port(problems.at(".controllerPort"), inherited.controllerPort());
        problems.addIf(
                layout.isWithKRaft() && inherited.port() == inherited.controllerPort(),
                ".port",
                inherited.port()
                        + " is also the controller port. Set controllerPort(…) to the port in controller.quorum.voters.");
        for (Listener listener : layout.clientListeners()) {
            problems.addIf(
                    layout.isWithKRaft() && listener.port() == inherited.controllerPort(),
                    ".controllerPort",
                    inherited.controllerPort() + " is already used by the listener " + listener.name()
                            + ". Use the port in controller.quorum.voters.");
            boolean samePort = listener.port() == inherited.port();
            boolean sameName = listener.nameInKafka().equals(name);
            problems.addIf(
                    sameName != samePort,
                    name + " (port " + inherited.port() + ") and the client listener " + listener.name() + " (port "
                            + listener.port()
                            + ") have the same " + (sameName ? "name" : "port")
                            + ". If clients use the inter-broker listener, give both listeners the same name and port.");
            boolean open = layout.inheritedSecret().isEmpty() || inherited.brokerLogin() == Login.NONE;
            problems.addIf(
                    sameName
                            && samePort
                            && listener.protocol()
                                    != (open ? SecurityProtocol.PLAINTEXT : SecurityProtocol.SASL_PLAINTEXT),
                    "is the same listener as the client listener " + listener.name()
                            + ", but their authentication differs. Use "
                            + (open ? "Listener.plaintext" : "Listener.inherited") + ".");
        }
    }

    private static void jaas(Layout layout, Problems problems, Inherited inherited, String secret) {
        NameRules.object(problems, "Secret", secret);
        problems.addIf(
                inherited.passwords().isPresent(), "cannot be combined with passwords(…). Remove one of the two.");
        problems.addIf(
                inherited.brokerLogin() == Login.NONE
                        && (layout.isWithZooKeeper() || inherited.controllerLogin() == Login.NONE),
                "has no effect, because the pods do not log in to each other. Remove jaas(…) and logins(…).");
    }

    private static void logins(Layout layout, Problems problems, Inherited inherited, boolean clients) {
        Inherited defaults = Inherited.between(inherited.listener(), inherited.port());
        boolean otherController = !inherited.controllerUser().equals(defaults.controllerUser());
        problems.addIf(
                inherited.passwords().isEmpty()
                        && (otherController || !inherited.brokerUser().equals(defaults.brokerUser())),
                ".users",
                "have no effect without passwords(…). Remove them.");
        problems.addIf(
                layout.isWithZooKeeper()
                        && ((otherController && inherited.passwords().isPresent())
                                || inherited.controllerPort() != defaults.controllerPort()),
                ".controllerPort",
                "the controller port and the controller user have no effect with ZooKeeper. Remove them.");
        problems.addIf(
                layout.inheritedSecret().isEmpty()
                        && !inherited
                                .logins(defaults.brokerLogin(), defaults.controllerLogin())
                                .equals(inherited),
                ".logins",
                "have no effect without passwords(…) or jaas(…). Remove them.");
        problems.addIf(
                layout.isWithZooKeeper() && inherited.controllerLogin() != defaults.controllerLogin(),
                ".logins",
                "the controller login has no effect with ZooKeeper. Leave it at the default, Login.PLAIN.");
        inherited.passwords().ifPresent(secret -> NameRules.object(problems.at(".passwords"), "Secret", secret));
        inherited.jaas().ifPresent(secret -> jaas(layout, problems.at(".jaas"), inherited, secret));
        problems.addIf(
                clients
                        && !inherited.clientUsers().isEmpty()
                        && inherited.passwords().isEmpty(),
                ".clientUsers",
                "require passwords(…). Pass the name of their Secret to passwords(…), or use the listener's plainUsers(…).");
        problems.addIf(
                !clients && !inherited.clientUsers().isEmpty(),
                ".clientUsers",
                "have no effect without a Listener.inherited. Remove them.");
        List<String> users = Stream.concat(
                        Stream.of(inherited.brokerUser(), inherited.controllerUser()), inherited.clientUsers().stream())
                .toList();
        users.stream()
                .filter(user -> !USER.matcher(user).matches())
                .forEach(user -> problems.add(
                        ".users[" + user + "]",
                        "is not a valid user name. Only letters, digits, \"-\", \"_\" and \".\" are allowed."
                                + " Rename the user before the takeover."));
        boolean isShared = layout.replication().get(0).clients().isPresent();
        Set<String> once = new HashSet<>(isShared ? Set.of(inherited.brokerUser()) : Set.of());
        inherited.clientUsers().stream()
                .filter(user -> !once.add(user))
                .forEach(
                        user -> problems.add(
                                ".clientUsers[" + user + "]",
                                "is listed twice, or is the broker user, who can already log in on the shared listener. Remove it."));
    }
}
