package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.PodVolume;
import java.util.Set;

/** Builds a pod with one container that connects to Kafka. Each volume is added to the pod and mounted in the container. */
public final class ClientPod {
    private ExtraContainer container;
    private Additions pod;

    public ClientPod(ExtraContainer container, Additions pod) {
        this.container = container;
        this.pod = pod;
    }

    public void env(String name, EnvironmentSource source) {
        container = container.env(name, source);
    }

    public void mountReadOnly(PodVolume volume, String folder) {
        container = container.mountReadOnly(volume.name(), folder);
        pod = pod.volume(volume);
    }

    /**
     * Adds the passwords and the certificate that {@link AdminConfig} refers to, if pods log in to each other.
     *
     * @param listeners the names of the listeners whose own certificates the container also needs
     */
    public void logInAsCluster(Layout layout, Set<String> listeners) {
        if (layout.hasLogins()) {
            InheritedLogins.variables(layout.brokers()).forEach(this::env);
            for (TlsSecret secret : TlsSecret.of(layout)) {
                if (secret.owner().equals(TlsSecret.CLUSTER) || listeners.contains(secret.owner())) {
                    mountReadOnly(
                            PodVolume.secret(secret.volume(), secret.name()),
                            TlsConfig.SECRETS_DIR + "/" + secret.owner());
                }
            }
        }
    }

    public Additions build() {
        return pod.container(container);
    }
}
