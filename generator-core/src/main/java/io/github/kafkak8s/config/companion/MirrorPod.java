package io.github.kafkak8s.config.companion;

import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.PodVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What MirrorMaker's pod has beyond that of other companions. Like the Job for topics, it connects as the cluster itself. */
public final class MirrorPod {
    /** Where the Secrets for the old cluster are mounted, each in a folder with the name of its volume. */
    static final String SECRETS = "/etc/kafka-mirror";

    static final String AUTHORITY = "old-ca";
    static final String CLIENT = "old-client";

    private record Mounted(String volume, String secret, String folder) {}

    private MirrorPod() {}

    /** The cluster's MirrorMaker, if it has one. */
    public static Optional<MirrorMaker> of(Layout layout) {
        return layout.cluster().companions().stream()
                .filter(MirrorMaker.class::isInstance)
                .map(MirrorMaker.class::cast)
                .findFirst();
    }

    /** The Secrets for the old cluster, each with a key that it must have. */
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
                MirrorScript.LOG4J_1,
                "log4j2.properties",
                MirrorScript.LOG4J_2));
    }

    /** Adds the container to the pod, with the Secrets for both clusters. */
    static Additions withSecrets(Layout layout, MirrorMaker mirror, ExtraContainer container, Additions pod) {
        SortedMap<String, EnvironmentSource> variables = new TreeMap<>();
        List<Mounted> mounts = new ArrayList<>();
        if (layout.hasLogins()) {
            variables.putAll(InheritedLogins.variables(layout.brokers()));
            TlsSecret.of(layout).stream()
                    .filter(secret -> secret.owner().equals(TlsSecret.CLUSTER))
                    .forEach(secret -> mounts.add(
                            new Mounted(secret.volume(), secret.name(), TlsConfig.SECRETS_DIR + "/" + secret.owner())));
        }
        mirror.login()
                .ifPresent(login ->
                        variables.put(MirrorScript.PASSWORD, EnvironmentSource.secretKey(login.secret(), "password")));
        mirror.authority().ifPresent(secret -> mounts.add(new Mounted(AUTHORITY, secret, SECRETS + "/" + AUTHORITY)));
        mirror.clientCertificate()
                .ifPresent(client -> mounts.add(new Mounted(CLIENT, client.secret(), SECRETS + "/" + CLIENT)));

        ExtraContainer complete = container;
        Additions whole = pod;
        for (Map.Entry<String, EnvironmentSource> variable : variables.entrySet()) {
            complete = complete.env(variable.getKey(), variable.getValue());
        }
        for (Mounted mount : mounts) {
            complete = complete.mountReadOnly(mount.volume(), mount.folder());
            whole = whole.volume(PodVolume.secret(mount.volume(), mount.secret()));
        }
        return whole.container(complete);
    }
}
