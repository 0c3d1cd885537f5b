package io.github.kafkak8s.chart.frame;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.containers.ClientPod;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.KafkaScripts;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.pod.CpuLimits;
import io.github.kafkak8s.resources.pod.SupportPod;
import io.github.kafkak8s.text.TextFile;

/** The pod that {@code helm test} starts: it produces a message and consumes it. Manifests have no such pod. */
public final class HelmTest {
    private static final String TLS = PodNames.TLS + "-" + TlsSecret.CLUSTER;
    private static final String COMMAND_CONFIG = "--command-config";

    private HelmTest() {}

    /** Builds the pod. If the cluster's pods log in to each other, this pod logs in as the cluster itself. */
    public static Pod of(KafkaCluster cluster) {
        Layout layout = Layout.of(cluster);
        PodSet brokers = layout.brokers();
        Resources resources = Resources.of(Cpu.millis(50), Size.mebibytes(320));
        ExtraContainer container = ExtraContainer.of(
                        "test",
                        brokers.image(),
                        CpuLimits.areNeeded(cluster) ? resources.cpuLimit(Cpu.cores(1)) : resources)
                .command("/bin/sh", "-c", script(layout))
                .env("BOOTSTRAP", server(layout))
                .env("KAFKA_HEAP_OPTS", "-Xmx128m")
                .env("LOG_DIR", "/tmp/logs")
                .mount(PodNames.TMP, "/tmp");
        ClientPod pod =
                new ClientPod(container, Additions.none().volume(PodVolume.emptyDir(PodNames.TMP, Size.mebibytes(32))));
        if (layout.hasLogins()) {
            InheritedLogins.variables(brokers).forEach(pod::env);
            pod.mountReadOnly(PodVolume.configMap(PodNames.CONFIG, brokers.configMap()), PodPaths.CONFIG_DIR);
        }
        if (layout.isEncrypted()) {
            pod.mountReadOnly(
                    PodVolume.secret(TLS, TlsSecret.clusterSecret(layout)),
                    TlsConfig.SECRETS_DIR + "/" + TlsSecret.CLUSTER);
        }
        PodTemplateSpec template = SupportPod.template(layout, Labels.TEST, pod.build(), "Never");
        ObjectMeta metadata = template.getMetadata();
        metadata.setName(cluster.name() + "-test");
        metadata.setNamespace(cluster.namespace().name());
        metadata.getAnnotations().put("helm.sh/hook", "test");
        metadata.getAnnotations().put("helm.sh/hook-delete-policy", "before-hook-creation,hook-succeeded");
        return new PodBuilder()
                .withMetadata(metadata)
                .withSpec(template.getSpec())
                .build();
    }

    /**
     * The option with which a console tool logs in, with a blank before it. Empty if no login is required. The image may contain an older
     * Kafka than the description, and only this option exists in all of Kafka 3.9 and 4.
     */
    private static String login(Layout layout, String tool) {
        return AdminConfig.option(layout.replication().get(0)).replace(COMMAND_CONFIG, "--" + tool + ".config");
    }

    /** The same for the notes. From Kafka 4.2 on, the tool would print a warning about that option, so the notes follow the image's tag. */
    static String loginInNotes(Layout layout, String tool) {
        return AdminConfig.option(layout.replication().get(0))
                .replace(
                        COMMAND_CONFIG,
                        "--{{ semverCompare \"<4.2.0\" $version | ternary \"" + tool
                                + ".config\" \"command-config\" }}");
    }

    /** The address of a client listener that the pod can use without a login. If there is none, the replication port of the first broker. */
    private static String server(Layout layout) {
        KafkaCluster cluster = layout.cluster();
        return layout.testedListener()
                .map(inside -> Names.bootstrapService(cluster) + "."
                        + cluster.namespace().name() + ".svc:" + inside.port())
                .orElseGet(() -> layout.brokers().hosts().get(0) + ":"
                        + layout.replication().get(0).port().number());
    }

    private static String script(Layout layout) {
        KafkaScripts scripts = layout.brokers().scripts();
        return TextFile.of(HelmTest.class, "helm-test.sh")
                .with("FOLDER", scripts.folder())
                .with("SUFFIX", scripts.suffix())
                .with("ADMIN_LOGIN", AdminConfig.option(layout.replication().get(0)))
                .with("PRODUCER_LOGIN", login(layout, "producer"))
                .with("CONSUMER_LOGIN", login(layout, "consumer"))
                .text();
    }
}
