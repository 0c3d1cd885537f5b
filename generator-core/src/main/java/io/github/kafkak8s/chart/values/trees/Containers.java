package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.pods.EnvironmentRules;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.ImageReference;
import io.github.kafkak8s.model.pod.Mount;
import io.github.kafkak8s.model.pod.NamedPort;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Added containers, volumes and mounts as the entries of a pod spec. The schemas allow the fields that a description has. */
public final class Containers {
    /** The CPU request of a container that has none. */
    public static final String CPU = "50m";

    private static final String NAME = "name";
    private static final String EPHEMERAL = "ephemeral-storage";

    /** Helm's toYaml writes nothing at all for a text with another control character. */
    private static final String TEXT = "^[^\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f]*$";

    private Containers() {}

    public static ExtraContainer container(Map<String, Object> tree) {
        Image image = Image.of((String) tree.get("image"));
        for (Image.PullPolicy policy : Image.PullPolicy.values()) {
            image = policy.toString().equals(tree.get("imagePullPolicy")) ? image.pullPolicy(policy) : image;
        }
        Environment environment = Environment.empty();
        for (Map<String, Object> variable : maps(tree, "env")) {
            String name = (String) variable.get(NAME);
            environment = variable.containsKey("valueFrom")
                    ? environment.with(name, source(Trees.map(variable.get("valueFrom"))))
                    : environment.with(name, (String) variable.getOrDefault("value", ""));
        }
        for (Map<String, Object> from : maps(tree, "envFrom")) {
            environment =
                    environment.withSecret(Trees.textsAt(from, "secretRef").get(NAME));
        }
        return new ExtraContainer(
                (String) tree.get(NAME),
                image,
                texts(tree, "command"),
                texts(tree, "args"),
                environment,
                maps(tree, "ports").stream()
                        .map(port ->
                                new NamedPort((String) port.get(NAME), ((Number) port.get("containerPort")).intValue()))
                        .toList(),
                maps(tree, "volumeMounts").stream().map(Containers::mount).toList(),
                resources(Trees.textsAt(tree, "resources", "requests"), Trees.textsAt(tree, "resources", "limits")));
    }

    public static Mount mount(Map<String, Object> tree) {
        return new Mount(
                (String) tree.get(NAME), (String) tree.get("mountPath"), Boolean.TRUE.equals(tree.get("readOnly")));
    }

    public static PodVolume volume(Map<String, Object> tree) {
        String name = (String) tree.get(NAME);
        if (tree.containsKey("emptyDir")) {
            return PodVolume.emptyDir(
                    name, Size.of(Trees.textsAt(tree, "emptyDir").get("sizeLimit")));
        }
        if (tree.containsKey("configMap")) {
            return PodVolume.configMap(name, Trees.textsAt(tree, "configMap").get(NAME));
        }
        return tree.containsKey("secret")
                ? PodVolume.secret(name, Trees.textsAt(tree, "secret").get("secretName"))
                : PodVolume.claim(
                        name, Trees.textsAt(tree, "persistentVolumeClaim").get("claimName"));
    }

    private static Resources resources(Map<String, String> requests, Map<String, String> limits) {
        return new Resources(
                Cpu.of(requests.getOrDefault("cpu", CPU)),
                Size.of(limits.get("memory")),
                Optional.ofNullable(limits.get("cpu")).map(Cpu::of),
                Optional.ofNullable(requests.get(EPHEMERAL)).map(Size::of),
                Optional.ofNullable(limits.get(EPHEMERAL)).map(Size::of));
    }

    private static EnvironmentSource source(Map<String, Object> from) {
        Map<String, String> fields = Trees.texts(from.values().iterator().next());
        if (from.containsKey("fieldRef")) {
            return EnvironmentSource.field(fields.get("fieldPath"));
        }
        return from.containsKey("secretKeyRef")
                ? EnvironmentSource.secretKey(fields.get(NAME), fields.get("key"))
                : EnvironmentSource.configMapKey(fields.get(NAME), fields.get("key"));
    }

    private static List<Map<String, Object>> maps(Map<String, Object> tree, String field) {
        return Trees.maps(tree.getOrDefault(field, List.of()));
    }

    private static List<String> texts(Map<String, Object> tree, String field) {
        return ((List<?>) tree.getOrDefault(field, List.of()))
                .stream().map(String::valueOf).toList();
    }

    /** The schema of a list of containers. */
    public static Map<String, Object> schema() {
        Map<String, Object> text = Schemas.pattern(TEXT, "a text without control characters");
        Map<String, Object> key = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        Schemas.DNS_NAME,
                        "key",
                        Schemas.pattern("^" + Grammar.DATA_KEY + "$", "a key such as password")),
                NAME,
                "key");
        Map<String, Object> from = Schemas.closed(Schemas.ordered(
                "secretKeyRef",
                key,
                "configMapKeyRef",
                key,
                "fieldRef",
                only(
                        "fieldPath",
                        Schemas.pattern(
                                "^(" + EnvironmentRules.FIELD_PATH + ")$",
                                "a field of the pod, such as metadata.name"))));
        from.putAll(Schemas.ordered("minProperties", 1, "maxProperties", 1));
        Map<String, Object> variable = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        Schemas.pattern("^" + Grammar.VARIABLE + "$", "a variable such as TZ"),
                        "value",
                        text,
                        "valueFrom",
                        from),
                NAME);
        variable.put("maxProperties", 2);
        Map<String, Object> amounts =
                Schemas.closed(Schemas.ordered("cpu", Schemas.CPU, "memory", Schemas.BYTES, EPHEMERAL, Schemas.BYTES));
        Map<String, Object> port = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        Schemas.pattern(
                                "^[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?$",
                                "at most 15 lower-case letters, digits and \"-\""),
                        "containerPort",
                        Schemas.integer(1, 65_535),
                        "protocol",
                        Schemas.choice(List.of("TCP"))),
                NAME,
                "containerPort");
        Map<String, Object> container = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        name(),
                        "image",
                        Schemas.pattern(
                                "^((" + ImageReference.REGISTRY + ")/)?" + ImageReference.REPOSITORY + "(:"
                                        + ImageReference.TAG + ")?(@" + ImageReference.DIGEST + ")?$",
                                "an image such as docker.io/library/busybox:1.37"),
                        "imagePullPolicy",
                        Schemas.choice(Stream.of(Image.PullPolicy.values())
                                .map(Object::toString)
                                .toList()),
                        "command",
                        Schemas.listOf(text),
                        "args",
                        Schemas.listOf(text),
                        "env",
                        Schemas.listOf(variable),
                        "envFrom",
                        Schemas.setOf(only("secretRef", only(NAME, Schemas.DNS_NAME))),
                        "ports",
                        Schemas.listOf(port),
                        "volumeMounts",
                        mountsSchema(),
                        "resources",
                        Schemas.closed(Schemas.ordered("requests", amounts, "limits", amounts))),
                NAME,
                "image");
        Schemas.allow(
                "^securityContext$",
                Schemas.never(Schemas.SET_BY_CHART + " as the Pod Security Standard restricted requires"),
                container);
        Schemas.allow(
                "Probe$", Schemas.never("removed, because a failed probe would take Kafka out of service"), container);
        return Schemas.listOf(container);
    }

    /** The schema of a list of mounts. */
    public static Map<String, Object> mountsSchema() {
        Map<String, Object> mount = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        name(),
                        "mountPath",
                        Schemas.pattern(
                                "^(/[A-Za-z0-9_][A-Za-z0-9._-]*)+$",
                                "an absolute path such as /opt/plugins, without a trailing slash"),
                        "readOnly",
                        Schemas.FLAG),
                NAME,
                "mountPath");
        Schemas.allow("^subPath", Schemas.never("removed. Mount the whole volume in a folder of its own"), mount);
        return Schemas.listOf(mount);
    }

    /** The schema of a list of volumes. */
    public static Map<String, Object> volumesSchema() {
        Map<String, Object> volume = Schemas.closed(
                Schemas.ordered(
                        NAME,
                        name(),
                        "emptyDir",
                        Schemas.closed(Schemas.ordered("sizeLimit", Schemas.SIZE)),
                        "configMap",
                        only(NAME, Schemas.DNS_NAME),
                        "secret",
                        only("secretName", Schemas.DNS_NAME),
                        "persistentVolumeClaim",
                        only("claimName", Schemas.DNS_NAME)),
                NAME);
        return Schemas.listOf(volume);
    }

    private static Map<String, Object> name() {
        return Schemas.pattern(
                "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", "at most 63 lower-case letters, digits and \"-\"");
    }

    private static Map<String, Object> only(String field, Map<String, Object> schema) {
        return Schemas.closed(Schemas.ordered(field, schema), field);
    }
}
