package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.records.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Checks certificates, ACLs and superusers. */
public final class SecurityRules {
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9._@+-]+");
    /** OAuth servers choose names such as {@code auth0|123} or {@code system:serviceaccount:ops:admin}. */
    private static final Pattern TOKEN_USER = Pattern.compile("[A-Za-z0-9._@+~:/|-]+");

    private SecurityRules() {}

    public static void check(Layout layout, Problems problems) {
        Security security = layout.cluster().security();
        security.certificates().ifPresent(certificates -> certificates(problems.at("security"), certificates));
        for (Listener listener : layout.clientListeners()) {
            Problems here = problems.at(ListenerRules.path(listener));
            listener.certificates().ifPresent(certificates -> certificates(here, certificates));
            here.addIf(
                    listener.certificates().orElse(null) instanceof Certificates.Generated,
                    ".certificates",
                    "cannot be generated for a single listener. Move Certificates.generated() to security(s -> s.certificates(…)),"
                            + " whose certificate is also valid for this listener.");
            here.addIf(
                    listener.certificates().orElse(null) instanceof Certificates.OfSecret given
                            && given.subject().isPresent(),
                    ".certificates.subject",
                    "has no effect, because only the cluster's own certificate is used to log in. Remove it.");
        }
        problems.addIf(
                security.step().isPresent() && !layout.hasCertificates(),
                "security.step",
                "requires certificates. Add certificates(…), or remove step(…).");
        problems.addIf(
                layout.isZooKeeperEncrypted() && !layout.hasCertificates(),
                "coordination.mutualTls",
                "needs certificates. Add security(s -> s.certificates(Certificates.generated())), or remove it.");
        problems.at("listeners")
                .adviseIf(
                        layout.deniesAnonymous()
                                && !security.superUsers().contains("ANONYMOUS")
                                && layout.clientListeners().stream()
                                        .allMatch(listener -> listener.protocol() == SecurityProtocol.PLAINTEXT),
                        "all use plaintext, although the cluster has certificates. Their clients are User:ANONYMOUS, and have no access"
                                + " until you create ACLs for that user. Replace Listener.plaintext with Listener.scram.");
        if (layout.hasAcls()) {
            acls(layout, problems, security);
        } else {
            problems.addIf(
                    !security.superUsers().isEmpty(),
                    "security.superUsers",
                    "have no effect without " + (layout.hasCertificates() ? "ACLs" : "certificates")
                            + ", because every client has full access. Remove them, or add "
                            + (layout.hasCertificates() ? "acls(true)." : "certificates(…)."));
            problems.addIf(
                    !security.acls() && !layout.hasCertificates(),
                    "security.acls",
                    "has no effect, because a cluster without certificates has no ACLs. Remove it.");
            problems.addIf(
                    security.certificates().orElse(null) instanceof Certificates.OfSecret given
                            && given.subject().isPresent(),
                    "security.certificates.subject",
                    "has no effect without ACLs. Remove the subject, or remove acls(false).");
        }
    }

    private static void certificates(Problems problems, Certificates certificates) {
        if (certificates instanceof Certificates.OfSecret given) {
            NameRules.object(problems.at(".certificates.secret"), "Secret", given.name());
        } else if (certificates instanceof Certificates.Issued issued) {
            NameRules.object(problems.at(".certificates.issuer"), "Issuer", issued.issuer());
        }
    }

    private static void acls(Layout layout, Problems problems, Security security) {
        if (security.certificates().orElse(null) instanceof Certificates.OfSecret given) {
            Optional<String> subject = given.subject();
            problems.addIf(
                    subject.isEmpty(),
                    "security.certificates.subject",
                    "is missing. With ACLs, the brokers would reject each other."
                            + " Add the certificate's subject with Certificates.secret("
                            + Spelling.literal(given.name()) + ").subject(\"CN=…\").");
            subject.ifPresent(name -> subject(problems.at("security.certificates.subject"), name));
        }
        List<String> users = security.superUsers();
        boolean hasTokens = layout.clientListeners().stream()
                .anyMatch(listener -> listener.tokens().isPresent());
        for (int i = 0; i < users.size(); i++) {
            String user = users.get(i);
            Problems here = problems.at("security.superUsers[" + user + "]");
            here.addIf(user.startsWith("User:"), "begins with \"User:\", which the generator adds. Remove the prefix.");
            here.addIf(
                    users.indexOf(user) < i
                            || TlsSecret.subject(layout.cluster())
                                    .filter(user::equals)
                                    .isPresent(),
                    "is listed twice, or is the cluster's own user. Remove it.");
            if (user.contains("=")) {
                subject(here, withoutListener(layout, user));
            } else if (!user.startsWith("User:")) {
                here.addIf(
                        !(hasTokens ? TOKEN_USER : USER).matcher(user).matches() || user.equals("ANONYMOUS"),
                        "is not a valid user name. Use letters, digits, "
                                + (hasTokens ? "\"~\", \":\", \"/\", \"|\", " : "")
                                + "\"-\", \"_\", \".\", \"+\" and \"@\"."
                                + " ANONYMOUS is not allowed, because it stands for all unauthenticated clients.");
            }
        }
        problems.addIf(
                layout.zooKeeper().isPresent() && !layout.cluster().networking().networkPolicies(),
                "networking.networkPolicies",
                "are required to protect ZooKeeper. Any client that reaches ZooKeeper can change the ACLs."
                        + " Remove networkPolicies(false), or add acls(false).");
    }

    /** Users of another CA begin with the name of their listener. */
    private static String withoutListener(Layout layout, String user) {
        return layout.clientListeners().stream()
                .filter(listener -> listener.certificates().isPresent())
                .map(listener -> listener.name() + ":")
                .filter(user::startsWith)
                .findFirst()
                .map(prefix -> user.substring(prefix.length()))
                .orElse(user);
    }

    /** A subject as Kafka has it for a user: it compares texts, so the blanks that people put behind commas matter. */
    public static void subject(Problems problems, String subject) {
        if (!isUser(subject)) {
            problems.add("\"" + subject
                    + "\" is not a valid user name. It must not be empty, and may contain only printable ASCII"
                    + " characters other than \";\".");
            return;
        }
        try {
            String normal = new X500Principal(subject).getName();
            problems.addIf(
                    normal.isEmpty() || !normal.equals(subject),
                    "\"" + subject + "\" is not how Kafka writes this subject. Use \"" + normal + "\".");
        } catch (IllegalArgumentException e) {
            problems.add("\"" + subject + "\" is not a valid certificate subject. Use e.g. \"CN=payments,OU=kafka\".");
        }
    }

    private static boolean isUser(String name) {
        return !name.isBlank()
                && name.chars().allMatch(character -> character != ';' && character >= ' ' && character <= '~');
    }
}
