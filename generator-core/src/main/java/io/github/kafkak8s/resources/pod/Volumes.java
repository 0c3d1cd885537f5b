package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.ExistingClaim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Volumes of the pods and where the main container sees them. */
public final class Volumes {
    /** The least that Kubernetes allows; the kubelet renews it. */
    private static final long TOKEN_SECONDS = 600;

    private Volumes() {}

    /** The volumes of a pod set, without those that features and users add. */
    public static List<Volume> of(PodSet podSet) {
        List<Volume> volumes = new ArrayList<>();
        volumes.add(of(PodVolume.configMap(PodNames.CONFIG, podSet.configMap())));
        for (DataVolume data : DataVolume.of(podSet)) {
            if (data.volume() instanceof EmptyDir emptyDir) {
                volumes.add(emptyDir(data.name(), emptyDir));
            } else if (data.volume() instanceof ExistingClaim existing) {
                volumes.add(of(PodVolume.claim(data.name(), existing.claimName())));
            }
        }
        if (podSet.isKafka()) {
            volumes.add(of(PodVolume.emptyDir(PodNames.RUN, Size.mebibytes(16))));
        }
        if (podSet.mountsCertificates()) {
            secrets(podSet)
                    .forEach(secret ->
                            volumes.add(of(podSet.layout(), PodVolume.secret(secret.volume(), secret.name()))));
            // Kafka finds each key there in one file with its certificates. In memory, since no key may be on a disk.
            volumes.add(emptyDir(
                    PodNames.TLS,
                    Storage.emptyDir().medium(EmptyDir.Medium.MEMORY).sizeLimit(Size.mebibytes(1))));
        }
        volumes.add(of(PodVolume.emptyDir(PodNames.TMP, Size.mebibytes(100))));
        return volumes;
    }

    public static List<VolumeMount> mounts(PodSet podSet) {
        List<VolumeMount> mounts = new ArrayList<>();
        mounts.add(mount(PodNames.CONFIG, PodPaths.CONFIG_DIR, true));
        if (podSet.isKafka()) {
            DataVolume.of(podSet).forEach(data -> mounts.add(mount(data.name(), data.mountPath(), false)));
            mounts.add(mount(PodNames.RUN, PodPaths.RUN_DIR, false));
        } else {
            // Both from the one claim: a transaction log on an image's own volume would be lost with the pod.
            for (String folder : List.of(PodNames.DATA, "datalog")) {
                VolumeMount mount = mount(DataVolume.ofRecords(podSet).get(0).name(), "/" + folder, false);
                mount.setSubPath(folder);
                mounts.add(mount);
            }
        }
        if (podSet.mountsCertificates()) {
            secrets(podSet)
                    .forEach(secret ->
                            mounts.add(mount(secret.volume(), TlsConfig.SECRETS_DIR + "/" + secret.owner(), true)));
            mounts.add(mount(PodNames.TLS, TlsConfig.STORES_DIR, false));
        }
        mounts.add(mount(PodNames.TMP, "/tmp", false));
        return mounts;
    }

    /** Controllers have no listener for clients. */
    private static Stream<TlsSecret> secrets(PodSet podSet) {
        return TlsSecret.of(podSet.layout()).stream()
                .filter(secret ->
                        podSet.kind() == PodSet.Kind.BROKER || secret.owner().equals(TlsSecret.CLUSTER));
    }

    static VolumeMount mount(String volume, String path, boolean readOnly) {
        return new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(path)
                .withReadOnly(readOnly ? true : null)
                .build();
    }

    /** The same as {@link #of(PodVolume)}, but a pod waits for a generated certificate, whose Secret is empty at first. */
    static Volume of(Layout layout, PodVolume described) {
        Volume volume = of(described);
        if (described instanceof PodVolume.OfSecret of
                && layout.generatesCertificates()
                && of.secret().equals(TlsSecret.clusterSecret(layout))) {
            volume.getSecret()
                    .setItems(Stream.of("ca.crt", "tls.crt", "tls.key")
                            .map(key -> new KeyToPath(key, null, key))
                            .collect(Collectors.toCollection(ArrayList::new)));
        }
        return volume;
    }

    /** A volume that the generator, a feature or a user describes. */
    public static Volume of(PodVolume described) {
        if (described instanceof PodVolume.Scratch scratch) {
            return emptyDir(scratch.name(), Storage.emptyDir().sizeLimit(scratch.sizeLimit()));
        }
        VolumeBuilder volume = new VolumeBuilder().withName(described.name());
        if (described instanceof PodVolume.OfConfigMap of) {
            return volume.withNewConfigMap()
                    .withName(of.configMap())
                    .endConfigMap()
                    .build();
        }
        if (described instanceof PodVolume.OfSecret of) {
            return volume.withNewSecret()
                    .withSecretName(of.secret())
                    .endSecret()
                    .build();
        }
        if (described instanceof PodVolume.OfClaim of) {
            return volume.withNewPersistentVolumeClaim()
                    .withClaimName(of.claim())
                    .endPersistentVolumeClaim()
                    .build();
        }
        if (described instanceof PodVolume.OfImage of) {
            return volume.withNewImage()
                    .withReference(of.image().reference())
                    .withPullPolicy(of.image().pullPolicy().toString())
                    .endImage()
                    .build();
        }
        return volume.withProjected(token()).build();
    }

    private static Volume emptyDir(String name, EmptyDir described) {
        return new VolumeBuilder()
                .withName(name)
                .withNewEmptyDir()
                .withMedium(described.medium() == EmptyDir.Medium.MEMORY ? "Memory" : null)
                .withSizeLimit(described
                        .sizeLimit()
                        .map(Size::toString)
                        .map(Quantity::new)
                        .orElse(null))
                .endEmptyDir()
                .build();
    }

    /** What {@code automountServiceAccountToken} would mount in every container of the pod. */
    private static ProjectedVolumeSource token() {
        return new ProjectedVolumeSourceBuilder()
                .addNewSource()
                .withNewServiceAccountToken()
                .withExpirationSeconds(TOKEN_SECONDS)
                .withPath("token")
                .endServiceAccountToken()
                .endSource()
                .addNewSource()
                .withNewConfigMap()
                .withName("kube-root-ca.crt")
                .addNewItem()
                .withKey("ca.crt")
                .withPath("ca.crt")
                .endItem()
                .endConfigMap()
                .endSource()
                .addNewSource()
                .withNewDownwardAPI()
                .addNewItem()
                .withPath("namespace")
                .withNewFieldRef()
                .withFieldPath("metadata.namespace")
                .endFieldRef()
                .endItem()
                .endDownwardAPI()
                .endSource()
                .build();
    }
}
