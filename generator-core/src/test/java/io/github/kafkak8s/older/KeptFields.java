package io.github.kafkak8s.older;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields of manifests that decide where a running cluster's data is, and how clients connect. */
final class KeptFields {
    private static final Pattern CLUSTER_ID = Pattern.compile("--cluster-id[= ]\\W*([A-Za-z0-9_-]{22})");

    private KeptFields() {}

    /** One line for each fact. */
    static SortedSet<String> of(SortedMap<String, String> manifests) throws IOException {
        SortedSet<String> facts = new TreeSet<>();
        for (String file : manifests.keySet()) {
            if (file.endsWith(".yaml") && !file.equals("kustomization.yaml")) {
                JsonNode object = new YAMLMapper().readTree(manifests.get(file));
                String name = object.at("/kind").asText() + " "
                        + object.at("/metadata/name").asText();
                facts.add(name + of(object));
                Matcher id = CLUSTER_ID.matcher(object.path("data").toString());
                while (id.find()) {
                    facts.add("cluster id " + id.group(1));
                }
            }
        }
        return facts;
    }

    private static String of(JsonNode object) {
        JsonNode spec = object.path("spec");
        return switch (object.path("kind").asText()) {
            case "Service" -> ": " + spec.path("type").asText() + " " + spec.path("selector");
            case "StatefulSet" ->
                ": " + spec.path("replicas") + " " + spec.path("serviceName").asText() + " "
                        + spec.at("/selector/matchLabels") + " " + claims(spec.path("volumeClaimTemplates"));
            default -> "";
        };
    }

    private static List<String> claims(JsonNode templates) {
        List<String> claims = new ArrayList<>();
        templates.forEach(claim -> claims.add(claim.at("/metadata/name").asText() + " "
                + claim.at("/spec/resources/requests/storage").asText() + " "
                + claim.at("/spec/storageClassName").asText() + claim.at("/spec/selector")));
        return claims;
    }
}
