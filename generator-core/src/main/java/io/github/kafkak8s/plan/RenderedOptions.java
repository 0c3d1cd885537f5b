package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.changes.settings.TopicChanges;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.options.Units;
import io.github.kafkak8s.yaml.Part;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The options that the objects themselves tell. They stand in where no list of options exists, as in a Helm release. */
final class RenderedOptions {
    /** The lines of an application's file that are the same for all applications. */
    private static final Set<String> COMMON = Set.of("authority", "cluster");

    private RenderedOptions() {}

    static SortedMap<String, String> of(RunningCluster cluster) {
        SortedMap<String, String> options = new TreeMap<>();
        options.put("version", cluster.versionLabel());
        cluster.sets().values().forEach(set -> pods(set, options));
        Part topics = TopicChanges.files(cluster, "topics");
        for (String topic : topics.keys()) {
            topics.at(topic)
                    .texts()
                    .forEach((key, value) -> options.put(
                            "topics[" + topic + "]." + (key.contains(".") ? "config[" + key + "]" : key),
                            Units.of(key, value)));
        }
        Part applications = TopicChanges.files(cluster, "applications");
        for (String name : applications.keys()) {
            applications.at(name).texts().forEach((key, value) -> {
                if (!COMMON.contains(key)) {
                    options.put(Login.path(name) + "." + key, key.equals("user") ? value : value.replace(",", ", "));
                }
            });
        }
        options.values().removeIf(String::isEmpty);
        return options;
    }

    private static void pods(RunningSet set, Map<String, String> options) {
        String path = set.path() + ".";
        options.put(path + "count", Integer.toString(set.pods()));
        set.podSpec().at("containers").items().stream().limit(1).forEach(main -> {
            options.put(path + "image", main.at("image").text());
            options.put(path + "cpu", main.at("resources", "requests", "cpu").text());
            options.put(
                    path + "memory", main.at("resources", "requests", "memory").text());
        });
        for (Part claim : set.claimTemplates()) {
            options.put(
                    path + "storage[" + claim.name() + "].size",
                    claim.at("spec", "resources", "requests", "storage").text());
        }
        set.settings().forEach((key, value) -> {
            if (!Units.isRetention(key)) {
                options.put(path + "config[" + key + "]", Units.of(key, value));
            }
        });
        if (set.isBroker()) {
            options.put((path.equals("brokers.") ? "" : path) + Options.RETENTION, Units.retention(set.settings()));
        }
    }
}
