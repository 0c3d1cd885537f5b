package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.GroupChanges;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.ValueBuilder;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Containers;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.pods.JvmRules;
import io.github.kafkak8s.check.pods.MountRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.records.Copy;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What users of Helm expect of every chart: added containers and volumes, JVM options, ephemeral storage, IDs and the ServiceAccount. */
final class PodExtrasSwitch implements Switch {
    private static final Set<PodSet.Kind> ALL = EnumSet.allOf(PodSet.Kind.class);

    @Override
    public List<Obstacle> obstacles() {
        return List.of(Obstacle.POOLS);
    }

    /** This switch has no flag. Each of its values is empty by default. */
    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        return cluster;
    }

    @Override
    public void rows(Rows rows, KafkaCluster fully) {
        Layout layout = Layout.of(fully);
        PodExtras.of(layout).forEach(extras -> extras.rows(rows));
        if (fully.brokers().pods().names().serviceAccount().isEmpty()) {
            serviceAccount(rows.before("serviceAccount").in("serviceAccount."));
        }
        PodSecurity described = fully.brokers().pods().security();
        boolean isShared = layout.podSets().stream()
                .allMatch(podSet -> podSet.group().pods().security().equals(described));
        if (isShared
                && Stream.of(described.user(), described.group(), described.fsGroup())
                        .allMatch(Optional::isPresent)) {
            // Before openshift, which removes the IDs.
            Rows ids = rows.before("openshift").in("podSecurityContext.");
            id(
                    ids.at("runAsUser", "user ID")
                            .probes(2001L, 2002L)
                            .doc(
                                    "User ID of all containers. On a running cluster, change it only together with fsGroup."),
                    1,
                    described,
                    PodSecurity::user);
            id(
                    ids.at("runAsGroup", "group ID").probes(3001L, 3002L).doc("Group ID of all containers."),
                    0,
                    described,
                    PodSecurity::group);
            id(
                    ids.at("fsGroup", "group of the volumes")
                            .probes(4001L, 4002L)
                            .doc("Group ID that owns the volumes."),
                    0,
                    described,
                    PodSecurity::fsGroup);
        }
    }

    private static void serviceAccount(Rows rows) {
        rows.at("create", "ServiceAccount")
                .doc(
                        "Whether to create the ServiceAccount. If false, the brokers use the existing one in name, or else the namespace's default.")
                .enabled(before -> before.brokers(before.brokers().existingServiceAccount("default")));
        rows.at("name", "name of the ServiceAccount")
                .doc("Name of the ServiceAccount. Empty means the name of the brokers' StatefulSet.")
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("account-a", "account-b.example")
                .text(
                        Type.OPTIONAL,
                        "",
                        (before, name) -> before.brokers(
                                Layout.of(before).brokers().createsServiceAccount()
                                        ? before.brokers().serviceAccountName(name)
                                        : before.brokers().existingServiceAccount(name)));
    }

    private static void id(
            ValueBuilder row, long least, PodSecurity described, Copy.Component<PodSecurity, Optional<Long>> id) {
        row.schema(Schemas.integer(least, Integer.MAX_VALUE))
                .integer(
                        id.apply(described).orElseThrow(),
                        (before, number) -> GroupChanges.changeAll(
                                before,
                                ALL,
                                pods -> pods.security(Copy.with(pods.security(), id, Optional.of((long) number)))));
    }

    @Override
    public Map<String, String> sections() {
        return Map.of(
                "podSecurityContext",
                "IDs of all pods. The other security settings are fixed, and meet the Pod Security Standard restricted.");
    }

    @Override
    public void derived(DerivedRows rows) {
        if (rows.isValue("serviceAccount.name")) {
            rows.add(
                    rows.include("serviceAccount", "$"),
                    "name of the ServiceAccount",
                    Type.TEXT,
                    Use.CONTENT,
                    layout -> layout.brokers().serviceAccount());
        }
        PodExtras.of(Layout.of(rows.cluster())).forEach(extras -> extras.derived(rows));
    }

    @Override
    public void variables(Variables variables) {
        Map<String, Object> context = variables.ofTemplates();
        context.put(
                "extras",
                PodExtras.of(variables.on()).stream().map(PodExtras::variables).toList());
        context.put(
                "extraRules",
                Map.of(
                        "containers", String.join("|", new TreeSet<>(PodNames.CONTAINERS)),
                        "volumes", PodNames.VOLUMES.pattern(),
                        "ofRuntime", MountRules.OF_RUNTIME,
                        "options", JvmRules.REFUSED,
                        "secretName", SecretPatterns.NAME,
                        "harmless", SecretPatterns.HARMLESS,
                        "cpu", Containers.CPU));
    }
}
