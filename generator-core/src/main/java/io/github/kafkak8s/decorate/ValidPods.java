package io.github.kafkak8s.decorate;

import io.fabric8.kubernetes.api.model.Quantity;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.yaml.Part;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What any pod must be for Kubernetes to take it, and for all pods of a cluster to be the same. */
record ValidPods(PodTree pod, List<String> broken) {
    private static final Pattern QUANTITY = Pattern.compile("[0-9]{1,18}(\\.[0-9]{1,9})?(m|k|[MGTPE]|[KMGTPE]i)?");

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** As Kubernetes 1.34 has them. Older versions accept fewer. */
    private static final Pattern VARIABLE = Pattern.compile("[ -~&&[^=]]+");

    /** What is wrong, in the order of the fields. */
    static List<String> broken(PodTree pod) {
        ValidPods rules = new ValidPods(pod, new ArrayList<>());
        String refused = ": is listed twice, which Kubernetes rejects. Rename one of them.";
        rules.selector();
        List<String> containers = texts(pod.containers(), "name");
        List<String> volumes = texts(pod.spec().at("volumes").items(), "name");
        rules.twice("container ", containers, refused);
        rules.twice("volume ", volumes, refused);
        String valid = "at most 63 lower-case letters, digits and \"-\", starting and ending with a letter or digit.";
        rules.names("container", containers, NAME, valid);
        rules.names("volume", volumes, NAME, valid);
        rules.ports();
        pod.containers().forEach(rules::container);
        rules.numbers("", pod.object());
        return rules.broken;
    }

    private void selector() {
        Part selector = pod.object().at("spec", "selector", "matchLabels");
        selector.keys().forEach(label -> {
            Part value = selector.at(label);
            if (value.isEmpty() || !value.equals(pod.labels().at(label))) {
                broken.add("the pods' label " + label + " is no longer \"" + value.value()
                        + "\", so the selector does not find the pods. Remove this change.");
            }
        });
    }

    /** Only the priority of a pod and the seconds of a toleration may be negative. */
    private void numbers(String path, Part part) {
        for (String key : part.keys()) {
            Part value = part.at(key);
            boolean isNegative = value.value() instanceof Number number && number.longValue() < 0;
            if (isNegative && !key.matches("priority|tolerationSeconds")) {
                broken.add(path + key + ": " + value.text() + " is negative, which Kubernetes rejects. Use 0 or more.");
            }
            numbers(path + key + ".", value);
            value.items()
                    .forEach(item -> numbers(path + key + "[" + item.at("name").text() + "].", item));
        }
    }

    private void twice(String what, List<String> texts, String message) {
        Set<String> repeated = new TreeSet<>(texts);
        repeated.removeIf(text -> texts.indexOf(text) == texts.lastIndexOf(text));
        repeated.forEach(text -> broken.add(what + text + message));
    }

    private void names(String what, List<String> names, Pattern valid, String rule) {
        names.stream()
                .filter(name -> !valid.matcher(name).matches())
                .forEach(name -> broken.add(what + " \"" + name + "\": is not a valid name. Use " + rule));
    }

    /** All containers of a pod share its network. */
    private void ports() {
        List<Part> ports = pod.spec().at("containers").items().stream()
                .flatMap(container -> container.at("ports").items().stream())
                .toList();
        twice(
                "port ",
                texts(ports, "name").stream().filter(name -> !name.isEmpty()).toList(),
                ": two ports of the pod have this name. Rename one of them.");
        twice(
                "port ",
                ports.stream()
                        .map(port -> port.at("containerPort").text() + "/"
                                + (port.at("protocol").isEmpty()
                                        ? "TCP"
                                        : port.at("protocol").text()))
                        .toList(),
                ": two containers listen on this port, but they share the pod's network. Change one of the ports.");
    }

    private void container(Part container) {
        String of = " of container " + container.at("name").text();
        image(container, of);
        Part resources = container.at("resources");
        for (String kind : List.of("limits", "requests")) {
            resources.at(kind).texts().forEach((resource, amount) -> {
                if (number(amount).isEmpty()) {
                    broken.add("resources." + kind + "." + resource + of + ": \"" + amount
                            + "\" is not a quantity. Use e.g. 500m or 2Gi.");
                }
            });
        }
        resources.at("requests").texts().forEach((resource, amount) -> {
            String most = resources.at("limits", resource).text();
            BigDecimal requested = number(amount).orElse(BigDecimal.ZERO);
            if (number(most).filter(limit -> requested.compareTo(limit) > 0).isPresent()) {
                broken.add("resources.requests." + resource + of + ": " + amount + " exceeds the limit of " + most
                        + ", which Kubernetes rejects. Lower the request, or raise the limit.");
            }
        });
        List<Part> variables = container.at("env").items();
        twice("env ", texts(variables, "name"), of + ": is set twice, and only the last value applies. Set it once.");
        names("env" + of + ",", texts(variables, "name"), VARIABLE, "printable ASCII characters except \"=\".");
        variables.forEach(variable -> secret(variable, of));
        List<Part> mounts = container.at("volumeMounts").items();
        twice(
                "mount path ",
                texts(mounts, "mountPath"),
                of + ": is listed twice, which Kubernetes rejects. Change one of the paths.");
        Set<String> volumes = pod.volumes();
        for (String name : texts(mounts, "name")) {
            if (!volumes.contains(name)) {
                broken.add("mount of " + name + of + ": no volume has this name. Add the volume.");
            }
        }
    }

    private void image(Part container, String of) {
        try {
            Image unused = Image.of(container.at("image").text());
        } catch (IllegalArgumentException wrong) {
            broken.add(wrong.getMessage().replaceFirst("^image", "image" + of) + ".");
        }
    }

    /** A quantity as a number; empty for what is missing or none. */
    static Optional<BigDecimal> number(String amount) {
        return QUANTITY.matcher(amount).matches()
                ? Optional.of(Quantity.getAmountInBytes(Quantity.parse(amount)))
                : Optional.empty();
    }

    private void secret(Part variable, String of) {
        String name = variable.at("name").text();
        if (!variable.at("value").isEmpty()
                && SecretPatterns.isVariable(name, variable.at("value").text())) {
            broken.add(
                    "env " + name + of
                            + ": looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and use secretKeyRef.");
        }
    }

    /** One field of each item, as text. */
    private static List<String> texts(List<Part> items, String field) {
        return items.stream().map(item -> item.at(field).text()).toList();
    }
}
