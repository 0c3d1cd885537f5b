package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The part of the review page that lists the options that differ between the environments of a cluster. */
final class EnvironmentPage {
    private EnvironmentPage() {}

    static void section(Page page, SortedMap<String, KafkaCluster> environments) {
        if (environments.size() < 2) {
            return;
        }
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        environments.forEach((environment, cluster) -> options(cluster)
                .forEach((path, value) ->
                        rows.computeIfAbsent(path, any -> new TreeMap<>()).put(environment, value)));
        page.section("Differences between environments").table(cells("", environments.keySet()));
        rows.forEach((path, values) -> {
            if (values.size() < environments.size()
                    || values.values().stream().distinct().count() > 1) {
                page.row(cells(
                        "`" + path + "`",
                        environments.keySet().stream()
                                .map(environment ->
                                        values.getOrDefault(environment, "").replace("|", "\\|"))
                                .toList()));
            }
        });
    }

    private static String[] cells(String first, Collection<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toArray(String[]::new);
    }

    /** The options of a description by path, including the settings that are derived for its topics. */
    private static Map<String, String> options(KafkaCluster cluster) {
        Map<String, String> options = new LinkedHashMap<>();
        Layout layout = Layout.of(cluster);
        options.put("version", cluster.version().toString());
        collect("", cluster, options);
        options.remove("namedVersion");
        cluster.provisioning().topics().stream()
                .filter(topic -> !topic.isDeleted())
                .forEach(topic -> {
                    String path = "topics[" + topic.name() + "]";
                    options.put(path + ".replicationFactor", Integer.toString(TopicFiles.copies(layout, topic)));
                    TopicFiles.ofShare(layout, topic)
                            .forEach((key, value) -> options.put(path + ".config[" + key + "]", value));
                });
        return options;
    }

    private static void collect(String path, Object value, Map<String, String> options) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(some -> collect(path, some, options));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> collect(path + "[" + key + "]", item, options));
        } else if (value instanceof Collection<?> items) {
            List<Object> all = new ArrayList<>(items);
            for (int i = 0; i < all.size(); i++) {
                collect(path + "[" + name(all.get(i)).orElse(Integer.toString(i)) + "]", all.get(i), options);
            }
        } else if (value instanceof Record group && isGroup(group)) {
            for (RecordComponent component : group.getClass().getRecordComponents()) {
                String inner = path.isEmpty() ? component.getName() : path + "." + component.getName();
                Object part = part(group, component);
                if (component.getType().isInterface() && part instanceof Record) {
                    options.put(inner, part.getClass().getSimpleName());
                }
                collect(inner, part, options);
            }
        } else {
            options.put(path, value.toString());
        }
    }

    /** Whether a record is compared by its components. A record with its own text form, such as a size, is one value. */
    private static boolean isGroup(Record group) {
        return group.toString().startsWith(group.getClass().getSimpleName() + "[");
    }

    private static Optional<String> name(Object item) {
        return item instanceof Record named
                ? Stream.of(named.getClass().getRecordComponents())
                        .filter(component -> component.getName().equals("name"))
                        .map(component -> part(named, component).toString())
                        .findFirst()
                : Optional.empty();
    }

    private static Object part(Record group, RecordComponent component) {
        try {
            return component.getAccessor().invoke(group);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("records of the description are public", impossible);
        }
    }
}
