package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** What an object of the user's own must be. */
final class AddedObjects {
    /** Names become file names. Those of RBAC may have colons. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.:-]{0,251}[a-z0-9])?");

    /** Kinds become part of file names, too. */
    private static final Pattern KIND = Pattern.compile("[A-Za-z][A-Za-z0-9]*");

    /** Keys of ConfigMaps become names of files. */
    private static final Pattern DATA = Pattern.compile(Grammar.DATA_KEY);

    private AddedObjects() {}

    /**
     * What forbids the object, if anything does.
     *
     * @param generated the cluster's own objects by title
     */
    static Optional<String> refusal(HasMetadata object, Map<String, HasMetadata> generated) {
        String kind = object.getKind();
        String name = object.getMetadata() == null ? null : object.getMetadata().getName();
        if (Objects.toString(kind, "").isBlank()
                || Objects.toString(object.getApiVersion(), "").isBlank()) {
            return Optional.of("has no kind or no apiVersion. Set both.");
        }
        if (!KIND.matcher(kind).matches()) {
            return Optional.of(
                    "kind: \"" + kind + "\" is not a valid kind. Use letters and digits, starting with a letter.");
        }
        if (name == null || !NAME.matcher(name).matches()) {
            return Optional.of(
                    "metadata.name: \"" + name + "\" is not a valid object name. Use at most 253 lower-case letters,"
                            + " digits, \"-\", \".\" and \":\", starting and ending with a letter or digit.");
        }
        if (kind.equals("List") || kind.equals("SecretList")) {
            return Optional.of("is a list of objects. Add each object separately.");
        }
        if (kind.equals("Secret")) {
            return Optional.of(
                    "is a Secret, and would end up in Git. Create the Secret in Kubernetes, and refer to it by name.");
        }
        if (kind.equals("Namespace")) {
            return Optional.of("is a Namespace, which the chart cannot contain. To create the cluster's namespace, use"
                    + " .namespace(Namespace.created(…)).");
        }
        Part tree = new Part(Yaml.tree(object));
        Part data = kind.equals("ConfigMap") ? tree.at("data") : new Part(null);
        for (String key : data.keys()) {
            if (!DATA.matcher(key).matches()) {
                return Optional.of("data[" + key
                        + "]: is not a valid key. Use at most 253 letters, digits, \"-\", \"_\" and \".\", and do not start with"
                        + " \"..\".");
            }
            if (SecretPatterns.isVariable(key, data.at(key).text())) {
                return Optional.of("data[" + key
                        + "]: seems to contain a secret, which would end up in Git. Store it in a Kubernetes Secret,"
                        + " and refer to the Secret by name.");
            }
        }
        return Scalers.refusal(tree, generated);
    }

    /** Gives an object the cluster's namespace, if its type says that it has one and it names none. */
    static void complete(KafkaCluster cluster, HasMetadata object) {
        if (object instanceof Namespaced && object.getMetadata().getNamespace() == null) {
            object.getMetadata().setNamespace(cluster.namespace().name());
        }
    }
}
