package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import java.util.List;
import java.util.Map;

/** Values of the chart as a whole that no description has. */
final class FrameValues {
    /** No value of a description: it lets an upgrade pass. */
    static final String ACCEPTED_CHANGES = "acceptedChanges";

    private FrameValues() {}

    static void fullname(Rows rows) {
        rows.at("fullnameOverride", "name of the cluster")
                .doc("Name of the cluster, and prefix of all object names. Leave empty to use the release name,"
                        + " followed by the subchart name in an umbrella chart. Do not change it on a running cluster, because a"
                        + " different name creates a new, empty cluster.")
                .schema(Schemas.pattern(
                        "^([a-z]([a-z0-9-]*[a-z0-9])?)?$",
                        "lower-case letters, digits and \"-\", starting with a letter"))
                .inFrame(Type.OPTIONAL, "");
    }

    static void extraObjects(Rows rows) {
        Map<String, Object> fields = Schemas.ordered("apiVersion", Schemas.TEXT, "kind", Schemas.TEXT);
        Map<String, Object> object = Schemas.ordered("type", "object", "properties", fields);
        object.put("required", List.of("apiVersion", "kind", "metadata"));
        rows.at("extraObjects", "further objects")
                .doc(
                        "Additional Kubernetes objects, such as a PodMonitor. The chart renders them unchanged, and does not evaluate templates in them.")
                .schema(Schemas.listOf(object))
                .inFrame(Type.TREES, List.of());
    }
}
