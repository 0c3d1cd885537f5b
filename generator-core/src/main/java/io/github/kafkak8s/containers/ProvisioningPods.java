package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.provisioning.RebalancingFile;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.scripts.CopyScript;
import java.util.Comparator;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the pods that run the provisioner's jar. The jar uses the JVM and Kafka's libraries from the brokers' image. */
public final class ProvisioningPods {
    private static final String FOLDER = "/etc/kafka-provisioning/";
    private static final String TOPICS = "topics";
    private static final String APPLICATIONS = "applications";
    private static final String TOKEN = "token";
    private static final String CREDENTIALS = "credentials";
    private static final String PACKAGE = "io.github.kafkak8s.provisioner.";

    private ProvisioningPods() {}

    /** The name of the ConfigMap with the provisioner's jar and its settings. */
    public static String program(Layout layout) {
        return Names.topics(layout.cluster()) + "-program";
    }

    /** The name of the ConfigMap with a file for each topic. */
    public static String topics(Layout layout) {
        return Names.topics(layout.cluster());
    }

    /** The name of the ConfigMap with a file for each application. */
    public static String applications(Layout layout) {
        return layout.cluster().name() + "-" + APPLICATIONS;
    }

    /** The files next to the provisioner's jar, by file name. */
    public static SortedMap<String, String> files(Layout layout) {
        SortedMap<String, String> files = new TreeMap<>();
        // While brokers start, Kafka's clients warn of each attempt to connect. The program itself prints text.
        files.put(
                LoggingConfig.file(layout.cluster()),
                LoggingConfig.of(layout.cluster().logLevel(LogLevel.ERROR).logFormat(LogFormat.TEXT)));
        if (layout.hasLogins()) {
            files.put(AdminConfig.FILE, AdminConfig.of(layout.brokers()));
        }
        KafkaCluster cluster = layout.cluster();
        files.put(
                CopyScript.FILE,
                CopyScript.ofClients(
                        cluster, Names.topics(cluster), Names.certificates(cluster), Names.testClients(cluster)));
        files.putAll(RebalancingFile.of(layout));
        files.putAll(FeaturesFile.of(layout));
        return files;
    }

    /** The pod that creates and updates topics, users and Secrets, or only compares them with the description. */
    public static Additions provisioner(Layout layout, boolean compares) {
        ClientPod pod = withTopics(
                layout, administrator(layout, compares ? "verify" : "apply").env("TOOL", tool(layout)));
        if (!layout.logins().isEmpty()) {
            pod.mountReadOnly(PodVolume.configMap(APPLICATIONS, applications(layout)), FOLDER + APPLICATIONS);
            pod.mountReadOnly(PodVolume.serviceAccountToken(TOKEN), PodVolume.TOKEN_DIR);
        }
        Set<String> authorities = layout.logins().stream()
                .filter(login -> login.issuer().isEmpty())
                .map(login -> login.listener().name())
                .collect(Collectors.toSet());
        pod.logInAsCluster(layout, authorities);
        return pod.build();
    }

    /** The pod that moves replicas. It reads the topics' files for their replication factors. */
    public static Additions mover(Layout layout) {
        ClientPod pod = withTopics(layout, administrator(layout, "rebalance"));
        pod.logInAsCluster(layout, Set.of());
        return pod.build();
    }

    /** The pod that issues and renews a generated certificate. */
    public static Additions renewal(Layout layout) {
        return volumes(layout)
                .volume(PodVolume.serviceAccountToken(TOKEN))
                .container(CopyScript.inJob(container(layout, Labels.CERTIFICATES, "certificates.Renewal"))
                        .env("HOSTS", String.join(" ", TlsSecret.inside(layout)))
                        .env("OTHER_HOSTS", otherHosts(layout))
                        .env("CA_SECRET", Names.authority(layout.cluster()))
                        .env("TLS_SECRET", TlsSecret.clusterSecret(layout))
                        .env("SUBJECT", TlsSecret.subject(layout.cluster()).orElseThrow())
                        .mountReadOnly(TOKEN, PodVolume.TOKEN_DIR));
    }

    /** The hosts of a generated certificate that are outside Kubernetes' DNS. Names come before IP addresses, as in a chart. */
    public static String otherHosts(Layout layout) {
        return Stream.concat(Stream.of("localhost"), TlsSecret.outside(layout, TlsSecret.CLUSTER).stream())
                .sorted(Comparator.comparing(TlsSecret::isIpAddress))
                .collect(Collectors.joining(" "));
    }

    private static ExtraContainer administrator(Layout layout, String command) {
        ExtraContainer container = CopyScript.inJob(container(layout, Labels.TOPICS, "Provisioner", command))
                .env("BOOTSTRAP_SERVERS", brokers(layout));
        return layout.hasLogins()
                ? container.env("ADMIN_CONFIG", PodPaths.CONFIG_DIR + "/" + AdminConfig.FILE)
                : container;
    }

    private static ClientPod withTopics(Layout layout, ExtraContainer container) {
        ClientPod pod = new ClientPod(container, volumes(layout));
        if (!layout.cluster().provisioning().topics().isEmpty()) {
            pod.mountReadOnly(PodVolume.configMap(TOPICS, topics(layout)), FOLDER + TOPICS);
        }
        return pod;
    }

    /** The pod with a producer and a consumer that never stop. */
    public static Additions testClients(Layout layout, Login login, String topic) {
        // An application may use the consumer group that is named after it.
        String group = login.application().name();
        return volumes(layout)
                .volume(PodVolume.secret(CREDENTIALS, login.secret()))
                .container(container(layout, "producer", "TestClient", "producer", topic)
                        .mountReadOnly(CREDENTIALS, ClusterAccess.CREDENTIALS))
                .container(container(layout, "consumer", "TestClient", "consumer", topic, group)
                        .mountReadOnly(CREDENTIALS, ClusterAccess.CREDENTIALS));
    }

    private static ExtraContainer container(Layout layout, String name, String program, String... arguments) {
        PodSet brokers = layout.brokers();
        return ExtraContainer.of(name, brokers.image(), Resources.of(Cpu.millis(100), Size.mebibytes(384)))
                .command(brokers.scripts().path("kafka-run-class"), PACKAGE + program)
                .args(arguments)
                .env("CLASSPATH", PodPaths.CONFIG_DIR + "/" + ProgramJar.PROVISIONER.file())
                .env("KAFKA_HEAP_OPTS", "-Xmx192m")
                .env(LoggingConfig.VARIABLE, LoggingConfig.option(layout.cluster()))
                // Kafka's scripts create this directory at each call.
                .env("LOG_DIR", "/tmp/logs")
                .mountReadOnly(PodNames.CONFIG, PodPaths.CONFIG_DIR)
                .mount(PodNames.TMP, "/tmp");
    }

    private static Additions volumes(Layout layout) {
        return Additions.none()
                .volume(PodVolume.configMap(PodNames.CONFIG, program(layout)))
                .volume(PodVolume.emptyDir(PodNames.TMP, Size.mebibytes(32)));
    }

    /** The command that the provisioner's messages suggest. The provisioner replaces {@code %s} with the name of a tool. */
    private static String tool(Layout layout) {
        PodSet brokers = layout.brokers();
        return "kubectl -n " + layout.cluster().namespace().name() + " exec " + brokers.pod(0) + " -- "
                + brokers.scripts().path("kafka-%s") + " " + AdminConfig.server(layout);
    }

    /**
     * The replication addresses of all brokers. The provisioner waits for as many brokers as the list has. Client listeners may reject the
     * provisioner, or advertise addresses outside Kubernetes.
     */
    public static String brokers(Layout layout) {
        int port = layout.replication().get(0).port().number();
        return layout.allBrokers().stream()
                .flatMap(brokers -> brokers.hosts().stream())
                .map(host -> host + ":" + port)
                .collect(Collectors.joining(","));
    }
}
