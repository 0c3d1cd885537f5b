package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.resources.NetworkPolicies;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import io.github.kafkak8s.takeover.policy.OldPeer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the clients that an old listener admits with the rendered NetworkPolicy. */
final class PeerComparison {
    /** Absent if every client may connect. */
    private final Optional<Set<NetworkPolicyPeer>> rendered;

    private final NetworkPolicyPeer ownPods;
    private final ImportProblems findings;

    PeerComparison(Rendering rendering, Listener listener, ImportProblems findings) {
        rendered = rendering.peers(listener);
        ownPods =
                NetworkPolicies.peer(NetworkPolicies.ownPods(rendering.layout().cluster()));
        this.findings = findings;
    }

    /** Returns a sentence about the listener for the page. */
    String judge(List<OldAdmission> admissions) {
        admissions.stream().filter(OldAdmission::isRestricted).forEach(this::judge);
        String listener = "The listener " + admissions.get(0).listener();
        if (rendered.isEmpty()) {
            return listener + " admits every client. To restrict the listener, use peers(…); see docs/listeners.md.";
        }
        return findings.has(id(admissions.get(0)))
                ? listener + " admits other clients than before, as step 1 explains."
                : listener + " admits the same clients as before, and the cluster's own pods.";
    }

    private void judge(OldAdmission old) {
        Field brokers = old.brokers().withoutOutcome();
        Set<NetworkPolicyPeer> before = new HashSet<>(Set.of(ownPods));
        for (OldPeer peer : old.peers()) {
            List<NetworkPolicyPeer> same =
                    peer.described().stream().map(NetworkPolicies::peer).toList();
            before.addAll(same);
            if (!same.isEmpty() && rendered.map(all -> all.containsAll(same)).orElse(true)) {
                peer.field().confirm("");
            } else if (rendered.isPresent()) {
                findings.add(
                        id(old),
                        peer.field(),
                        "the new NetworkPolicy does not admit this peer to the listener " + old.listener() + ". "
                                + peer.obstacle().map(why -> why + " ").orElse("")
                                + "Add these clients to the description with peers(…); see docs/listeners.md.");
            }
        }
        if (old.peers().isEmpty()) {
            findings.add(
                    id(old),
                    brokers,
                    "the NetworkPolicies admit no client to the listener " + old.listener()
                            + ". If a policy of Calico or Cilium admits your clients, add these clients with peers(…); see docs/listeners.md.");
        }
        if (!rendered.map(before::containsAll).orElse(false)) {
            findings.add(
                    id(old),
                    brokers,
                    "has pods that admit fewer clients to the listener " + old.listener()
                            + " than other brokers do. Each new broker admits the clients of all old brokers."
                            + " Check peers(…) in the description.");
        }
    }

    private static String id(OldAdmission old) {
        return "peers:" + old.listener();
    }
}
