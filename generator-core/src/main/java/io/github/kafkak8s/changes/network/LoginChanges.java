package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningSet;
import java.util.Map;
import java.util.TreeMap;

/** Listeners that stay, but show another certificate or accept other tokens. */
final class LoginChanges {
    private static final Map<String, String> TOKENS = new TreeMap<>(
            Map.of(
                    "expected.audience",
                            "the audience of tokens changes. Clients whose tokens lack the new audience cannot log in.",
                    "expected.issuer",
                            "the issuer of tokens changes. Clients with tokens of the old issuer cannot log in.",
                    "sub.claim.name",
                            "another claim of the tokens now names the user. Clients lose their permissions, unless ACLs exist for the new names."));

    private LoginChanges() {}

    static void check(RunningSet was, RunningSet is, Findings findings) {
        Map<String, String> earlier = RunningListeners.of(was).clients();
        RunningListeners.of(is).clients().forEach((listener, port) -> {
            if (port.endsWith("SSL") && port.equals(earlier.get(listener))) {
                String start = is.name() + ", listener " + listener + ": ";
                certificate(start, was, is, listener, findings);
                String prefix = "listener.name." + listener + ".oauthbearer.sasl.oauthbearer.";
                boolean hasTokens = was.settings().containsKey(prefix + "expected.issuer")
                        && is.settings().containsKey(prefix + "expected.issuer");
                TOKENS.forEach((key, effect) -> {
                    if (hasTokens && !was.setting(prefix + key).equals(is.setting(prefix + key))) {
                        findings.note(Effect.ONE_WAY, start + effect);
                    }
                });
            }
        });
    }

    /** Other rules speak of the cluster's own certificate. */
    private static void certificate(String start, RunningSet was, RunningSet is, String listener, Findings findings) {
        boolean isOwn = !CertificateNames.volume(was, listener).isEmpty()
                || !CertificateNames.volume(is, listener).isEmpty();
        String now = CertificateNames.secret(is, listener);
        if (isOwn && !CertificateNames.secret(was, listener).equals(now)) {
            findings.note(
                    Effect.ONE_WAY,
                    start + "now shows the certificate in the Secret " + now
                            + ". Clients that do not trust its CA cannot connect.");
        }
    }
}
