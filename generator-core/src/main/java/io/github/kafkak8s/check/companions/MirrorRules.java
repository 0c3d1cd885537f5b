package io.github.kafkak8s.check.companions;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.SmallProfile;
import io.github.kafkak8s.model.companion.MirrorMaker;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Checks the options of MirrorMaker. */
final class MirrorRules {
    private static final Pattern ADDRESS = Pattern.compile(
            "((?!.*[.][.])[A-Za-z0-9_][A-Za-z0-9._-]*|\\[" + Grammar.IPV6 + "]):(?<port>[1-9][0-9]{0,4})");

    private static final Pattern SECRET_KEY = Pattern.compile(Grammar.DATA_KEY);
    /** Matches text that would end a quoted value in a JAAS entry, or refer to a config provider. */
    private static final Pattern NOT_IN_JAAS = Pattern.compile("[\"\\\\\\p{Cc}]|[$][{]");

    private static final int LONGEST_REGEX = 100_000;

    private MirrorRules() {}

    static void check(Layout layout, MirrorMaker mirror, Problems problems) {
        source(layout, mirror.bootstrapServers(), problems.at(".from"));
        mirror.authority().ifPresent(secret -> NameRules.object(problems.at(".tls"), "Secret", secret));
        mirror.login().ifPresent(login -> {
            NameRules.object(problems.at(".login"), "Secret", login.secret());
            problems.addIf(
                    login.user().isBlank() || NOT_IN_JAAS.matcher(login.user()).find(),
                    ".login",
                    "the user name is empty, or contains a quote, a backslash, \"${\" or a control character. Use the name of a user in the old cluster.");
        });
        mirror.clientCertificate()
                .ifPresent(client -> certificate(client, mirror.encrypted(), problems.at(".clientCertificate")));
        if (mirror.topics().strip().matches("(?s).*[ ;].*")) {
            problems.add(
                    ".topics",
                    "contains a blank or \";\", which no name of a topic has. Use only \"|\" between alternatives.");
        } else {
            regex(mirror.topics(), problems.at(".topics"));
        }
        regex(mirror.groups(), problems.at(".groups"));
        mirror.config()
                .forEach((key, value) -> MirrorSettings.check(layout, key, value, problems.at(".config[" + key + "]")));
        problems.addIf(
                mirror.settings().resources().memory().compareTo(SmallProfile.MEMORY) < 0,
                ".resources",
                "has too little memory for MirrorMaker and the comparison, which are two JVMs. Use at least "
                        + SmallProfile.MEMORY + ".");
    }

    private static void source(Layout layout, String servers, Problems problems) {
        for (String address : servers.split(",", -1)) {
            Matcher parts = ADDRESS.matcher(address.strip());
            if (!parts.matches() || Integer.parseInt(parts.group("port")) > 65_535) {
                problems.add("\"" + address + "\" is not a host with a port. Use e.g. \"kafka.old.svc:9092\","
                        + " and commas between several addresses.");
                return;
            } else if (isOwn(layout, TlsSecret.host(address.strip()).toLowerCase(Locale.ROOT))) {
                problems.add(
                        "\"" + address + "\" is an address of the described cluster, which MirrorMaker copies into."
                                + " Use the address of the old cluster.");
            }
        }
    }

    /** Whether a host name resolves, from the cluster's namespace, to one of the cluster's Services or to a pod behind such a Service. */
    private static boolean isOwn(Layout layout, String host) {
        KafkaCluster cluster = layout.cluster();
        String domain = "([.]" + Pattern.quote(cluster.namespace().name()) + "([.]svc([.]"
                + Pattern.quote(cluster.networking().clusterDomain()) + "[.]?)?)?)?";
        return Stream.concat(
                        Stream.of(Pattern.quote(Names.bootstrapService(cluster))),
                        layout.allBrokers().stream()
                                .map(brokers -> "(" + Pattern.quote(brokers.name()) + "-[0-9]+[.])?"
                                        + Pattern.quote(brokers.service())))
                .anyMatch(service -> host.matches(service + domain));
    }

    private static void certificate(MirrorMaker.ClientCertificate client, boolean encrypted, Problems problems) {
        problems.addIf(
                !encrypted,
                "requires TLS. Add tls(\"SECRET\") with the CA of the old cluster, or tls() for a public CA.");
        NameRules.object(problems, "Secret", client.secret());
        for (String key : List.of(client.certificateKey(), client.privateKeyKey())) {
            problems.addIf(
                    !SECRET_KEY.matcher(key).matches(),
                    "\"" + key + "\" is not a valid key of a Secret. Use letters, digits, \".\", \"_\" and \"-\".");
        }
    }

    private static void regex(String regex, Problems problems) {
        if (regex.length() > LONGEST_REGEX) {
            problems.add("has more than " + LONGEST_REGEX
                    + " characters. Select names by their prefixes, as in \"shop[.].*\".");
        } else if (regex.contains(",")) {
            problems.add("\"" + regex + "\" contains a comma, at which MirrorMaker splits the expression."
                    + " Use \"|\" between alternatives, and no {MIN,MAX}.");
        } else if (regex.isBlank() || !compiles(regex.strip())) {
            problems.add("\"" + regex + "\" is not a valid regular expression. Use e.g. \"orders|shop[.].*\","
                    + " or \".*\" to match all names.");
        }
    }

    private static boolean compiles(String regex) {
        try {
            Pattern.compile(regex);
            return true;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
