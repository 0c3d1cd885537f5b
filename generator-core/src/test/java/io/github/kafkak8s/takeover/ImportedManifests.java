package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The manifests of an imported description. Tests read their YAML, so that they share no code with the import's own comparison. */
record ImportedManifests(List<Map<?, ?>> objects) {
    static ImportedManifests of(Import.Result result) {
        return new ImportedManifests(Generator.manifests(result.cluster()).entrySet().stream()
                .filter(file -> file.getKey().matches("[0-9].*yaml"))
                .flatMap(file -> Yaml.readAll(file.getValue()).stream())
                .<Map<?, ?>>map(object -> (Map<?, ?>) object)
                .toList());
    }

    Properties settings(String statefulSet) {
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(
                    (String) at(object("ConfigMap", statefulSet + "-config"), "data", "server.properties")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return settings;
    }

    /** The ports to which the NetworkPolicy admits every peer. */
    List<String> openPorts(String statefulSet) {
        return ((List<?>) at(object("NetworkPolicy", statefulSet), "spec", "ingress"))
                .stream()
                        .filter(rule -> at(rule, "from") == null)
                        .flatMap(rule -> ((List<?>) at(rule, "ports")).stream())
                        .map(port -> at(port, "port").toString())
                        .toList();
    }

    /** The peers of the only rule for a port, which the rule names by its number or its name. Empty if every peer may connect. */
    List<Map<?, ?>> peers(String statefulSet, String... port) {
        List<?> rules = ((List<?>) at(object("NetworkPolicy", statefulSet), "spec", "ingress"))
                .stream()
                        .filter(rule -> ((List<?>) at(rule, "ports"))
                                .stream()
                                        .anyMatch(one -> List.of(port)
                                                .contains(at(one, "port").toString())))
                        .toList();
        assertThat(rules).hasSize(1);
        return at(rules.get(0), "from") instanceof List<?> from
                ? from.stream().<Map<?, ?>>map(peer -> (Map<?, ?>) peer).toList()
                : List.of();
    }

    String securityContext(String statefulSet, String key) {
        return at(object("StatefulSet", statefulSet), "spec", "template", "spec", "securityContext", key)
                .toString();
    }

    private Map<?, ?> object(String kind, String name) {
        return objects.stream()
                .filter(object -> kind.equals(object.get("kind")) && name.equals(at(object, "metadata", "name")))
                .findFirst()
                .orElseThrow();
    }

    private static Object at(Object tree, String... keys) {
        Object inner = tree;
        for (String key : keys) {
            inner = ((Map<?, ?>) inner).get(key);
        }
        return inner;
    }
}
