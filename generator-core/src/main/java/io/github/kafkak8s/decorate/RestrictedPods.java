package io.github.kafkak8s.decorate;

import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.List;

/**
 * Pod Security {@code restricted}, as far as decorations of Kafka's pods are likely to leave it.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted">Kubernetes: Pod Security
 *     Standards</a>
 */
final class RestrictedPods {
    private static final String FALSE = "null|false";

    private static final String VOLUMES =
            "configMap|csi|downwardAPI|emptyDir|ephemeral|persistentVolumeClaim|projected|secret";
    /** Kubernetes 1.33 is the first version that allows volumes from images. */
    private static final int WITH_IMAGES = 33;

    private static final String CAPABILITIES =
            "AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE"
                    + "|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT";

    /**
     * A field of {@code securityContext}.
     *
     * @param restricted matches the values that the level {@code restricted} admits
     * @param baseline matches those that {@code baseline} admits
     * @param breach what messages say of others
     */
    private record Rule(String field, String restricted, String baseline, String breach) {}

    private static final List<Rule> RULES = List.of(
            new Rule("privileged", FALSE, FALSE, "is true"),
            new Rule("allowPrivilegeEscalation", "false", ".*", "is not false"),
            new Rule("capabilities.drop", "\\[(.*, )?ALL(, .*)?]", ".*", "does not contain ALL"),
            new Rule(
                    "capabilities.add",
                    "null|\\[(NET_BIND_SERVICE)?]",
                    "null|\\[(" + CAPABILITIES + "|, )*]",
                    "contains more than NET_BIND_SERVICE"),
            new Rule("runAsNonRoot", "true", ".*", "is not true"),
            new Rule("runAsUser", "(?!0$).*", ".*", "is 0"),
            new Rule(
                    "seccompProfile",
                    ".*type=(RuntimeDefault|Localhost)\\b.*",
                    "(?!.*type=Unconfined).*",
                    "is neither RuntimeDefault nor Localhost"));

    private final List<String> broken = new ArrayList<>();
    private PodSecurityLevel level = PodSecurityLevel.RESTRICTED;

    /** @param kubernetes the oldest version that must admit the pod */
    RestrictedPods(PodTree tree, KubernetesVersion kubernetes) {
        Part pod = tree.spec();
        for (String field : List.of("hostIPC", "hostNetwork", "hostPID")) {
            check(pod.at(field), FALSE, FALSE, field + ": is true");
        }
        String volumes = VOLUMES + (kubernetes.minor() >= WITH_IMAGES ? "|image" : "");
        for (Part volume : pod.at("volumes").items()) {
            for (String source : volume.without("name").keys()) {
                String what = "volume " + volume.at("name").text() + ": is a " + source;
                check(new Part(source), volumes, "(?!hostPath$).*", what);
            }
        }
        for (Part container : tree.containers()) {
            String of = " of container " + container.at("name").text();
            for (Rule rule : RULES) {
                String[] path = ("securityContext." + rule.field()).split("\\.");
                // What a container does not say, the pod says for it.
                Part value = container.at(path).isEmpty() ? pod.at(path) : container.at(path);
                String what = String.join(".", path) + of + ": " + rule.breach();
                check(value, rule.restricted(), rule.baseline(), what);
            }
            for (Part port : container.at("ports").items()) {
                Part host = port.at("hostPort");
                check(host, "null", "null", "hostPort " + host.text() + of + ": is set");
            }
        }
    }

    /** What {@code restricted} forbids, each place in a sentence. */
    List<String> broken() {
        return broken;
    }

    /** The strictest level that admits the pod. */
    PodSecurityLevel level() {
        return level;
    }

    private void check(Part part, String restricted, String baseline, String breach) {
        String value = String.valueOf(part.value());
        if (!value.matches(restricted)) {
            PodSecurityLevel admitting =
                    value.matches(baseline) ? PodSecurityLevel.BASELINE : PodSecurityLevel.PRIVILEGED;
            level = level.compareTo(admitting) < 0 ? admitting : level;
            broken.add(
                    breach + ", which Pod Security restricted does not allow. Change it, or add acceptUnrestricted().");
        }
    }
}
