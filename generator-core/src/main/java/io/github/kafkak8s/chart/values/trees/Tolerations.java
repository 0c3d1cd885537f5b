package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.resources.pod.Scheduling;
import io.github.kafkak8s.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tolerations as entries of {@code spec.tolerations} and back. */
public final class Tolerations {
    private Tolerations() {}

    public static List<Map<String, Object>> trees(List<Toleration> tolerations) {
        return Trees.maps(Yaml.tree(Scheduling.tolerations(tolerations)));
    }

    public static List<Toleration> of(List<?> trees) {
        return Trees.maps(trees).stream().map(Tolerations::toleration).toList();
    }

    public static Map<String, Object> schema() {
        List<String> effects =
                Stream.of(Toleration.Effect.values()).map(Object::toString).toList();
        Map<String, Object> toleration = Schemas.closed(Schemas.ordered(
                "key", Schemas.labelKey(),
                "operator", Schemas.choice(List.of("Equal", "Exists")),
                "value", Schemas.labelValue(),
                "effect", Schemas.choice(effects),
                "tolerationSeconds", Schemas.integer(0, 1_000_000_000_000L)));
        // As Kubernetes demands: Equal, the default, has a value, which may be empty; only NoExecute has a time.
        Map<String, Object> value = Schemas.ordered(
                "if", is("operator", "Exists"),
                "then", without("value", "removed, because the operator Exists matches any value"),
                "else", Schemas.ordered("required", List.of("key")));
        Map<String, Object> withEffect = Schemas.ordered("tolerationSeconds", List.of("effect"));
        toleration.put(
                "allOf",
                List.of(
                        value,
                        Schemas.ordered("dependencies", withEffect),
                        withoutTime("NoSchedule"),
                        withoutTime("PreferNoSchedule")));
        return Schemas.listOf(toleration);
    }

    public static List<List<Map<String, Object>>> probes(String value) {
        return List.of(
                trees(List.of(Toleration.equal("dedicated", value).effect(Toleration.Effect.NO_SCHEDULE))),
                trees(List.of(
                        Toleration.exists("node.kubernetes.io/unreachable").evictAfter(Duration.ofSeconds(2_000_000)),
                        Toleration.equal("a", "b"))),
                List.of());
    }

    private static Toleration toleration(Map<String, Object> tree) {
        return new Toleration(
                (String) tree.getOrDefault("key", ""),
                "Exists".equals(tree.get("operator"))
                        ? Optional.empty()
                        : Optional.of((String) tree.getOrDefault("value", "")),
                Stream.of(Toleration.Effect.values())
                        .filter(effect -> effect.toString().equals(tree.get("effect")))
                        .findFirst(),
                Optional.ofNullable((Long) tree.get("tolerationSeconds")).map(Duration::ofSeconds));
    }

    private static Map<String, Object> withoutTime(String effect) {
        return Schemas.ordered(
                "if", is("effect", effect),
                "then", without("tolerationSeconds", "removed, because it applies only to the effect NoExecute"));
    }

    private static Map<String, Object> is(String field, String word) {
        Map<String, Object> is = Schemas.having(field, "const", word);
        is.put("required", List.of(field));
        return is;
    }

    private static Map<String, Object> without(String field, String reason) {
        return Schemas.having(field, "const", reason);
    }
}
