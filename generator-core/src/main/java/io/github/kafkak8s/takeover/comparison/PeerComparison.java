package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.github.kafkak8s.resources.NetworkPolicies;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.policy.OldPeer;
import io.github.kafkak8s.takeover.policy.OldPeers;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the clients that an old listener admits with the rendered NetworkPolicy.
 *
 * @param groups the peers of the listener, for each group of old brokers
 * @param rendered the peers of the new listener; absent if every client may connect
 * @param ownPods selects the pods of the new cluster, which every listener admits
 */
record PeerComparison(List<OldPeers> groups, Optional<Set<NetworkPolicyPeer>> rendered, NetworkPolicyPeer ownPods) {
    /** Returns a sentence about the listener for the page. */
    String judge(ImportProblems findings) {
        String listener = groups.get(0).listener();
        groups.stream().filter(OldPeers::isRestricted).forEach(old -> judge(old, findings));
        if (rendered.isEmpty()) {
            return "The listener " + listener
                    + " admits every client. To restrict the listener, use peers(…); see docs/listeners.md.";
        }
        return "The listener " + listener
                + (findings.has("peers:" + listener)
                        ? " admits other clients than before. Check its peers(…) in the description."
                        : " admits the same clients as before, and the cluster's own pods.");
    }

    private void judge(OldPeers old, ImportProblems findings) {
        String id = "peers:" + old.listener();
        Field brokers = Field.missing(old.brokers().toString());
        Set<NetworkPolicyPeer> before = new HashSet<>(Set.of(ownPods));
        for (OldPeer peer : old.peers()) {
            List<NetworkPolicyPeer> same =
                    peer.described().stream().map(NetworkPolicies::peer).toList();
            before.addAll(same);
            if (!same.isEmpty() && rendered.map(all -> all.containsAll(same)).orElse(true)) {
                peer.field().confirm("");
            } else if (rendered.isPresent()) {
                findings.add(
                        id,
                        peer.field(),
                        "the description cannot express this peer, so the new NetworkPolicy does not admit these clients to the listener "
                                + old.listener()
                                + ". Select the clients by labels or by IP ranges, with peers(…); see docs/listeners.md.");
            }
        }
        if (old.peers().isEmpty()) {
            findings.add(
                    id,
                    brokers,
                    "the NetworkPolicies admit no client to the listener " + old.listener()
                            + ". If a policy of Calico or Cilium admits your clients, add these clients with peers(…); see docs/listeners.md.");
        }
        if (!rendered.map(before::containsAll).orElse(false)) {
            findings.add(
                    id,
                    brokers,
                    "these brokers admit fewer clients to the listener " + old.listener()
                            + " than the other brokers, but all new brokers admit the same clients. Check peers(…) in the description.");
        }
    }
}
