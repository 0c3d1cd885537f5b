package io.github.kafkak8s.check.companions;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.network.PeerRules;
import io.github.kafkak8s.check.pods.ContainerRules;
import io.github.kafkak8s.check.pods.ImageRules;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks companions. */
public final class CompanionRules {
    private static final Pattern FILE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*");

    /** Matches the names that the cluster's pods and their files use, or that future pools may use. */
    private static final Pattern OF_PODS = Pattern.compile("(broker|controller|zookeeper)(-.*)?");

    /** Names of other parts of the cluster. */
    private static final Set<String> OWN = Set.of(
            Labels.TOPICS,
            Labels.TEST_CLIENTS,
            "applications",
            "bootstrap",
            "dashboard",
            "monitoring",
            "tls",
            "verify");

    private CompanionRules() {}

    public static void check(Layout layout, Problems problems) {
        Set<String> names = new HashSet<>(OWN);
        Set<String> files = new HashSet<>(ConfigFiles.names(layout.brokers()));
        List<Port> ports = new ArrayList<>(layout.brokers().ports());
        ports.addAll(Port.of(JmxExporter.of(layout.brokers())));
        for (Companion<?> companion : layout.cluster().companions()) {
            Problems here = problems.at("companions[" + companion.name() + "]");
            here.addIf(
                    !names.add(companion.name())
                            || OF_PODS.matcher(companion.name()).matches(),
                    isBuiltInTwice(layout, companion)
                            ? "is listed twice. Remove one."
                            : "has the same name as another companion or a part of the cluster. Rename or remove this companion.");
            Login login = Login.of(layout, companion);
            here.addIf(
                    login.application().hasPermissions()
                            && !login.isNeeded()
                            && login.listener().isOutside(),
                    "needs an internal listener, but all listeners advertise addresses outside Kubernetes."
                            + " Add Listener.plaintext(\"client\", 9092).");
            here.addIf(login.isInherited() && login.application().hasPermissions(), ApplicationRules.WITHOUT_TLS);
            CompanionPods.problems(layout, companion).forEach(here::add);
            if (companion instanceof MirrorMaker mirror) {
                MirrorRules.check(layout, mirror, here);
            } else {
                ImageRules.scripts(here.at(".image"), companion.settings().image());
            }
            PeerRules.check(here.at(".peers"), companion.settings().peers());
            here.addIf(
                    !layout.cluster().networking().networkPolicies()
                            && !companion.settings().peers().isEmpty(),
                    ".peers",
                    "have no effect without NetworkPolicies, so anyone could connect."
                            + " Remove the peers, or remove networkPolicies(false).");
            if (NameRules.label(here, Names.companion(layout.cluster(), companion.name()))) {
                container(layout, here, companion, companion.isSidecar() ? ports : new ArrayList<>());
            }
            if (companion instanceof MirrorMaker) {
                // MirrorMaker's files come from the generator, and MirrorRules has checked the user's part of them.
                continue;
            }
            CompanionPods.files(layout, companion).forEach((name, text) -> {
                here.addIf(
                        !FILE.matcher(name).matches() || (companion.isSidecar() && !files.add(name)),
                        ".files[" + name + "]",
                        "is not a valid file name, or the brokers already have a file with this name. Use e.g. \""
                                + companion.name() + ".yaml\".");
                LabelRules.text(here.at(".files[" + name + "]"), text);
                here.addIf(
                        SecretPatterns.isIn(text),
                        ".files[" + name + "]",
                        "contains text that looks like a secret, and would end up in Git."
                                + " Store it in a Kubernetes Secret, and use envFromSecret.");
            });
        }
    }

    /** @param taken the ports that are already in use in the companion's pod */
    private static void container(Layout layout, Problems problems, Companion<?> companion, List<Port> taken) {
        Additions pod =
                companion.isSidecar() ? CompanionPods.sidecar(layout, companion) : CompanionPods.pod(layout, companion);
        for (ExtraContainer container : pod.containers()) {
            // For a wrong Secret, MirrorRules names the option, which helps more than the name of a variable.
            ContainerRules.container(
                    problems,
                    companion instanceof MirrorMaker
                            ? ExtraContainer.of(container.name(), container.image(), container.resources())
                            : container,
                    new HashSet<>());
            ContainerRules.ports(problems, container.ports(), taken);
        }
        List<Port> ports = Port.of(pod);
        problems.addIf(
                !companion.settings().peers().isEmpty() && ports.stream().allMatch(Port::isMetrics),
                ".peers",
                "have no effect, because the companion has no ports except for metrics, which are open to"
                        + " all. Remove the peers.");
        problems.addIf(
                companion.readyPath().isPresent() && ports.isEmpty(),
                ".readyPath",
                "requires a port for the readiness probe. Add a port to the container.");
        problems.addIf(
                companion.isSidecar()
                        && Login.of(layout, companion).application().hasPermissions(),
                ".access",
                "has no effect in broker pods, which have no Secret for the companion."
                        + " Run the companion in its own pod.");
    }

    /** Whether a built-in companion is listed twice. Built-in companions have fixed names, so each can be used only once. */
    private static boolean isBuiltInTwice(Layout layout, Companion<?> companion) {
        return companion.getClass().getPackageName().equals(Companion.class.getPackageName())
                && layout.cluster().companions().stream()
                                .filter(companion.getClass()::isInstance)
                                .count()
                        > 1;
    }
}
