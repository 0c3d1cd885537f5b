package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.MirrorProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.scripts.MirrorScript;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files and Secrets that only MirrorMaker's pod needs. Like the Job for topics, MirrorMaker logs in as the cluster itself. */
public final class MirrorPod {
    private MirrorPod() {}

    /** The cluster's MirrorMaker, if it has one. */
    public static Optional<MirrorMaker> of(Layout layout) {
        return layout.cluster().companions().stream()
                .filter(MirrorMaker.class::isInstance)
                .map(MirrorMaker.class::cast)
                .findFirst();
    }

    /** The Secrets for the old cluster, each with one required key. */
    public static List<Map.Entry<String, String>> keys(MirrorMaker mirror) {
        List<Map.Entry<String, String>> keys = new ArrayList<>();
        mirror.authority().ifPresent(secret -> keys.add(Map.entry(secret, "ca.crt")));
        mirror.login().ifPresent(login -> keys.add(Map.entry(login.secret(), "password")));
        mirror.clientCertificate().ifPresent(client -> {
            keys.add(Map.entry(client.secret(), client.certificateKey()));
            keys.add(Map.entry(client.secret(), client.privateKeyKey()));
        });
        return keys;
    }

    static SortedMap<String, String> files(Layout layout, MirrorMaker mirror) {
        return new TreeMap<>(Map.of(
                "mm2.properties",
                MirrorProperties.of(layout, mirror),
                "mirror.sh",
                MirrorScript.of(mirror),
                "log4j.properties",
                TextFile.of(MirrorPod.class, "mirror-log4j.properties").text(),
                "log4j2.properties",
                TextFile.of(MirrorPod.class, "mirror-log4j2.properties").text()));
    }

    /** Adds the Secrets for both clusters. */
    static void addSecrets(Layout layout, MirrorMaker mirror, ClientPod pod) {
        pod.logInAsCluster(layout, Set.of());
        mirror.login()
                .ifPresent(login ->
                        pod.env(MirrorScript.PASSWORD, EnvironmentSource.secretKey(login.secret(), "password")));
        mirror.authority().ifPresent(secret -> mount(pod, MirrorProperties.AUTHORITY, secret));
        mirror.clientCertificate().ifPresent(client -> mount(pod, MirrorProperties.CLIENT, client.secret()));
    }

    private static void mount(ClientPod pod, String volume, String secret) {
        pod.mountReadOnly(PodVolume.secret(volume, secret), MirrorProperties.SECRETS + "/" + volume);
    }
}
