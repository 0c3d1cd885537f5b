package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.Installations.Found;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.Place;
import java.util.stream.Collectors;

/** The steps to a new cluster next to the old one, whose records MirrorMaker copies. No command changes or deletes anything of the old one. */
public final class NewClusterPage {
    private final KafkaCluster cluster;
    private final Found old;
    private final MirrorMaker mirror;
    private final String manifests;
    private final String namespace;

    private NewClusterPage(KafkaCluster cluster, Found old, String rendered) {
        this.cluster = cluster;
        this.old = old;
        this.mirror = (MirrorMaker) cluster.companions().get(0);
        this.manifests = Shell.word(rendered + "/manifests");
        this.namespace = Shell.word(cluster.namespace().name());
    }

    /**
     * The page, up to its tables.
     *
     * @param rendered the folder with the manifests and the chart of the description
     */
    public static String of(KafkaCluster cluster, Found old, String rendered, LoginSteps logins, TopicSteps topics) {
        NewClusterPage page = new NewClusterPage(cluster, old, rendered);
        return page.introduction() + page.prepare(logins) + page.move() + topics.text(5);
    }

    private String introduction() {
        Layout layout = Layout.of(cluster);
        String listeners = layout.clientListeners().stream()
                .map(listener ->
                        "- `" + Names.bootstrapServers(layout, listener) + "` with `" + listener.protocol() + "`\n")
                .collect(Collectors.joining());
        return """
                # Moving to a new cluster: %1$s

                The description defines a new cluster next to `%2$s`. Kafka's MirrorMaker 2 copies the topics, their settings and the offsets of consumer
                groups while clients keep using the old cluster. Then all clients stop for a moment, and restart with a new address:

                %3$s
                %4$sRun all commands in your project folder.

                """.formatted(
                        cluster.name(),
                        old.name(),
                        listeners,
                        isFragile()
                                ? "**Do not restart the old pods until you have moved.** Their records are not on volume claims, and would be lost.\n\n"
                                : "");
    }

    private boolean isFragile() {
        return old instanceof Workloads running
                && running.brokers().stream()
                        .flatMap(set -> Place.of(set).stream())
                        .anyMatch(Place::isLostWithPod);
    }

    private String prepare(LoginSteps logins) {
        return """
                ## 1. Prepare

                Review the description. Check that its volumes can hold the records: each partition gets %1$s.

                %2$s%3$s%4$s""".formatted(
                        Layout.of(cluster).brokerCount() == 1 ? "one replica" : "up to three replicas",
                        security(),
                        logins.text(),
                        credentials());
    }

    private String security() {
        Layout layout = Layout.of(cluster);
        if (!layout.hasCertificates()) {
            return "";
        }
        return "The new cluster uses TLS wherever clients log in. Name your source of certificates in `security(…)`, and give its CA to the clients."
                + (layout.clientListeners().stream().anyMatch(Listener::isScram)
                        ? "\nKafka cannot copy SCRAM users. Create them again, as the generated README.md shows."
                        : "")
                + (layout.clientListeners().stream().anyMatch(listener -> listener.protocol() == SecurityProtocol.SSL)
                        ? "\nClients that log in with certificates need certificates from the new CA."
                        : "")
                + (layout.hasAcls()
                        ? "\nMirrorMaker copies no ACLs for writing or for consumer groups. Describe your clients as applications; see docs/topics.md."
                        : "")
                + "\n\n";
    }

    /** What MirrorMaker needs to read the old cluster. */
    private String credentials() {
        if (old instanceof Resource resource) {
            return mirror.login().isPresent() || mirror.clientCertificate().isPresent() ? kafkaUser(resource) : "";
        }
        String create = "kubectl create secret generic -n " + namespace + " ";
        String commands = mirror.authority()
                        .map(secret -> create + secret + " --from-file=ca.crt\n")
                        .orElse("")
                + mirror.clientCertificate()
                        .map(own -> create + own.secret() + " --from-file=tls.crt --from-file=tls.key\n")
                        .orElse("")
                + mirror.login()
                        .map(login -> create + login.secret() + " --from-file=password\n")
                        .orElse("");
        return commands.isEmpty()
                ? ""
                : """
                MirrorMaker is a client of the old cluster.%s%s%s Create its Secrets, and delete the files:

                ```sh
                %s```

                """.formatted(
                                mirror.authority().isPresent() ? " Save the old cluster's CA as `ca.crt`." : "",
                                mirror.clientCertificate().isPresent()
                                        ? " Save a client certificate as `tls.crt`, and its PKCS#8 key as `tls.key`."
                                        : "",
                                mirror.login().isPresent()
                                        ? "\nIn `login(…)` of the description, name a user who may read all topics and groups. Save that user's password as `password`."
                                        : "",
                                commands);
    }

    private String kafkaUser(Resource resource) {
        // Strimzi refuses a user with ACLs in a cluster without this authorizer.
        boolean acls =
                resource.object().text("spec", "kafka", "authorization", "type").equals("simple");
        return """
                MirrorMaker needs a user in the old cluster. Strimzi's User Operator creates this user and its Secret:

                ```sh
                kubectl apply -n %s -f - <<'END'
                apiVersion: %s
                kind: KafkaUser
                metadata:
                  name: %s
                  labels: {strimzi.io/cluster: "%s"}
                spec:
                  authentication: {type: %s}
                %sEND
                ```

                """.formatted(
                        namespace,
                        resource.object().text("apiVersion"),
                        mirror.login()
                                .map(MirrorMaker.Login::user)
                                .orElseGet(() ->
                                        mirror.clientCertificate().orElseThrow().secret()),
                        resource.name(),
                        mirror.login().isPresent() ? "scram-sha-512" : "tls",
                        acls ? """
                          authorization:
                            type: simple
                            acls:
                            - {resource: {type: topic, name: "*"}, operations: [Read, Describe, DescribeConfigs]}
                            - {resource: {type: group, name: "*"}, operations: [Describe]}
                            - {resource: {type: cluster}, operations: [Describe]}
                        """ : "");
    }

    private String move() {
        return """
                ## 2. Copy the records

                Create the new cluster with MirrorMaker. If the old cluster has NetworkPolicies, they must admit the pod `%1$s`.

                ```sh
                mvn kafka-k8s:generate
                kubectl apply --server-side -k %2$s
                kubectl rollout status -n %3$s statefulset/%5$s --timeout=30m
                kubectl rollout status -n %3$s deployment/%1$s --timeout=30m
                ```

                To see how far MirrorMaker is, run `kubectl exec -n %3$s deployment/%1$s -- sh %4$s status`.
                Fix its warnings, and continue when few records remain. While producers write, the two clusters are never equal.

                ## 3. Switch the clients

                Stop all producers. Let the consumers read the remaining records, and stop the consumers.
                The next command returns once the new cluster has every record and every group's offsets:

                ```sh
                kubectl exec -n %3$s deployment/%1$s -- sh %4$s wait
                ```

                Start the consumers with the new address, then the producers. Consumers may read some records again; the command says how many.
                Until a producer writes to the new cluster, you can go back by starting the clients with the old address.

                ## 4. Clean up

                - Remove `MirrorMaker` from the description, run `generate`, and apply the result. Without pruning, also run
                  `kubectl delete deployment,configmap,networkpolicy -n %3$s %1$s`.
                - If the tables below say to add a setting after the switch, add that setting to the description.
                - Once the clients work, delete the old cluster. Keep every Secret that the description refers to.
                """.formatted(
                        Names.companion(cluster, mirror.name()),
                        manifests,
                        namespace,
                        MirrorMaker.SCRIPT,
                        Layout.of(cluster).brokers().name());
    }
}
