package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Prometheus without the operator. It finds pods by their annotations, or by a PodMonitor. */
final class Prometheus {
    private static final String NAME = "prometheus";
    private static final String IMAGE =
            Optional.ofNullable(System.getenv("E2E_PROMETHEUS_IMAGE")).orElse("docker.io/prom/prometheus:v3.9.1");

    private static final String CONFIG = """
            global:
              scrape_interval: 5s
              evaluation_interval: 5s
            rule_files: [/etc/prometheus/rules.yml]
            scrape_configs:
            """;

    /** The job that the operator derives from a PodMonitor. Arguments: its namespace, its name, its labels, and its port. */
    private static final String POD_MONITOR = """
            - job_name: %1$s/%2$s
              kubernetes_sd_configs:
              - {role: pod, namespaces: {names: [%1$s]}, selectors: [{role: pod, label: '%3$s'}]}
              relabel_configs:
              - {action: drop, source_labels: [__meta_kubernetes_pod_phase], regex: (Failed|Succeeded)}
              - {action: keep, source_labels: [__meta_kubernetes_pod_container_port_name], regex: %4$s}
              - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
              - {source_labels: [__meta_kubernetes_pod_container_name], target_label: container}
              - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
              - {target_label: endpoint, replacement: %4$s}
            """;

    /** Lets Prometheus list the pods of another namespace. Arguments: that namespace, and the namespace of Prometheus. */
    private static final String ACCESS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: prometheus, namespace: %1$s}
            rules: [{apiGroups: [''], resources: [pods], verbs: [get, list, watch]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: prometheus, namespace: %1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus}
            subjects: [{kind: ServiceAccount, name: default, namespace: %2$s}]
            """;

    private static final String ANNOTATION = "prometheus.io/";

    private final String namespace;

    private Prometheus(String namespace) {
        this.namespace = namespace;
    }

    /**
     * Scrapes the pods of its own namespace that have the {@code prometheus.io} annotations.
     *
     * @param rules a file with groups of rules
     */
    static Prometheus start(String namespace, String rules) {
        Prometheus prometheus = new Prometheus(namespace);
        return prometheus.startWith(prometheus.annotatedPods(), rules);
    }

    /** Scrapes the pods that a PodMonitor selects. Fails if the PodMonitor has a field that this class does not translate. */
    static Prometheus start(String namespace, GenericKubernetesResource podMonitor, String rules) {
        Map<String, String> labels = podMonitor.get("spec", "selector", "matchLabels");
        String port = podMonitor.get("spec", "podMetricsEndpoints", 0, "port");
        assertThat(podMonitor.<Object>get("spec"))
                .isEqualTo(Map.of(
                        "selector", Map.of("matchLabels", labels),
                        "podMetricsEndpoints", List.of(Map.of("port", port))));
        String selector = labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
        String watched = podMonitor.getMetadata().getNamespace();
        Kubernetes.get()
                .client()
                .resourceList(ACCESS.formatted(watched, namespace))
                .create();
        return new Prometheus(namespace)
                .startWith(
                        POD_MONITOR.formatted(watched, podMonitor.getMetadata().getName(), selector, port), rules);
    }

    private Prometheus startWith(String job, String rules) {
        for (HasMetadata object : objects(CONFIG + job, rules)) {
            Kubernetes.get().client().resource(object).create();
        }
        pod().waitUntilReady(2, TimeUnit.MINUTES);
        return this;
    }

    /** For each target, its pod and the result of the last scrape, such as {@code orders-broker-0 up}. */
    List<String> targets() {
        return list(data("targets?state=active", "activeTargets"))
                .map(target -> (((Map<?, ?>) target.get("labels")).get("pod") + " " + target.get("health") + " "
                                + target.get("lastError"))
                        .strip())
                .toList();
    }

    /** For each rule, its name and the result of the last evaluation, such as {@code KafkaDiskFills ok inactive}. */
    List<String> rules() {
        return list(data("rules", "groups"))
                .flatMap(group -> list(group.get("rules")))
                .map(rule -> rule.get("name") + " " + rule.get("health") + " " + rule.get("state"))
                .toList();
    }

    /** Whether there is a series that an expression selects. */
    boolean has(String expression) {
        return !((List<?>) data("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8), "result"))
                .isEmpty();
    }

    /** The names of the alerts that people would hear of now. */
    Set<String> firing() {
        return list(data("alerts", "alerts"))
                .filter(alert -> "firing".equals(alert.get("state")))
                .map(alert -> (String) ((Map<?, ?>) alert.get("labels")).get("alertname"))
                .collect(Collectors.toSet());
    }

    private static Stream<Map<?, ?>> list(Object objects) {
        return ((List<?>) objects).stream().map(object -> (Map<?, ?>) object);
    }

    private Object data(String request, String field) {
        String answer =
                Command.run(pod(), NAME, "wget -qO- 'http://localhost:9090/api/v1/" + request + "'", Waits.SHORT_STEP);
        return ((Map<?, ?>) Serialization.unmarshal(answer, Map.class).get("data")).get(field);
    }

    private PodResource pod() {
        return Kubernetes.get().client().pods().inNamespace(namespace).withName(NAME);
    }

    /** Where it scrapes, with the labels that each way to find pods gives them. Pods of StatefulSets keep their names, and no address. */
    private String annotatedPods() {
        StringBuilder config = new StringBuilder("- job_name: annotated-pods\n  static_configs:\n");
        for (Pod pod :
                Kubernetes.get().client().pods().inNamespace(namespace).list().getItems()) {
            Map<String, String> annotations = pod.getMetadata().getAnnotations();
            if (annotations != null && "true".equals(annotations.get(ANNOTATION + "scrape"))) {
                String name = pod.getMetadata().getName();
                String host = pod.getSpec().getSubdomain() == null
                        ? pod.getStatus().getPodIP()
                        : name + "." + pod.getSpec().getSubdomain();
                config.append("  - targets: ['%s:%s']%n    labels: {namespace: %s, pod: %s}%n"
                        .formatted(host, annotations.get(ANNOTATION + "port"), namespace, name));
            }
        }
        return config.toString();
    }

    private List<HasMetadata> objects(String config, String rules) {
        return List.of(
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withData(Map.of("prometheus.yml", config, "rules.yml", rules))
                        .build(),
                new PodBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewSpec()
                        .withTerminationGracePeriodSeconds(1L)
                        .withNewSecurityContext()
                        .withRunAsNonRoot(true)
                        .withRunAsUser(1000L)
                        .withFsGroup(1000L)
                        .withNewSeccompProfile()
                        .withType("RuntimeDefault")
                        .endSeccompProfile()
                        .endSecurityContext()
                        .addNewContainer()
                        .withName(NAME)
                        .withImage(IMAGE)
                        .withResources(Requests.cpu())
                        .withArgs("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus")
                        .withNewSecurityContext()
                        .withAllowPrivilegeEscalation(false)
                        .withNewCapabilities()
                        .withDrop("ALL")
                        .endCapabilities()
                        .endSecurityContext()
                        .withNewReadinessProbe()
                        .withNewHttpGet()
                        .withPath("/-/ready")
                        .withNewPort(9090)
                        .endHttpGet()
                        .endReadinessProbe()
                        .addNewVolumeMount()
                        .withName("config")
                        .withMountPath("/etc/prometheus")
                        .endVolumeMount()
                        .addNewVolumeMount()
                        .withName("data")
                        .withMountPath("/prometheus")
                        .endVolumeMount()
                        .endContainer()
                        .addNewVolume()
                        .withName("config")
                        .withNewConfigMap()
                        .withName(NAME)
                        .endConfigMap()
                        .endVolume()
                        .addNewVolume()
                        .withName("data")
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .endVolume()
                        .endSpec()
                        .build());
    }
}
