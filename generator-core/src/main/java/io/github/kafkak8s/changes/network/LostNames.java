package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts that cert-manager leaves out of a new certificate. Kafka loads that certificate only if it started with
 * {@link RenderedKeys#FEWER_NAMES}. Generated certificates keep their old hosts.
 */
final class LostNames {
    private static final String KIND = "Certificate";

    private LostNames() {}

    static void check(RunningCluster before, RunningCluster after, Findings findings) {
        after.objects()
                .ofKind(KIND)
                .map(Part::name)
                .filter(secret ->
                        !before.objects().find(KIND, before.namespace(), secret).isEmpty())
                .forEach(secret -> check(before, after, secret, findings));
    }

    private static void check(RunningCluster before, RunningCluster after, String secret, Findings findings) {
        List<String> lost = new ArrayList<>(CertificateNames.requested(before, secret));
        lost.removeAll(CertificateNames.requested(after, secret));
        if (lost.isEmpty()) {
            return;
        }
        findings.note(
                Effect.DYNAMIC,
                "Secret " + secret + ": gets a new certificate without " + String.join(", ", lost) + "."
                        + (CertificateNames.restartsAfterRenewal(after, secret)
                                ? " Within a week after a Kafka container has loaded the certificate, the container restarts."
                                : ""));
        before.common(after).forEach((was, is) -> {
            boolean restarts =
                    !was.object().at("spec", "template").equals(is.object().at("spec", "template"));
            if (!restarts && isKafkaWith(is, secret)) {
                runningPods(was, is, findings);
            }
        });
    }

    private static boolean isKafkaWith(RunningSet set, String secret) {
        return (set.isBroker() || set.isController())
                && set.podSpec().at("volumes").items().stream()
                        .anyMatch(volume ->
                                volume.at("secret", "secretName").text().equals(secret));
    }

    /** The manifests do not show when a pod started, so a setting in the old manifests is no proof that running pods have it. */
    private static void runningPods(RunningSet was, RunningSet is, Findings findings) {
        String setting = RenderedKeys.FEWER_NAMES + "=true";
        String restart = "kubectl rollout restart -n " + is.namespace() + " statefulset/" + is.name();
        if (Boolean.parseBoolean(was.setting(RenderedKeys.FEWER_NAMES))) {
            findings.afterwards(
                    Effect.DYNAMIC,
                    is.name() + ": pods that started without " + setting
                            + " refuse a certificate that has lost a name, and fail when the old certificate expires."
                            + " Ten minutes after the change, read their logs. If a log shows an ERROR, run: "
                            + restart,
                    "kubectl logs -n " + is.namespace() + " -l app.kubernetes.io/instance=" + is.label("instance")
                            + ",app.kubernetes.io/component=" + is.label("component")
                            + " -c kafka --prefix --since=1h --tail=-1 | grep certificates.sh");
        } else {
            findings.afterwards(
                    Effect.ROLLING_RESTART,
                    is.name() + ": restart the pods when the Secret has the new certificate. They started without "
                            + setting
                            + ", so they refuse a certificate that has lost a name, and fail when the old certificate expires.",
                    restart,
                    is.awaitRollout());
        }
    }
}
