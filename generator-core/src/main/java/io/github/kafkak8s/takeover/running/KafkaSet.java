package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.records.Spelling;
import io.github.kafkak8s.takeover.collected.RunningPod;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.collected.RunningSettings;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A StatefulSet or Deployment that runs Kafka.
 *
 * @param objects those of its namespace
 * @param object the StatefulSet or Deployment
 * @param container that of Kafka
 * @param facts what the pods of its namespace told about themselves
 * @param runningSettings of those of its pods that told them
 * @param settings of Kafka, by key
 */
public record KafkaSet(
        KubernetesObjects objects,
        Field object,
        Field container,
        RunningPods facts,
        List<RunningSettings> runningSettings,
        SortedMap<String, Field> settings) {
    KafkaSet(KubernetesObjects objects, Field object, Field container, RunningPods facts) {
        this(objects, object, container, facts, new ArrayList<>(), new TreeMap<>());
        runningSettings.addAll(RunningSettings.of(running().stream()
                .filter(pod -> pod.container().orElse("").equals(container.name()))
                .toList()));
        settings.putAll(KafkaSettings.of(this));
    }

    /** The same with the dynamic settings that a new cluster needs. */
    public KafkaSet withDynamicSettings() {
        List<RunningSettings> all =
                runningSettings.stream().map(RunningSettings::forNewCluster).toList();
        KafkaSet set = new KafkaSet(objects, object, container, facts, all, new TreeMap<>());
        set.settings.putAll(KafkaSettings.of(set));
        return set;
    }

    /** Those of its pods that told anything about themselves, the pod with the lowest number first. */
    public List<RunningPod> running() {
        Pattern pods = Pattern.compile(Pattern.quote(name()) + (isDeployment() ? "-[a-z0-9]+-[a-z0-9]{5}" : "-[0-9]+"));
        return facts.all()
                .filter(pod -> pods.matcher(pod.name()).matches())
                .filter(pod -> isDeployment() || pods().contains(pod.name()))
                .sorted(Comparator.comparing(pod -> pod.name().length()))
                .toList();
    }

    /** Whether its settings are what the pods told, and no guess. */
    public boolean isCollected() {
        return !runningSettings.isEmpty();
    }

    public String name() {
        return object.name();
    }

    public String namespace() {
        return objects.namespaceOf(object);
    }

    public boolean isDeployment() {
        return object.text("kind").equals("Deployment");
    }

    /** What {@code kubectl exec} needs to reach Kafka's container in one of its pods, after the namespace. */
    public List<String> anyContainer() {
        return List.of(isDeployment() ? "deployment/" + name() : name() + "-0", "-c", container.name());
    }

    public Field pod() {
        return object.at("spec", "template", "spec");
    }

    /** The number of pods; that of a horizontal autoscaler, too. */
    public int replicas() {
        String replicas = object.given("spec", "replicas").orElse("1");
        if (!replicas.matches("[0-9]{1,4}")) {
            throw new ImportException(object.path() + " (line " + object.line() + "): spec.replicas is "
                    + Spelling.literal(replicas) + ", but must be a whole number below 10000."
                    + " Use the output of kubectl get … -o yaml.");
        }
        return Integer.parseInt(replicas);
    }

    public List<String> pods() {
        return IntStream.range(0, replicas())
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .toList();
    }

    /** What people installed at once: a release of Helm, or the StatefulSet itself. */
    public String instance() {
        Field labels = object.at("spec", "template", "metadata", "labels");
        return object.given("metadata", "annotations", "meta.helm.sh/release-name")
                .or(() -> labels.given("app.kubernetes.io/instance"))
                .or(() -> labels.given("release"))
                .orElse(name());
    }

    /** The Service that gives the new pods their names: that of the old pods, unless it is for clients, and nobody needs those names. */
    public Optional<String> service() {
        return object.given("spec", "serviceName")
                .filter(name -> withAddress(name).isEmpty() || arePodNamesUsed(name));
    }

    /** The Service that must lose its cluster IP, because it gives the new pods their names. */
    public Optional<Field> serviceToMakeHeadless() {
        return service().flatMap(this::withAddress);
    }

    private Optional<Field> withAddress(String service) {
        return objects.find("Service", service)
                .filter(one -> !one.text("spec", "clusterIP").equals("None"));
    }

    /** CoreDNS answers for {@code POD.SERVICE} even if the Service has a cluster IP, and a pod can have only one such name. */
    private boolean arePodNamesUsed(String service) {
        Pattern podName = Pattern.compile("[.]" + Pattern.quote(service) + "[.:]");
        return (isController() && (replicas() > 1 || !isBroker()))
                || service.equals(name() + "-headless")
                || Stream.concat(quorum().stream(), setting("advertised.listeners").stream())
                        .anyMatch(podName.asPredicate());
    }

    /** Whether a Service leads to pods of it. */
    public boolean isSelectedBy(Field service) {
        Field selector = service.at("spec", "selector");
        Field labels = object.at("spec", "template", "metadata", "labels");
        return !selector.entries().isEmpty()
                && selector.entries().keySet().stream()
                        .allMatch(key -> key.equals(Labels.POD_NAME)
                                ? pods().contains(selector.text(key))
                                : selector.text(key).equals(labels.text(key)));
    }

    /** The number of the container's port to which a port of a Service leads, by its name, too; 0 if there is none. */
    public int target(Field port) {
        return portNumber(port.given("targetPort").orElse(port.text("port")));
    }

    /** The number of a port that is given by its number, or by its name in Kafka's container; 0 if there is none. */
    public int portNumber(String port) {
        String number = container.at("ports").named(port).given("containerPort").orElse(port);
        return number.matches("[0-9]{1,5}") ? Integer.parseInt(number) : 0;
    }

    /** The entries of all ConfigMaps that its pods use: files, scripts and variables. */
    public Stream<Field> configuration() {
        return configMapNames()
                .distinct()
                .flatMap(name -> objects.find("ConfigMap", name).stream())
                .flatMap(configMap -> configMap.entries("data").values().stream());
    }

    /** Where its pods mount ConfigMaps, each with its name. */
    public Stream<Field> configMaps() {
        return pod().items("volumes").stream()
                .flatMap(volume -> Stream.concat(
                        Stream.of(volume.at("configMap")),
                        volume.items("projected", "sources").stream().map(source -> source.at("configMap"))))
                .filter(configMap -> configMap.at("name").isPresent());
    }

    /** Whether its pods mount a ConfigMap, or have variables of it. */
    public boolean uses(Field configMap) {
        return configMapNames().anyMatch(configMap.name()::equals);
    }

    private Stream<String> configMapNames() {
        return Stream.of(
                        configMaps(),
                        container.items("envFrom").stream().map(source -> source.at("configMapRef")),
                        container.items("env").stream().map(variable -> variable.at("valueFrom", "configMapKeyRef")))
                .flatMap(references -> references)
                .map(Field::name);
    }

    /** A variable of the container, wherever it gets it from. */
    public Field variable(String name) {
        // Scripts often add to a variable that the container has: its own value says more.
        Map<String, Field> variables = Commands.of(this).variables();
        variables.putAll(Variables.fields(this));
        return variables.getOrDefault(name, container.at("env").named(name));
    }

    /** The value of a setting. */
    public Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key))
                .map(KafkaSettings::value)
                .map(this::expanded)
                .filter(value -> !value.isEmpty());
    }

    /** The different values that its pods have for a setting. A pod without the setting has the empty text. */
    public List<String> values(String key) {
        return isCollected()
                ? runningSettings.stream()
                        .map(pod -> pod.values().getOrDefault(key, ""))
                        .distinct()
                        .toList()
                : List.of(setting(key).orElse(""));
    }

    public boolean isController() {
        return setting("process.roles").orElse("").contains("controller");
    }

    public boolean isBroker() {
        return !isController() || setting("process.roles").orElse("").contains("broker");
    }

    /** Whether the input shows if it uses ZooKeeper or KRaft. If not, its image has a way of its own to write settings. */
    public boolean showsSettings() {
        return setting("zookeeper.connect").or(() -> setting("process.roles")).isPresent();
    }

    public boolean isWithZooKeeper() {
        return setting("zookeeper.connect").isPresent()
                && setting("process.roles").isEmpty();
    }

    /** Whether Kafka looks for ZooKeeper in its own pod. */
    public boolean hasZooKeeperInPod() {
        return isWithZooKeeper()
                && setting("zookeeper.connect")
                        .orElseThrow()
                        .matches("(localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|\\[::1])([:,/].*)?");
    }

    public Optional<ImageVersion> version() {
        return ImageVersion.of(this);
    }

    public Distribution distribution() {
        return Distribution.of(container);
    }

    /** A field of the security context of Kafka's container, which overrides the security context of the pod. */
    public Field securityContext(String key) {
        Field own = container.at("securityContext", key);
        return own.isPresent() ? own : pod().at("securityContext", key);
    }

    /** The user ID that the image declares, if the ID is known and is not root. */
    public Optional<Long> imageUser() {
        return switch (distribution()) {
            case BITNAMI -> Optional.of(1001L);
            case APACHE -> Optional.of(1000L);
            // Before Confluent Platform 6.0, the image ran as root.
            case CONFLUENT ->
                version().filter(version -> !version.isBefore(2, 6)).map(version -> 1000L);
            case SOLSSON, STRIMZI, WURSTMEISTER, OTHER -> Optional.empty();
        };
    }

    public KafkaListeners listeners() {
        return new KafkaListeners(this);
    }

    /** Whether ACLs restrict its clients. */
    public boolean hasAuthorizer() {
        return setting("authorizer.class.name").isPresent();
    }

    /** The addresses at which its pods look for the controllers; none with ZooKeeper. */
    public List<String> quorum() {
        return setting("controller.quorum.voters")
                .or(() -> setting("controller.quorum.bootstrap.servers"))
                .map(all -> List.of(all.split(" *, *")))
                .orElse(List.of());
    }

    /** Whether the controllers themselves decide who votes: no setting does, and brokers know only where to ask. */
    public boolean hasDynamicQuorum() {
        return setting("controller.quorum.bootstrap.servers").isPresent()
                && setting("controller.quorum.voters").isEmpty();
    }

    /** A value with those of the variables that it refers to. */
    public String expanded(String value) {
        return isCollected() ? value : Variables.of(this).expand(value);
    }

    /** The folders with records, in Kafka's order; where nobody names them, those of the image. */
    public List<String> logDirs() {
        String dirs = setting("log.dirs")
                .or(() -> setting("log.dir"))
                .orElse(expanded((isCollected() ? Distribution.APACHE : distribution()).logDir()));
        return Stream.of(dirs.split(",", -1)).map(String::strip).toList();
    }
}
