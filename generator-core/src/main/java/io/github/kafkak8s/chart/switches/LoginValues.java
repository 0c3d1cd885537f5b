package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ListenerValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.resources.pod.Environments;
import io.github.kafkak8s.rewrite.RegistryMirror;
import io.github.kafkak8s.scripts.LoginScript;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The values of {@link TlsSwitch} that choose how the clients of each listener log in. {@code _logins.tpl} has their helpers and checks. */
final class LoginValues {
    static final String CLIENT = "client";
    private static final String PLAIN_NAMES = "plainUsers.names";

    private LoginValues() {}

    /** Adds a companion. The chart refuses companions next to client certificates, so its templates need not know that combination. */
    static KafkaCluster withCompanion(KafkaCluster cluster, Companion<?> companion) {
        boolean isRefused = cluster.chartSwitches().contains(ChartSwitch.TLS)
                && protocol(Layout.of(cluster), CLIENT).equals("SSL");
        return (isRefused ? withProtocol(cluster, CLIENT, SecurityProtocol.SASL_SSL) : cluster)
                .companions(Copy.plus(
                        cluster.companions(),
                        companion.image(RegistryMirror.applied(
                                cluster, companion.settings().image()))));
    }

    /** Adds the rows of the listener {@code client}, which must follow the rows of TLS and of the users. */
    static void client(Rows rows) {
        protocol(
                rows.in("listeners.client."),
                CLIENT,
                "Protocol of the listener. Empty means SASL_SSL with tls.enabled, else PLAINTEXT. With tls.enabled, also choose"
                        + " from SASL_PLAINTEXT (passwords without TLS), SSL (client certificates) and PLAINTEXT (full access without a login).",
                "SASL_PLAINTEXT",
                "SSL",
                "PLAINTEXT",
                "SASL_SSL");
        rows.at("listeners.client.port", "port of the listener " + CLIENT)
                .doc(
                        "Port of the listener in the pods and on the bootstrap Service. If you change it, clients are cut off.")
                .schema(Schemas.integer(1024, 65_535))
                .probes(29_092L, 6667L)
                .integer(
                        Obstacle.CLIENT_PORT,
                        (before, port) ->
                                ListenerValues.changed(before, CLIENT, one -> Copy.with(one, Listener::port, port)));
        rows.at("listeners.client.acceptOpen", "clients without TLS")
                .doc(
                        "Set to true to allow SASL_PLAINTEXT or PLAINTEXT in spite of tls.enabled. Use this only in a closed network.")
                .schema(Schemas.FLAG)
                .inFrame(Type.FLAG, false);
    }

    /** Adds the row {@code protocol} of a listener. It changes nothing without TLS. */
    static void protocol(Rows rows, String listener, String doc, String... words) {
        rows.at("protocol", "protocol of the listener " + listener)
                .doc(doc)
                .switches()
                .schema(Schemas.choice(
                        Stream.concat(Stream.of(""), Stream.of(words)).toList()))
                .probes((Object[]) words)
                .text(
                        Type.CHOICE,
                        "",
                        (before, word) -> Layout.of(before).hasCertificates()
                                ? withProtocol(before, listener, SecurityProtocol.valueOf(word))
                                : before);
    }

    private static KafkaCluster withProtocol(KafkaCluster cluster, String name, SecurityProtocol protocol) {
        KafkaCluster changed = ListenerValues.changed(cluster, name, before -> {
            Listener after = Copy.with(
                    Copy.with(before, Listener::protocol, protocol),
                    Listener::scramWithoutTlsAccepted,
                    protocol == SecurityProtocol.SASL_PLAINTEXT);
            // The chart itself asks for the consent.
            return !after.isEncrypted() && (after.isOutside() || !after.isScram()) ? after.acceptOpen() : after;
        });
        return protocol != SecurityProtocol.SSL
                ? changed
                : changed.applications(changed.provisioning().applications().stream()
                        .map(user -> user.subject().isEmpty()
                                        && user.listener().orElse(CLIENT).equals(name)
                                ? user.subject("CN=" + user.name())
                                : user)
                        .toArray(Application[]::new));
    }

    /** Adds the rows of the PLAIN users, which must follow the rows of all listeners. */
    static void plainUsers(Rows rows) {
        rows.needing(TlsSwitch.ENABLED)
                .at(PLAIN_NAMES, "PLAIN users")
                .doc(
                        "Users that may log in with PLAIN on each listener with passwords. For their permissions, also list each name in users or superUsers.")
                .schema(Schemas.setOf(Schemas.except(
                        Schemas.ordered("enum", List.of("ANONYMOUS")),
                        "an authenticated user, not ANONYMOUS",
                        Schemas.pattern(
                                "^" + Grammar.DATA_KEY + "$",
                                "a key of a Secret, with letters, digits, \"-\", \"_\" and \".\""))))
                .probes(List.of("plain-b", "plain.a"), List.of("plain_c"), List.of())
                .list(
                        List.of(),
                        (before, names) ->
                                withPasswords(before, one -> one.plainUsers(new PlainUsers.InSecret("", names))));
        rows.needing(PLAIN_NAMES)
                .at("plainUsers.existingSecret", "Secret of the PLAIN users")
                .doc(
                        "Existing Secret with the password of each of these users, in the key with the user's name. After you change the Secret, restart the brokers.")
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("plain-passwords", "plain.example")
                .text(
                        Type.TEXT,
                        "",
                        (before, secret) -> withPasswords(
                                before,
                                one -> one.plainUsers(new PlainUsers.InSecret(secret, PlainLogins.names(one)))));
    }

    private static KafkaCluster withPasswords(KafkaCluster cluster, UnaryOperator<Listener> change) {
        return ListenerValues.withListeners(
                cluster,
                all -> all.stream()
                        .map(one -> one.isScram() ? change.apply(one) : one)
                        .toList());
    }

    static void derived(DerivedRows rows) {
        List<String> listeners = rows.isValue("externalAccess.protocol")
                ? List.of(CLIENT, ExternalAccessSwitch.EXTERNAL)
                : List.of(CLIENT);
        for (String name : listeners) {
            String protocol = rows.include("protocol", "(list $ \"" + name + "\")");
            rows.add(
                    protocol,
                    "protocol of the listener " + name,
                    Type.CHOICE,
                    Use.FALLBACK,
                    layout -> protocol(layout, name));
            rows.add(
                    protocol + " | hasPrefix \"SASL\"",
                    "passwords on the listener " + name,
                    Type.FLAG,
                    Use.DIFFERENCE,
                    layout -> protocol(layout, name).startsWith("SASL"));
        }
        String plain = "(" + rows.include("plainUsers", "$") + " | fromJson).";
        rows.add(
                plain + "env",
                "PLAIN users",
                Type.TREES,
                // With a single listener, its JAAS entry is the same condition.
                listeners.size() > 1 ? Use.FALLBACK : Use.CONTENT,
                layout -> Yaml.tree(Environments.of(PlainLogins.variables(layout.brokers()))));
        rows.add(
                plain + "script",
                "PLAIN users",
                Type.LIST,
                Use.CONTENT,
                layout -> LoginScript.plainVariables(PlainLogins.listeners(layout.brokers()))
                        .lines()
                        .toList());
        for (String name : listeners) {
            rows.add(
                    plain + name,
                    "PLAIN users",
                    Type.OPTIONAL,
                    Use.FALLBACK,
                    layout -> PlainLogins.listeners(layout.brokers()).stream()
                            .filter(one -> one.name().equals(name))
                            .findFirst()
                            .map(one -> PlainLogins.entry(one, ""))
                            .orElse(""));
        }
    }

    /** The protocol of a listener, or {@code none} if the listener is off. */
    private static String protocol(Layout layout, String name) {
        return layout.clientListeners().stream()
                .filter(one -> one.name().equals(name))
                .map(one -> one.protocol().toString())
                .findFirst()
                .orElse("none");
    }
}
