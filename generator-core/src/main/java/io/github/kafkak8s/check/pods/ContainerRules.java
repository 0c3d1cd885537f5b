package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.PodAdditions;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.NamedPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Further containers and ports that Kubernetes accepts beside the generator's own.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/names/">Kubernetes: Object Names and
 *     IDs</a>
 */
public final class ContainerRules {
    /** RFC 1123, as the names of containers and volumes are. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    /** RFC 6335. */
    private static final Pattern PORT = Pattern.compile("(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*");

    private static final int HIGHEST_PORT = 65535;

    private ContainerRules() {}

    public static void check(PodSet podSet, Problems problems) {
        Additions additions = podSet.group().pods().additions();
        Set<String> names = new HashSet<>();
        CompanionPods.beside(podSet).forEach(companion -> names.add(companion.name()));
        for (ExtraContainer container : additions.initContainers()) {
            Problems here = problems.at(".initContainer[" + container.name() + "]");
            container(here, container, names);
            here.addIf(
                    !container.ports().isEmpty(),
                    "has ports, but an init container exits before the other containers start. Remove the ports.");
        }
        for (ExtraContainer container : additions.containers()) {
            container(problems.at(".container[" + container.name() + "]"), container, names);
        }
        ports(problems, podSet);
    }

    /** @param others names that the pod has already; gets this one, too */
    static void name(Problems problems, String kind, String example, String name, boolean isOwn, Set<String> others) {
        if (!LABEL.matcher(name).matches()) {
            problems.add("is not a valid " + kind
                    + " name. Use at most 63 lower-case letters, digits and \"-\", with no \"-\" at either end, e.g. \""
                    + example + "\".");
        } else if (isOwn) {
            problems.add("is a " + kind + " name that the generator reserves. Use a different name.");
        } else if (!others.add(name)) {
            problems.add("is listed twice. Give each " + kind + " a unique name.");
        }
    }

    public static void container(Problems problems, ExtraContainer container, Set<String> names) {
        name(problems, "container", "log-shipper", container.name(), PodNames.isContainer(container.name()), names);
        List<String> command = Stream.concat(container.command().stream(), container.args().stream())
                .toList();
        command.forEach(text -> LabelRules.text(problems.at(".command"), text));
        problems.addIf(
                command.stream().anyMatch(text -> text.indexOf(0) >= 0),
                ".command",
                "contains a NUL character, where Linux would cut off the argument. Remove the character.");
        // An option and its value may be two words.
        problems.addIf(
                SecretPatterns.isIn(String.join(" ", command)),
                ".command",
                "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, use"
                        + " envFromSecret, and refer to the environment variable as $(NAME).");
        EnvironmentRules.environment(problems, container.environment());
        ResourceRules.container(problems.at(".resources"), container.resources());
    }

    private static void ports(Problems problems, PodSet podSet) {
        List<Port> taken = new ArrayList<>(podSet.ports());
        taken.addAll(Port.of(PodAdditions.ofFeatures(podSet)));
        if (podSet.isKafka() && podSet.cluster().metrics() instanceof Metrics.JmxSidecar) {
            taken.add(new Port("for JMX", Port.JMX));
        }
        Additions additions = podSet.group().pods().additions();
        ports(problems, additions.ports(), taken);
        for (ExtraContainer container : additions.containers()) {
            ports(problems.at(".container[" + container.name() + "]"), container.ports(), taken);
        }
    }

    /**
     * Checks the names and numbers of further ports.
     *
     * @param taken ports that the pod has already; gets these, too
     */
    public static void ports(Problems problems, List<NamedPort> ports, List<Port> taken) {
        for (NamedPort port : ports) {
            Problems here = problems.at(".port[" + port.name() + "]");
            here.addIf(
                    !PORT.matcher(port.name()).matches(),
                    "is not a valid port name. Use at most 15 lower-case letters, digits and single \"-\","
                            + " including at least one letter, e.g. \"grpc\".");
            here.addIf(
                    port.number() < 1 || port.number() > HIGHEST_PORT,
                    port.number() + " is outside the range 1 to 65535. Use e.g. 8080.");
            taken.stream()
                    .filter(other -> other.name().equals(port.name()))
                    .findFirst()
                    .ifPresent(other -> here.add("is already the name of port " + other.number()
                            + " in the same pod. Give each port a unique name."));
            taken.stream()
                    .filter(other -> other.number() == port.number())
                    .findFirst()
                    .ifPresent(other -> here.add(port.number() + " is already used by the port " + other.name()
                            + " in the same pod. Use a different number."));
            taken.add(new Port(port.name(), port.number()));
        }
    }
}
