package io.github.kafkak8s.check.provisioning;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.util.List;

/** Checks that an application in its own namespace can get its credentials, and can reach its listener. */
final class ApplicationNamespaceRules {
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private ApplicationNamespaceRules() {}

    static void check(Problems problems, Login login) {
        if (!login.hasOwnNamespace()) {
            return;
        }
        Problems here = problems.at(".namespace");
        String namespace = login.namespace();
        if (login.isCompanion()) {
            here.add("cannot be set, because companions run in the cluster's namespace. Remove it from access(…).");
            return;
        }
        if (!NameRules.NAMESPACE.matcher(namespace).matches()) {
            here.add("\"" + namespace + "\" is not a valid namespace name. Use at most 63 lower-case letters, digits"
                    + " and \"-\", with no \"-\" at either end, e.g. \"shop\".");
            return;
        }
        Listener listener = login.listener();
        login.issuer()
                .filter(issuer -> !issuer.clusterIssuer() && !namespace.equals(home(login)))
                .ifPresent(issuer -> here.add("the Issuer " + issuer.issuer() + " cannot sign a certificate in \""
                        + namespace + "\", because an Issuer works only in its own namespace. Use a Listener.scram, or"
                        + " give the listener " + listener.name() + " Certificates.issuedByClusterIssuer(…), or set"
                        + " the subject(…) of your own certificate."));
        List<NetworkPeer> peers = Login.peers(login.layout(), listener);
        here.addIf(
                !listener.isOutside()
                        && login.layout().cluster().networking().networkPolicies()
                        && !peers.isEmpty()
                        && peers.stream().noneMatch(peer -> mayMatch(peer, login)),
                "pods in \"" + namespace + "\" cannot connect to the listener " + listener.name()
                        + ", because none of its peers selects them. Add NetworkPeer.namespace(\"" + namespace
                        + "\") to the listener's peers.");
    }

    /** The description contains neither the addresses of pods nor the labels of namespaces. */
    private static boolean mayMatch(NetworkPeer peer, Login login) {
        String namespace = login.namespace();
        return peer.cidr().isPresent()
                || peer.namespaceLabels()
                        .map(labels -> labels.getOrDefault(NAME_LABEL, namespace))
                        .orElse(home(login))
                        .equals(namespace);
    }

    private static String home(Login login) {
        return login.layout().cluster().namespace().name();
    }
}
