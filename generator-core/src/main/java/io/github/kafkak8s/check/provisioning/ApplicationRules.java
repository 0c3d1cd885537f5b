package io.github.kafkak8s.check.provisioning;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.network.SecurityRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Application.Use;
import io.github.kafkak8s.model.provisioning.Provisioning;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Spelling;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the names, logins and topics of applications. */
public final class ApplicationRules {
    /** Of Secrets, and of certificates, whose common names have at most 64 characters. */
    public static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    /** The name of a topic, or a prefix. */
    public static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]+[*]?|[*]");

    /** Groups and transactional ids can be any text, but a comma is between two. */
    public static final Pattern OTHER = Pattern.compile("[!-+\\--~]([ -+\\--~]*[!-+\\--~])?");

    /** What several applications may use at once. */
    public static final Set<Use> SHARED = Set.of(Use.CONSUMES, Use.PRODUCES, Use.DESCRIBES);

    /** The problem of an application or a companion if all listeners have inherited logins. */
    public static final String WITHOUT_TLS =
            "would send its password without TLS, like the clients of the previous installation."
                    + " Add it after the cluster has another listener, which you get when you turn on TLS.";

    private ApplicationRules() {}

    public static void check(Layout layout, Problems problems) {
        Provisioning provisioning = layout.cluster().provisioning();
        Set<String> names = new HashSet<>();
        Set<String> secrets = new HashSet<>(layout.cluster().pods().imagePullSecrets());
        secrets.addAll(TlsSecret.names(layout));
        layout.clientListeners()
                .forEach(listener -> listener.plainUsers().ifPresent(users -> secrets.add(users.secret())));
        Set<String> users =
                new HashSet<>(TlsSecret.subject(layout.cluster()).stream().toList());
        boolean hasNamespaces = layout.logins().stream().anyMatch(Login::hasOwnNamespace);
        for (Login login : layout.logins()) {
            Application application = login.application();
            Problems here = problems.at(login.path());
            boolean isNew = names.add(application.name());
            here.addIf(
                    !isNew,
                    "the name \"" + application.name()
                            + "\" is already used by another application. Give each application a unique name.");
            here.addIf(
                    isNew && !secrets.add(login.secret()),
                    ".secret",
                    "\"" + login.secret()
                            + "\" is already used by another application or by the cluster. Give each application its own Secret."
                            // Files and the chart's templates tell Secrets apart only by their names.
                            + (hasNamespaces ? " The name must differ even in another namespace." : ""));
            boolean hasTokens = login.listener().tokens().isPresent();
            if (isNew && login.user().filter(user -> !users.add(user)).isPresent()) {
                String taken = "is already the user of another application or of the cluster. ";
                if (login.isWithPassword()) {
                    here.add("the name " + taken + "Rename the application, or change the other user.");
                } else {
                    here.add(
                            hasTokens ? ".oauthClient.user" : ".subject",
                            taken + "Give each application its own " + (hasTokens ? "OAuth client." : "subject."));
                }
            }
            name(layout, here, login);
            listener(layout, here, login);
            credentials(layout, here, login);
            application.quota().produceRate().ifPresent(rate -> rate(here.at(".quota.produceRate"), rate));
            application.quota().consumeRate().ifPresent(rate -> rate(here.at(".quota.consumeRate"), rate));
            ApplicationNamespaceRules.check(here, login);
            OAuthClientRules.check(problems, login);
            if (!login.key().equals(Login.TEST_CLIENTS)) {
                uses(provisioning, here, application);
            }
        }
        provisioning
                .verification()
                .ifPresent(schedule -> problems.addIf(
                        !Cron.isSchedule(schedule),
                        "provisioning.verification",
                        "\"" + schedule
                                + "\" is not a valid cron schedule. Write minute, hour, day, month and day of the week, e.g."
                                + " \"0 6 * * *\"."));
        OAuthClientRules.unused(layout, problems);
        provisioning.testTopic().ifPresent(topic -> testTopic(provisioning, problems, topic));
        problems.addIf(
                provisioning.verification().isPresent() && !layout.hasTopicsJob(),
                "provisioning.verification",
                "has nothing to verify. Add topics or applications, or remove it.");
    }

    private static void rate(Problems problems, Size rate) {
        problems.adviseIf(
                rate.bytes() < 1024,
                "allows only " + rate.bytes() + " bytes per second. Use a larger unit, such as Size.mebibytes("
                        + rate.bytes() + ").");
    }

    private static void testTopic(Provisioning provisioning, Problems problems, String name) {
        Problems here = problems.at("provisioning.testClients");
        here.addIf(described(provisioning).stream().noneMatch(name::equals), missing(provisioning, name));
        provisioning.applications().stream()
                .filter(application -> Stream.of(Use.CONSUMES, Use.PRODUCES, Use.OWNS)
                        .anyMatch(use -> application.uses(use).contains(name)))
                .findFirst()
                .ifPresent(application -> here.add("\"" + name + "\" is used by applications[" + application.name()
                        + "], which would receive the test records. Give the test clients their own topic."));
        here.addIf(
                provisioning.topics().stream()
                        .filter(topic -> topic.name().equals(name))
                        .anyMatch(topic -> topic.config()
                                .getOrDefault("cleanup.policy", "")
                                .contains("compact")),
                "\"" + name + "\" is compacted, so it rejects the test clients' records, which have no key."
                        + " Use CleanupPolicy.DELETE.");
    }

    private static void name(Layout layout, Problems problems, Login login) {
        String name = login.application().name();
        problems.addIf(
                !NAME.matcher(name).matches(),
                "is not a valid name. Use at most 63 lower-case letters, digits and \"-\", starting with a"
                        + " letter and not ending with \"-\", e.g. \"billing\".");
        problems.addIf(
                login.user()
                        .filter(layout.cluster().security().superUsers()::contains)
                        .isPresent(),
                "is also listed in security.superUsers, so ACLs would not restrict it."
                        + " Use a different name, or remove it from superUsers.");
    }

    private static void listener(Layout layout, Problems problems, Login login) {
        Problems here = problems.at(".listener");
        String names = layout.clientListeners().stream()
                .filter(listener -> !listener.isOutside())
                .map(listener -> listener.name())
                .collect(Collectors.joining(", "));
        String fix = names.isEmpty()
                ? login.application().oauthClient().isPresent()
                        ? "Add Listener.oauth(\"client\", 9092, …)."
                        : "Add Listener.scram(\"client\", 9092)."
                : (names.contains(", ") ? "Use one of " : "Use the listener ") + names + ".";
        here.addIf(
                login.application()
                        .listener()
                        .filter(name -> !name.equals(login.listener().name()))
                        .isPresent(),
                "\"" + login.application().listener().orElse("") + "\" is not a listener of this cluster. " + fix);
        here.addIf(login.isInherited(), WITHOUT_TLS);
        // The Job cannot try a password at a pod if the listener's certificate is only for addresses outside.
        boolean isForOutside = login.application().listener().isPresent()
                && !login.isCompanion()
                && (login.application().subject().isPresent()
                        || login.issuer().isPresent()
                        || (login.isWithPassword()
                                && login.listener().certificates().isEmpty()));
        here.addIf(
                login.listener().isOutside() && !isForOutside,
                "advertises addresses outside Kubernetes, but the application runs inside. " + fix);
        here.addIf(
                login.user().isEmpty() && layout.deniesAnonymous(),
                "does not authenticate clients, so the ACLs would deny every request. Use a listener with TLS.");
        problems.addIf(
                login.user().isPresent()
                        && !layout.hasCertificates()
                        && layout.inherited().isPresent(),
                "needs ACLs, which require the cluster's own certificates. Add it after you turn on TLS for the cluster.");
        problems.addIf(
                login.user().isPresent() && layout.hasCertificates() && !layout.hasAcls(),
                "needs ACLs, but they are turned off, so every client has full access."
                        + " Remove security.acls(false), or remove the "
                        + (login.isCompanion() ? "companion." : "application."));
    }

    private static void credentials(Layout layout, Problems problems, Login login) {
        Application application = login.application();
        application.secret().ifPresent(secret -> NameRules.object(problems.at(".secret"), "Secret", secret));
        application.passwordSecret().ifPresent(secret -> {
            Problems here = problems.at(".passwordSecret");
            NameRules.object(here, "Secret", secret);
            here.addIf(
                    login.listener().isEncrypted() && !login.isWithPassword(),
                    "has no effect, because the listener " + login.listener().name() + " authenticates clients with "
                            + credentials(login) + ". Remove it.");
            here.addIf(
                    Stream.concat(layout.logins().stream().map(Login::secret), TlsSecret.names(layout).stream())
                            .anyMatch(secret::equals),
                    "refers to a Secret that the cluster or an application already uses."
                            + " Use a separate Secret that contains only this password.");
        });
        application.subject().ifPresent(subject -> SecurityRules.subject(problems.at(".subject"), subject));
        boolean certified = login.listener().protocol() == SecurityProtocol.SSL;
        problems.addIf(
                application.subject().isPresent()
                        && (login.listener().protocol() == SecurityProtocol.SASL_SSL || login.isWithPassword()),
                ".subject",
                "has no effect, because the listener " + login.listener().name() + " authenticates clients with "
                        + credentials(login) + ". Remove it.");
        problems.addIf(
                certified && application.subject().isEmpty() && login.issuer().isEmpty(),
                ".subject",
                "is missing. No client certificate is generated for the listener "
                        + login.listener().name() + ", so the ACLs need the subject of your certificate. Add "
                        + (login.path().startsWith("applications")
                                ? "subject(\"CN=" + application.name() + "\")."
                                : "a Listener.scram for this client."));
    }

    private static String credentials(Login login) {
        if (login.listener().tokens().isPresent()) {
            return "tokens";
        }
        return login.isWithPassword() ? "passwords" : "certificates";
    }

    private static void uses(Provisioning provisioning, Problems problems, Application application) {
        boolean any = false;
        for (Use use : Use.values()) {
            any |= !application.uses(use).isEmpty();
            for (String name : application.uses(use)) {
                Problems here = problems.at("." + use);
                boolean isOther = use == Use.GROUPS || use == Use.TRANSACTIONAL_IDS;
                here.addIf(
                        !(isOther ? OTHER : TOPIC).matcher(name).matches(),
                        "\"" + name + "\" is not a valid name or prefix. Use "
                                + (isOther
                                        ? "ASCII characters other than \",\""
                                        : "letters, digits, \".\", \"_\" and \"-\", and \"*\" at the end of a prefix")
                                + ".");
                here.addIf(
                        name.equals("*") && !SHARED.contains(use),
                        "\"*\" also matches the names that other applications use."
                                + " Use a prefix for this application, such as \"" + application.name() + "-*\".");
            }
        }
        needed(provisioning, application)
                .forEach((topic, use) -> problems.addIf(
                        !described(provisioning).contains(topic), "." + use, missing(provisioning, topic)));
        problems.addIf(
                any && application.hasFullAccess(),
                ".fullAccess",
                "includes all other permissions, so these would not restrict the application. Remove fullAccess(), or remove the other permissions.");
        problems.addIf(
                !any && !application.hasFullAccess(),
                "does not use any topic. Add consumes(…) or produces(…), or remove the application.");
    }

    /** The topics that must be described: by name, and made by no application itself. With how they are used. */
    public static SortedMap<String, Use> needed(Provisioning provisioning, Application application) {
        List<String> owned = provisioning.applications().stream()
                .flatMap(other -> other.uses(Use.OWNS).stream())
                .toList();
        SortedMap<String, Use> needed = new TreeMap<>();
        for (Use use : List.of(Use.CONSUMES, Use.PRODUCES)) {
            application.uses(use).stream()
                    .filter(name -> !name.endsWith("*") && !name.startsWith("__"))
                    .filter(name -> owned.stream().noneMatch(own -> isPart(name, own)))
                    .forEach(name -> needed.putIfAbsent(name, use));
        }
        return needed;
    }

    private static boolean isPart(String topic, String own) {
        return own.endsWith("*") ? topic.startsWith(own.substring(0, own.length() - 1)) : topic.equals(own);
    }

    private static List<String> described(Provisioning provisioning) {
        return provisioning.topics().stream()
                .filter(topic -> !topic.isDeleted())
                .map(Topic::name)
                .toList();
    }

    private static String missing(Provisioning provisioning, String topic) {
        if (provisioning.topics().stream()
                .anyMatch(one -> one.isDeleted() && one.name().equals(topic))) {
            return "\"" + topic
                    + "\" is marked as deleted. Stop using the topic here, or remove deleted() from the topic.";
        }
        return "\"" + topic + "\" is not a topic in the description."
                + Spelling.didYouMean(topic, described(provisioning).stream()) + " Add Topic.named("
                + Spelling.literal(topic) + ") to topics, or correct the name.";
    }
}
