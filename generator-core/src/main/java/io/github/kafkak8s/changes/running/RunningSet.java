package io.github.kafkak8s.changes.running;

import io.github.kafkak8s.facts.Connections;
import io.github.kafkak8s.facts.Fact;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A StatefulSet and the files that its pods read.
 *
 * @param object the StatefulSet
 * @param files of its ConfigMap, text by name; empty if it is not there
 * @param settings of {@code server.properties} or {@code zoo.cfg}
 */
public record RunningSet(Part object, SortedMap<String, String> files, SortedMap<String, String> settings) {
    private static final Pattern APACHE = Pattern.compile("apache/kafka(?:-native)?:([0-9.]+)");
    private static final Pattern REMOTE = Pattern.compile(RenderedKeys.REMOTE_PLACES);
    private static final Pattern COMPONENT = Pattern.compile("broker(-.+)?|controller|zookeeper");

    public static RunningSet of(Part object, RenderedObjects objects) {
        String namespace = object.at("metadata", "namespace").text();
        return object.at("spec", "template", "spec", "volumes").items().stream()
                .map(volume -> volume.at("configMap", "name").text())
                .map(name -> of(object, objects.find("ConfigMap", namespace, name)))
                .filter(set -> set.files.containsKey("start.sh"))
                .findFirst()
                .orElseGet(() -> of(object, new Part(null)));
    }

    /** An object with the files that its pods read from a ConfigMap. */
    public static RunningSet of(Part object, Part configMap) {
        SortedMap<String, String> files = configMap.at("data").texts();
        String settings = files.getOrDefault("server.properties", files.getOrDefault("zoo.cfg", ""));
        return new RunningSet(object, files, new Part(settings).properties());
    }

    /** With the files of another rendering where its own are missing. */
    public RunningSet orFilesOf(RunningSet other) {
        return settings.isEmpty() ? new RunningSet(object, other.files, other.settings) : this;
    }

    public String name() {
        return object.name();
    }

    public String namespace() {
        return object.at("metadata", "namespace").text();
    }

    /** A label of the set or, if somebody removed it, of its pods. */
    public String label(String name) {
        String label = "app.kubernetes.io/" + name;
        String own = object.at("metadata", "labels", label).text();
        return own.isEmpty()
                ? object.at("spec", "template", "metadata", "labels", label).text()
                : own;
    }

    /** The tag of Apache's image; empty for others, whose tags may count something else. */
    String imageVersion() {
        Matcher image = APACHE.matcher(
                podSpec().at("containers").named("kafka").at("image").text());
        return image.find() ? image.group(1) : "";
    }

    /** Where it is described, as in the messages of the rules. */
    public String path() {
        String component = label("component");
        if (component.startsWith("broker-")) {
            return "brokerPools[" + component.substring("broker-".length()) + "]";
        }
        return component.equals("broker") ? "brokers" : "coordination";
    }

    public Part podSpec() {
        return object.at("spec", "template", "spec");
    }

    public List<Part> ports() {
        return podSpec().at("containers").items().stream()
                .flatMap(container -> container.at("ports").items().stream())
                .toList();
    }

    public List<Part> claimTemplates() {
        return object.at("spec", "volumeClaimTemplates").items();
    }

    /** The claims that the StatefulSet's controller makes for a pod, or finds. */
    public List<String> claims(int ordinal) {
        return claimTemplates().stream()
                .map(template -> template.name() + "-" + pod(ordinal))
                .toList();
    }

    /** Whether it is of the description, and not an addition of its user. */
    public boolean isGenerated() {
        return COMPONENT.matcher(label("component")).matches();
    }

    public int pods() {
        return object.at("spec", "replicas").number(1);
    }

    public String pod(int ordinal) {
        return name() + "-" + ordinal;
    }

    /** The command after which only pods from this ordinal on restart when the template changes. */
    public String hold(int fromOrdinal) {
        return "kubectl patch statefulset " + name() + " -n " + namespace()
                + " -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":" + fromOrdinal + "}}}}'";
    }

    /** The command that waits until all pods are as described. */
    public String awaitRollout() {
        return "kubectl rollout status -n " + namespace() + " statefulset/" + name() + " --timeout=2h";
    }

    public boolean isBroker() {
        return label("component").startsWith("broker");
    }

    /** How many copies topics have by default. */
    public int copies() {
        String copies = setting("default.replication.factor");
        return copies.matches("[0-9]{1,4}") ? Integer.parseInt(copies) : 1;
    }

    /** The value of a setting, or an empty text. */
    public String setting(String key) {
        return settings.getOrDefault(key, "");
    }

    /** Whether some of its pods vote on Kafka's metadata. */
    public boolean isController() {
        return setting("process.roles").contains("controller");
    }

    /** How many of its pods vote, counted from the first pod. */
    public int voters() {
        return isController() ? setting("controller.quorum.voters").split(",", -1).length : 0;
    }

    /** What updates compare, by the keys of {@link Fact}. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = written();
        if (isBroker()) {
            facts.put(Fact.REMOTE_STORAGE.key(), remoteStorage());
        }
        Part claims = object.at("spec", "persistentVolumeClaimRetentionPolicy");
        facts.put(Fact.CLAIMS_WHEN_SCALED.key(), retention(claims.at("whenScaled")));
        facts.put(Fact.CLAIMS_WHEN_DELETED.key(), retention(claims.at("whenDeleted")));
        return facts;
    }

    /** How its pods connect to those of the cluster. */
    public Connections connections() {
        return Connections.read(written()).orElseGet(() -> OlderFacts.connections(this));
    }

    private static String retention(Part event) {
        return event.isEmpty() ? "Retain" : event.text();
    }

    private String remoteStorage() {
        return Boolean.parseBoolean(settings.get(RenderedKeys.TIERED_STORAGE))
                ? settings.entrySet().stream()
                        .filter(setting -> REMOTE.matcher(setting.getKey()).matches())
                        .map(Object::toString)
                        .collect(Collectors.joining(", "))
                : Fact.REMOTE_STORAGE.unused();
    }

    /** The facts in the files of its pods. */
    private SortedMap<String, String> written() {
        SortedMap<String, String> facts = new Part(files.get(RenderedFormat.FILE)).properties();
        String ids = facts.getOrDefault(Fact.NODE_IDS.key(), "");
        if (!ids.matches("[0-9]{1,9}( [0-9]{1,9})*+")) {
            facts.remove(Fact.NODE_IDS.key());
            facts.putAll(OlderFacts.ids(script()));
        }
        return facts;
    }

    /** Whether the files of its pods say whose folders they continue. */
    public boolean hasIds() {
        return (!script().contains("kafka-server-start") || written().containsKey(Fact.NODE_IDS.key()))
                && (!script().contains("kafka-storage") || clusterId().isPresent());
    }

    /** The ids of some of its pods, e.g. {@code 3, 4}. */
    public List<Integer> nodeIds(int fromOrdinal, int toOrdinal) {
        List<Integer> ids = Stream.of(
                        written().getOrDefault(Fact.NODE_IDS.key(), "0").split(" ", -1))
                .map(Integer::valueOf)
                .toList();
        return IntStream.range(fromOrdinal, toOrdinal)
                .mapToObj(ordinal -> ordinal < ids.size() ? ids.get(ordinal) : ids.get(0) + ordinal)
                .toList();
    }

    /** What KRaft nodes format their folders with. */
    public Optional<String> clusterId() {
        return Optional.ofNullable(written().get(Fact.CLUSTER_ID.key()));
    }

    public String script() {
        return files.getOrDefault("start.sh", "");
    }
}
