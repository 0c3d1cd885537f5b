package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.resources.monitoring.MonitoringObjects;
import io.github.kafkak8s.resources.pod.QuotaLimits;
import io.github.kafkak8s.resources.provisioning.GeneratedCertificates;
import io.github.kafkak8s.resources.provisioning.Provisioners;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** All Kubernetes objects of a cluster. */
public final class ClusterResources {
    private ClusterResources() {}

    /** The objects of a valid description. */
    public static ResourceSet of(KafkaCluster cluster) {
        return ResourceSet.later(() -> {
            List<HasMetadata> objects = beforeDecorations(cluster).objects();
            objects.forEach(object -> QuotaLimits.complete(cluster, object));
            return objects;
        });
    }

    /** The same before {@link QuotaLimits}. */
    public static ResourceSet beforeDecorations(KafkaCluster cluster) {
        List<HasMetadata> objects = new ArrayList<>(Namespaces.of(cluster));
        objects.addAll(StorageClasses.of(cluster));
        Layout layout = Layout.of(cluster);
        objects.addAll(CertificateRequests.of(layout));
        objects.addAll(GeneratedCertificates.of(layout));
        for (PodSet podSet : layout.podSets()) {
            SortedMap<String, String> files = ConfigFiles.of(podSet);
            objects.addAll(PersistentVolumes.of(podSet));
            objects.addAll(PersistentVolumeClaims.objects(podSet));
            if (podSet.createsServiceAccount()) {
                objects.add(ServiceAccounts.of(podSet));
            }
            objects.add(ConfigMaps.of(podSet, files));
            objects.add(Services.headless(podSet));
            if (cluster.pods().disruptionBudgets() && podSet.pool().isEmpty()) {
                objects.add(DisruptionBudgets.of(podSet));
            }
            objects.add(StatefulSets.of(podSet, files));
            if (cluster.networking().networkPolicies()) {
                objects.addAll(NetworkPolicies.of(podSet));
            }
        }
        objects.addAll(EgressPolicies.of(layout));
        objects.addAll(NodeReaders.of(layout));
        objects.add(Services.bootstrap(layout.brokers()));
        objects.addAll(OutsideAccess.of(layout));
        objects.addAll(Provisioners.of(layout));
        objects.addAll(CompanionObjects.of(layout));
        objects.addAll(MonitoringObjects.of(layout));
        objects.forEach(object -> Services.addIpFamilies(object, cluster.networking()));
        if (!cluster.metadata().annotations().isEmpty()) {
            objects.forEach(object -> Meta.annotate(object, cluster.metadata().annotations()));
        }
        return ResourceSet.of(objects);
    }
}
