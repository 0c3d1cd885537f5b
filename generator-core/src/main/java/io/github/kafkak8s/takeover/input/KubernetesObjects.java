package io.github.kafkak8s.takeover.input;

import io.github.kafkak8s.yaml.ForeignYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What {@code kubectl get … -o yaml} or {@code helm get manifest} printed.
 *
 * @param all each named by its kind and name
 */
public record KubernetesObjects(List<Field> all) {
    /** Names get into commands: none that a shell takes for something else. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

    /** The line that the parser quotes in a syntax error, and the marker below it. It may contain a password. */
    private static final Pattern EXCERPT = Pattern.compile(":\n {4}[^\n]*\n +\\^");

    /** Kubernetes' own notes in the metadata, which say nothing about how somebody installed something, and which nobody can apply. */
    public static final Set<String> NOTES = Set.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "finalizers",
            "generateName",
            "generation",
            "managedFields",
            "ownerReferences",
            "resourceVersion",
            "selfLink",
            "uid");

    /**
     * Reads all documents, and the elements of lists.
     *
     * @throws ImportException if the text is no YAML, or has a Secret
     */
    public static KubernetesObjects of(String yaml) {
        List<Field> all = new ArrayList<>();
        try {
            for (ForeignYaml.Part document : ForeignYaml.read(yaml)) {
                add(document, all);
            }
        } catch (IllegalArgumentException e) {
            throw new ImportException("The input "
                    + EXCERPT.matcher(e.getMessage()).replaceAll("").strip()
                    + ". Use the output of kubectl get … -o yaml.");
        }
        return new KubernetesObjects(all);
    }

    private static void add(ForeignYaml.Part object, List<Field> all) {
        String kind = object.at("kind").text();
        if (kind.endsWith("List") && object.entries().containsKey("items")) {
            object.at("items").items().forEach(item -> add(item, all));
            return;
        }
        if (kind.equals("Secret")) {
            throw new ImportException(
                    "The input contains a Secret at line " + object.line()
                            + ", and import needs no Secrets. Delete the file, and export only statefulset,service,configmap,pvc.");
        }
        if (kind.isEmpty()) {
            throw new ImportException("The YAML at line " + object.line()
                    + " of the input is not a Kubernetes object. import cannot read chart values."
                    + " Use the output of kubectl get statefulset,service,configmap,pvc -o yaml.");
        }
        String name = object.at("metadata").at("name").text();
        if (!NAME.matcher(name).matches() || !kind.matches("[A-Za-z]+")) {
            throw new ImportException("The object at line " + object.line()
                    + " of the input has an invalid kind or name. Use the output of kubectl get … -o yaml.");
        }
        Field field = Field.of(kind + " " + name, object);
        NOTES.forEach(note -> field.at("metadata", note).became(Outcome.OURS, "Kubernetes sets this field"));
        field.at("status").became(Outcome.OURS, "Kubernetes sets this field");
        all.add(field);
    }

    /** Those of a kind. */
    public Stream<Field> ofKind(String kind) {
        return all.stream().filter(object -> object.text("kind").equals(kind));
    }

    /** One by kind and name. */
    public Optional<Field> find(String kind, String name) {
        return ofKind(kind).filter(object -> object.name().equals(name)).findFirst();
    }
}
