package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.keys.Secrets;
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
    private static final Pattern ADDRESS =
            Pattern.compile("([A-Za-z0-9_]([A-Za-z0-9._-]*)|\\[" + Grammar.IPV6 + "]):(?<port>[1-9][0-9]{0,4})");

    private static final Pattern SECRET_KEY =
            Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*|[.][A-Za-z0-9_-][A-Za-z0-9._-]*");
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._>-]*");

    /** MirrorMaker reads most keys behind the name of a flow, a cluster or a client, too. */
    private static final String PREFIXES =
            "(old->new[.])?((old|new|source|target)[.](cluster[.])?)?((producer|consumer|admin)[.](override[.])?)?";

    private static final Pattern OF_OPTIONS = Pattern.compile(PREFIXES
            + "(bootstrap[.]servers|security[.]protocol|sasl[.](mechanism|jaas[.]config)|ssl[.](key|trust)store[.].*)");
    private static final Pattern OF_SELECTION =
            Pattern.compile(PREFIXES + "((topics|groups)([.](exclude|blacklist))?|(topic|group)[.]filter[.]class)");
    private static final Pattern OWNED = Pattern.compile("new->old[.].*|" + PREFIXES
            + "(clusters|enabled|alias|name|config[.]providers.*|replication[.]policy[.].*|offset-syncs[.]topic[.]location"
            + "|(emit[.](heartbeats|checkpoints|offset-syncs)|heartbeats[.]replication|sync[.]group[.]offsets)[.]enabled"
            + "|isolation[.]level|allow[.]auto[.]create[.]topics|(offsets?|status)[.]storage[.]topic)");

    private MirrorRules() {}

    static void check(Layout layout, MirrorMaker mirror, Problems problems) {
        source(layout, mirror.bootstrapServers(), problems.at(".from"));
        mirror.authority().ifPresent(secret -> NameRules.object(problems.at(".tls"), "Secret", secret));
        mirror.login().ifPresent(login -> {
            NameRules.object(problems.at(".login"), "Secret", login.secret());
            problems.addIf(
                    login.user().isBlank() || login.user().chars().anyMatch(Character::isISOControl),
                    ".login",
                    "the user name is empty or contains a control character. Use the name of a user in the old cluster.");
        });
        mirror.clientCertificate()
                .ifPresent(client -> certificate(client, mirror.encrypted(), problems.at(".clientCertificate")));
        regex(mirror.topics(), problems.at(".topics"));
        regex(mirror.groups(), problems.at(".groups"));
        mirror.config().forEach((key, value) -> line(key, value, problems.at(".config[" + key + "]")));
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
            } else if (isOwn(layout, TlsSecret.host(address.strip()).toLowerCase(Locale.ROOT))) {
                problems.add(
                        "\"" + address + "\" is an address of the described cluster, which MirrorMaker copies into."
                                + " Use the address of the old cluster.");
            }
        }
    }

    /** Names that lead to the cluster's Services, or to pods behind them, from the cluster's namespace. */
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
        if (regex.contains(",")) {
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

    private static void line(String key, String value, Problems problems) {
        if (!KEY.matcher(key).matches()) {
            problems.add("is not a valid key. Use e.g. \"tasks.max\" or \"new.producer.batch.size\".");
        } else if (OF_OPTIONS.matcher(key).matches()) {
            problems.add(
                    "follows from other options. For the old cluster, use from, tls, login and clientCertificate.");
        } else if (OF_SELECTION.matcher(key).matches()) {
            problems.add("follows from topics(…) and groups(…). To leave out names, use e.g. topics(\"(?!logs-).*\").");
        } else if (OWNED.matcher(key).matches()) {
            problems.add(
                    "is set by kafka-k8s, because the copy and the comparison depend on its value. Remove the key.");
        } else if (Secrets.isName(key) || Secrets.isIn(value)) {
            problems.add(
                    "looks like a secret, and would end up in Git. Use login or clientCertificate, which read Kubernetes Secrets.");
        }
    }
}
