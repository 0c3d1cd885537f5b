package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Kontrol is Unity's tool for tracking pods and running commands in them. Its agent runs in each broker pod, and reports to Kontrol's
 * servers, called masters, every few seconds. The agent listens on port 8000. By default, all pods in the cluster's namespace may connect.
 *
 * <p>Caution: the masters can run any command in the agent's container.
 *
 * @param settings image, resources and peers
 * @param masters the DNS names of the masters' Services
 * @param app the application name in the keepalives
 * @param role the role in the keepalives
 */
public record KontrolAgent(CompanionSettings settings, List<String> masters, String app, String role)
        implements Companion<KontrolAgent> {
    private static final int PORT = 8000;
    private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    public KontrolAgent {
        masters = List.copyOf(masters);
    }

    /**
     * Runs the Kontrol agent with the application name {@code kafka} and the role {@code broker}.
     *
     * @param image an image that contains the {@code kontrol} command; no public image exists
     * @param masters the DNS names of the masters' Services, such as {@code kontrol.ops.svc}
     */
    public static KontrolAgent of(Image image, String... masters) {
        return new KontrolAgent(
                CompanionSettings.of(image, Resources.of(Cpu.millis(50), Size.mebibytes(128)))
                        .peers(List.of(NetworkPeer.ownNamespace())),
                List.of(masters),
                "kafka",
                "broker");
    }

    @Override
    public KontrolAgent settings(CompanionSettings settings) {
        return Copy.with(this, KontrolAgent::settings, settings);
    }

    /** Sets the application name that the agent reports to its masters. Default: {@code kafka}. */
    public KontrolAgent app(String app) {
        return Copy.with(this, KontrolAgent::app, app);
    }

    /** Sets the role that the agent reports to its masters. Default: {@code broker}. */
    public KontrolAgent role(String role) {
        return Copy.with(this, KontrolAgent::role, role);
    }

    @Override
    public String name() {
        return "kontrol";
    }

    @Override
    public boolean isSidecar() {
        return true;
    }

    /** Sets the environment variables that Kontrol's own start script would look up in the Kubernetes API, so the agent needs no API token. */
    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        return container
                .command(Companion.restarting("kontrol"))
                .port("kontrol", PORT)
                .env("NAMESPACE", EnvironmentSource.field("metadata.namespace"))
                .env("KONTROL_ANNOTATIONS", "{\"kontrol.unity3d.com/master\": \"" + String.join(",", masters) + "\"}")
                .env("KONTROL_DAMPER", "10")
                .env("KONTROL_ETCD", EnvironmentSource.field("status.hostIP"))
                .env("KONTROL_FOVER", "60")
                .env("KONTROL_ID", EnvironmentSource.field("metadata.name"))
                .env("KONTROL_IP", EnvironmentSource.field("status.podIP"))
                .env("KONTROL_LABELS", "{\"app\": \"" + app + "\", \"role\": \"" + role + "\"}")
                .env("KONTROL_MODE", "slave")
                .env("KONTROL_PORT", Integer.toString(PORT))
                .env("KONTROL_TTL", "25");
    }

    @Override
    public List<String> problems(ClusterAccess cluster) {
        List<String> problems = new ArrayList<>();
        if (masters.isEmpty()
                || !masters.stream().allMatch(master -> HOST.matcher(master).matches())) {
            problems.add(
                    "has no valid masters to report to. List the DNS names of their Services, e.g. \"kontrol.ops.svc\".");
        }
        if (!LABEL.matcher(app).matches() || !LABEL.matcher(role).matches()) {
            problems.add("has an app or role that is not a valid label value. Use e.g. \"kafka\" and \"broker\".");
        }
        return problems;
    }
}
