package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.api.model.rbac.SubjectBuilder;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import java.util.List;

/** What lets the init containers of brokers read nodes, where they have to: nothing else, and nobody else. */
final class NodeReaders {
    private NodeReaders() {}

    static List<HasMetadata> of(Layout layout) {
        if (!Racks.readNodes(layout.cluster())) {
            return List.of();
        }
        HasMetadata role = new ClusterRoleBuilder()
                .withMetadata(meta(layout))
                .addNewRule()
                .withApiGroups("")
                .withResources("nodes")
                .withVerbs("get")
                .endRule()
                .build();
        HasMetadata binding = new ClusterRoleBindingBuilder()
                .withMetadata(meta(layout))
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", Names.nodeReader(layout.cluster()))
                .withSubjects(layout.allBrokers().stream()
                        .filter(brokers -> Racks.kubectl(brokers).isPresent())
                        .map(NodeReaders::subject)
                        .toList())
                .build();
        return List.of(role, binding);
    }

    /** Without a namespace: both belong to the whole Kubernetes cluster. */
    private static ObjectMeta meta(Layout layout) {
        return new ObjectMetaBuilder()
                .withName(Names.nodeReader(layout.cluster()))
                .withLabels(Labels.of(layout.brokers()))
                .build();
    }

    private static Subject subject(PodSet brokers) {
        return new SubjectBuilder()
                .withKind("ServiceAccount")
                .withName(brokers.serviceAccount())
                .withNamespace(brokers.cluster().namespace().name())
                .build();
    }
}
