package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak8s.check.pods.MetadataRules;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import java.util.Map;
import java.util.regex.Pattern;

/** Names the labels and annotations that the new pods lack. Copied labels would make the old Services select the pods of a new cluster. */
final class PodMetadata {
    private static final Pattern OF_TOOLS =
            Pattern.compile(MetadataRules.OWN_LABELS + "|^(chart|heritage)$|^checksum/|^kubectl[.]kubernetes[.]io/");
    private static final Pattern OF_MESHES =
            Pattern.compile("([^/]*[.])?((istio|linkerd|kuma)[.]io|consul[.]hashicorp[.]com)/.*");

    private PodMetadata() {}

    static void judge(Field workload, ObjectMeta rendered, ImportProblems findings) {
        compare(workload, "label", rendered.getLabels(), findings);
        compare(workload, "annotation", rendered.getAnnotations(), findings);
    }

    private static void compare(Field workload, String kind, Map<String, String> rendered, ImportProblems findings) {
        boolean isLabel = kind.equals("label");
        workload.entries("spec", "template", "metadata", kind + "s").forEach((key, field) -> {
            if (field.text().equals(rendered.get(key)) || OF_TOOLS.matcher(key).find()) {
                return;
            }
            // The value of an annotation can be a secret.
            String lost = "the new pods lack the " + kind + " " + key + (isLabel ? "=" + field.text() : "") + ". ";
            if (OF_MESHES.matcher(key).matches()) {
                findings.add(
                        "mesh:" + workload.name(),
                        field,
                        lost + "Your service mesh can then block or expose their connections. Add " + kind
                                + "(…) to the description; see docs/mesh.md.");
                return;
            }
            if (isLabel && workload.at("spec", "selector", "matchLabels", key).isPresent()) {
                field.differs(Outcome.LEFT, lost + "Update your NetworkPolicies and monitors that select this label.");
                return;
            }
            String message = lost + "If a NetworkPolicy or a tool needs this " + kind + ", add " + kind
                    + "(…) to the description.";
            field.differs(Outcome.LEFT, message);
            findings.risk(field, message);
        });
    }
}
