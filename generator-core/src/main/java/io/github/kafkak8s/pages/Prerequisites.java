package io.github.kafkak8s.pages;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.ServiceMesh;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.Workload;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the objects and operators that must exist before the manifests are applied, such as Secrets and StorageClasses. */
final class Prerequisites {
    /** The first item has this phrase if the manifests create the namespace. */
    static final String CREATED = "which these manifests create";

    private final Set<String> inNamespace = new TreeSet<>();
    private final Set<String> inCluster = new TreeSet<>();

    private final KubernetesVersion kubernetes;

    private Prerequisites(KubernetesVersion kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** One list item for each prerequisite. Optional references are left out. */
    static List<String> of(Layout layout, List<Workload> workloads, ResourceSet resources) {
        Prerequisites needed = new Prerequisites(layout.cluster().kubernetes());
        for (Workload workload : workloads) {
            needed.pod(new Part(Yaml.tree(workload.pod())));
            workload.claims().forEach(needed::storageClass);
        }
        for (HasMetadata object : resources.objects()) {
            if (object instanceof PersistentVolumeClaim claim) {
                needed.storageClass(claim);
            }
        }
        for (HasMetadata object : resources.objects()) {
            String made = named(object.getKind(), object.getMetadata().getName());
            needed.inNamespace.remove(made);
            needed.inCluster.remove(made);
            if (object.getApiVersion().startsWith("monitoring.coreos.com/")) {
                needed.inCluster.add("the Prometheus operator");
            }
        }
        for (TlsSecret secret : TlsSecret.of(layout)) {
            secret.issuer().ifPresent(issuer -> needed.certManager(secret, issuer));
        }
        for (Listener listener : layout.clientListeners()) {
            Outside.gateway(listener).ifPresent(gateway -> {
                needed.inCluster.add("the Gateway API with TLSRoute");
                needed.inCluster.add(named("Gateway", gateway.name())
                        + gateway.namespace()
                                .map(other -> " in the namespace `" + other + "`")
                                .orElse(""));
            });
        }
        ServiceMesh mesh = layout.cluster().networking().mesh();
        if (mesh != ServiceMesh.NONE) {
            needed.inCluster.add("the service mesh `" + mesh + "`");
        }
        return needed.items(layout);
    }

    private List<String> items(Layout layout) {
        Namespace namespace = layout.cluster().namespace();
        List<String> items = new ArrayList<>();
        if (!inNamespace.isEmpty()) {
            items.add("in the namespace `" + namespace.name() + "`, "
                    + (namespace.created() ? CREATED : "which must exist first") + ": "
                    + String.join(", ", inNamespace));
        }
        if (!inCluster.isEmpty()) {
            items.add("in the Kubernetes cluster: " + String.join(", ", inCluster));
        }
        for (Login login : layout.logins()) {
            if (login.hasOwnNamespace() || login.sourceSecret().isPresent()) {
                items.add(login.sourceSecret()
                                .map(secret -> named("Secret", secret) + " in ")
                                .orElse("") + "the namespace `" + login.namespace() + "`, for `"
                        + login.application().name() + "`");
            }
        }
        layout.externalZooKeeper().ifPresent(servers -> items.add(zooKeeper(servers, namespace)));
        layout.clientListeners().stream()
                .flatMap(listener -> listener.tokens().stream())
                .flatMap(tokens -> tokens.jwks().stream())
                .distinct()
                .forEach(url -> items.add(
                        "the signing keys for access tokens at `" + url + "` (brokers do not start without them)"));
        return items;
    }

    private static String zooKeeper(String servers, Namespace namespace) {
        boolean service = Arrays.stream(servers.split("/", 2)[0].split(","))
                .anyMatch(host -> !host.contains(".") && !host.startsWith("["));
        return "a running ZooKeeper at `" + servers + "`"
                + (service
                        ? "; a host name without dots refers to a Service in the namespace `" + namespace.name() + "`"
                        : "")
                + (service && namespace.created() ? ", where pods must satisfy Pod Security `restricted`" : "");
    }

    private void certManager(TlsSecret secret, Certificates.Issued issuer) {
        inNamespace.remove(named("Secret", secret.name()));
        inCluster.add("cert-manager");
        (issuer.clusterIssuer() ? inCluster : inNamespace)
                .add(named(issuer.clusterIssuer() ? "ClusterIssuer" : "Issuer", issuer.issuer()));
    }

    private void pod(Part pod) {
        pod.at("imagePullSecrets").items().forEach(secret -> inNamespace("Secret", secret, "name"));
        for (Part volume : pod.at("volumes").items()) {
            inNamespace("ConfigMap", volume.at("configMap"), "name");
            inNamespace("Secret", volume.at("secret"), "secretName");
            inNamespace("PersistentVolumeClaim", volume.at("persistentVolumeClaim"), "claimName");
            if (!volume.at("image").isEmpty()) {
                inCluster.add("a container runtime with image volumes");
                featureGate("ImageVolume", KubernetesVersion.V1_35);
            }
        }
        Stream.of("initContainers", "containers")
                .flatMap(kind -> pod.at(kind).items().stream())
                .forEach(this::container);
        inCluster("PriorityClass", pod.at("priorityClassName").text());
        inCluster("RuntimeClass", pod.at("runtimeClassName").text());
        inCluster("scheduler", pod.at("schedulerName").text());
    }

    private void container(Part container) {
        for (Part variable : container.at("env").items()) {
            inNamespace("Secret", variable.at("valueFrom", "secretKeyRef"), "name");
            inNamespace("ConfigMap", variable.at("valueFrom", "configMapKeyRef"), "name");
        }
        for (Part source : container.at("envFrom").items()) {
            inNamespace("Secret", source.at("secretRef"), "name");
            inNamespace("ConfigMap", source.at("configMapRef"), "name");
        }
    }

    private void storageClass(PersistentVolumeClaim claim) {
        Part spec = new Part(Yaml.tree(claim)).at("spec");
        inCluster("StorageClass", spec.at("storageClassName").text());
        if (!spec.at("volumeAttributesClassName").isEmpty()) {
            inCluster(
                    "VolumeAttributesClass",
                    spec.at("volumeAttributesClassName").text());
            featureGate("VolumeAttributesClass", KubernetesVersion.V1_34);
        }
    }

    private void featureGate(String name, KubernetesVersion onByDefault) {
        if (kubernetes.minor() < onByDefault.minor()) {
            inCluster.add(named("the feature gate", name) + " (on by default from Kubernetes " + onByDefault + ")");
        }
    }

    private void inNamespace(String kind, Part reference, String name) {
        if (!reference.isEmpty() && !reference.at("optional").text().equals("true")) {
            inNamespace.add(named(kind, reference.at(name).text()));
        }
    }

    /** An empty name is no prerequisite, because Kubernetes then uses its default class, or no class. */
    private void inCluster(String kind, String name) {
        if (!name.isEmpty()) {
            inCluster.add(named(kind, name));
        }
    }

    private static String named(String kind, String name) {
        return kind + " `" + name + "`";
    }
}
