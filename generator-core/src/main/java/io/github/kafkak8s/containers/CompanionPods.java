package io.github.kafkak8s.containers;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.model.pod.EnvironmentReference;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.scripts.CopyScript;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds the containers, volumes and files of companions, both for sidecars in broker pods and for companions' own pods. */
public final class CompanionPods {
    private static final String CREDENTIALS = "credentials";

    private CompanionPods() {}

    /** The companions that run as sidecars in the pods of a set. */
    public static List<Companion<?>> beside(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER
                ? podSet.cluster().companions().stream()
                        .filter(Companion::isSidecar)
                        .toList()
                : List.of();
    }

    /** The companions that run in their own pods. */
    public static List<Companion<?>> apart(Layout layout) {
        return layout.cluster().companions().stream()
                .filter(companion -> !companion.isSidecar())
                .toList();
    }

    /** The container that a companion adds to each broker pod. */
    public static Additions sidecar(Layout layout, Companion<?> companion) {
        return Additions.none().container(container(layout, companion));
    }

    /** The container and the volumes of a companion's own pod. */
    public static Additions pod(Layout layout, Companion<?> companion) {
        ExtraContainer container = container(layout, companion).mount(PodNames.TMP, "/tmp");
        Additions volumes = Additions.none().volume(PodVolume.emptyDir(PodNames.TMP, Size.mebibytes(128)));
        if (!files(layout, companion).isEmpty()) {
            volumes = volumes.volume(
                    PodVolume.configMap(PodNames.CONFIG, Names.companion(layout.cluster(), companion.name())));
        }
        ClientPod pod = new ClientPod(container, volumes);
        Login login = Login.of(layout, companion);
        if (login.isNeeded()) {
            pod.mountReadOnly(PodVolume.secret(CREDENTIALS, login.secret()), ClusterAccess.CREDENTIALS);
        }
        if (companion instanceof MirrorMaker mirror) {
            MirrorPod.addSecrets(layout, mirror, pod);
        }
        return pod.build();
    }

    public static SortedMap<String, String> files(Layout layout, Companion<?> companion) {
        SortedMap<String, String> files = companion instanceof MirrorMaker mirror
                ? MirrorPod.files(layout, mirror)
                : new TreeMap<>(companion.files(DerivedAccess.of(layout, companion)));
        // A sidecar finds the script among the broker's files.
        if (!companion.isSidecar() && files.values().stream().anyMatch(text -> text.contains(CopyScript.FILE))) {
            files.put(
                    CopyScript.FILE,
                    CopyScript.ofClients(layout.cluster(), Names.companion(layout.cluster(), companion.name())));
        }
        return files;
    }

    /** The Secrets that the user must create for companions, by name, each with its required keys. */
    public static SortedMap<String, SortedSet<String>> secrets(Layout layout) {
        SortedMap<String, SortedSet<String>> secrets = new TreeMap<>();
        for (Companion<?> companion : layout.cluster().companions()) {
            Environment environment = container(layout, companion).environment();
            environment.secrets().forEach(secret -> secrets.computeIfAbsent(secret, name -> new TreeSet<>()));
            environment.references().stream()
                    .map(EnvironmentReference::source)
                    .filter(EnvironmentSource.SecretKey.class::isInstance)
                    .map(EnvironmentSource.SecretKey.class::cast)
                    .forEach(source -> secrets.computeIfAbsent(source.secret(), name -> new TreeSet<>())
                            .add(source.key()));
            secrets.remove(Login.of(layout, companion).secret());
        }
        MirrorPod.of(layout).stream()
                .flatMap(mirror -> MirrorPod.keys(mirror).stream())
                .forEach(key -> secrets.computeIfAbsent(key.getKey(), name -> new TreeSet<>())
                        .add(key.getValue()));
        return secrets;
    }

    /** The reasons why a companion cannot run with this cluster. */
    public static List<String> problems(Layout layout, Companion<?> companion) {
        return companion.problems(DerivedAccess.of(layout, companion));
    }

    private static ExtraContainer container(Layout layout, Companion<?> companion) {
        ExtraContainer container = companion.container(
                ExtraContainer.of(
                        companion.name(),
                        companion.settings().image(),
                        companion.settings().resources()),
                DerivedAccess.of(layout, companion));
        return files(layout, companion).isEmpty()
                ? container
                : container.mountReadOnly(PodNames.CONFIG, PodPaths.CONFIG_DIR);
    }
}
