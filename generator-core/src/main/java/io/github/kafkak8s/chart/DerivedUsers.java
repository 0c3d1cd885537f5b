package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.trees.Peers;
import io.github.kafkak8s.config.provisioning.ApplicationFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What follows from users and their namespaces. The same is said in Helm by {@code _users.tpl}. */
final class DerivedUsers {
    private final String prefix;
    private final List<Derived<KafkaCluster>> rows = new ArrayList<>();

    private DerivedUsers(String prefix) {
        this.prefix = prefix;
    }

    static List<Derived<KafkaCluster>> rows(Layout layout, HelmExpressions helm, String prefix) {
        DerivedUsers all = new DerivedUsers(prefix);
        boolean isValue = helm.isValue("users");
        if (isValue) {
            all.users(DerivedMonitoring.topics(helm));
        }
        for (Listener listener : layout.clientListeners()) {
            List<String> described = Login.namespaces(layout, listener);
            if (isValue && !listener.isOutside()) {
                all.peers(listener.name(), all.include("clientNamespaces") + " | fromJsonArray");
            } else if (!described.isEmpty()) {
                all.peers(listener.name(), "list \"" + String.join("\" \"", described) + "\"");
            }
        }
        return all.rows;
    }

    private void users(String topics) {
        String secrets = include("credentials") + " | fromJson";
        add(include("users") + " | fromJson", "users", Type.MAP, Use.CONTENT, ApplicationFiles::of);
        add(secrets, "users", Type.MAP, Use.FALLBACK, layout -> namespaces(layout.logins().stream(), Login::secret));
        add(
                include("userNamespaces") + " | fromJson",
                "users in other namespaces",
                Type.MAP,
                Use.CONTENT,
                layout -> namespaces(layout.logins().stream().filter(Login::hasOwnNamespace), Login::key));
        add(
                local("secret"),
                "users in the release's namespace",
                Type.LIST,
                Use.FALLBACK,
                layout -> local(layout).map(Login::secret).toList());
        add(
                local("passwordSecret"),
                "existing passwords",
                Type.LIST,
                Use.FALLBACK,
                layout -> local(layout)
                        .flatMap(login -> login.sourceSecret().stream())
                        .distinct()
                        .toList());
        add("or " + topics + " (" + secrets + ")", "topics or users", Type.FLAG, Use.FALLBACK, Layout::hasTopicsJob);
        add(include("hasJobs"), "Jobs", Type.FLAG, Use.FALLBACK, Layout::hasJobs);
    }

    private void peers(String listener, String namespaces) {
        add(
                "include \"" + prefix + ".withApplications\" (list $.Values.listeners." + listener + ".peers ("
                        + namespaces + ")) | fromJsonArray",
                "peers and applications of the listener " + listener,
                Type.TREES,
                Use.CONTENT,
                layout -> layout.clientListeners().stream()
                        .filter(same -> same.name().equals(listener))
                        .findFirst()
                        .map(same -> Peers.trees(Login.peers(layout, same)))
                        .orElse(null));
    }

    private static Map<String, String> namespaces(Stream<Login> logins, Function<Login, String> key) {
        return logins.collect(Collectors.toMap(key, Login::namespace, (one, other) -> one, TreeMap::new));
    }

    private static Stream<Login> local(Layout layout) {
        return layout.logins().stream().filter(login -> !login.hasOwnNamespace());
    }

    private String local(String field) {
        return "include \"" + prefix + ".localSecrets\" (list $ \"" + field + "\") | fromJsonArray";
    }

    private String include(String template) {
        return "include \"" + prefix + "." + template + "\" $";
    }

    private void add(String helm, String says, Type type, Use use, Function<Layout, Object> of) {
        rows.add(new Derived<>(helm, says, type, use, of.compose(Layout::of)));
    }
}
