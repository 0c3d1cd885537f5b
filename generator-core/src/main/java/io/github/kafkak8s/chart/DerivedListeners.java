package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.frame.FrameListeners;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ListenerValues;
import io.github.kafkak8s.chart.values.SecurityValues;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.ServiceMesh;
import io.github.kafkak8s.resources.pod.SupportPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What addresses and certificates of listeners derive from several values. */
final class DerivedListeners {
    private static final String SIDECARS = "list \"istio-sidecar\" \"linkerd\" | has $.Values.serviceMesh";

    private DerivedListeners() {}

    static List<Derived<KafkaCluster>> rows(Layout layout, HelmExpressions helm, String prefix) {
        List<Derived<KafkaCluster>> rows = new ArrayList<>();
        rows.add(new Derived<>(
                SIDECARS,
                "service mesh with sidecars",
                Type.FLAG,
                Use.FALLBACK,
                changed -> MeshProxy.isSidecar(changed.networking().mesh())));
        // Discovery itself combines at most two conditions.
        rows.add(new Derived<>(
                "or $.Values.podAnnotations $.Values.supportPodAnnotations (" + SIDECARS + ")",
                "annotations of support pods",
                Type.FLAG,
                changed -> !SupportPod.annotations(changed).isEmpty()));
        rows.add(new Derived<>(
                "and $.Values.networkPolicy.enabled (ne $.Values.serviceMesh \"none\")",
                "NetworkPolicies for a service mesh",
                Type.FLAG,
                Use.FALLBACK,
                changed -> changed.networking().networkPolicies()
                        && changed.networking().mesh() != ServiceMesh.NONE));
        for (Listener listener : layout.clientListeners()) {
            String values = "$.Values.listeners." + listener.name();
            if (Outside.via(listener) == Access.Via.LOAD_BALANCERS) {
                rows.add(new Derived<>(
                        "include \"" + prefix + ".sourceRanges\" " + values + ".peers | fromJsonArray",
                        "addresses that may connect",
                        Type.LIST,
                        changed -> same(changed, listener).sourceRanges()));
            } else if (listener.access() instanceof Access.NodePorts) {
                rows.add(new Derived<>(
                        "include \"" + prefix + ".beforePort\" " + values + ".host",
                        "host of the listener " + listener.name(),
                        Type.TEXT,
                        changed -> Names.inAddress(ports(changed, listener).host()) + ":"));
                if (!helm.isValue("replicaCount")) {
                    rows.addAll(ListenerValues.furtherNodePorts(layout.cluster(), values, listener.name()));
                }
            }
        }
        Set<String> owners = FrameListeners.hosts(layout).keySet();
        for (String owner : owners) {
            for (boolean addresses : new boolean[] {false, true}) {
                rows.add(new Derived<>(
                        "include \"" + prefix + ".hosts." + owner + "\" (list $ " + addresses + ") | fromJsonArray",
                        (addresses ? "IP addresses" : "names") + " for clients outside",
                        Type.LIST,
                        // With one host, a certificate has either a name or an address, so both conditions would fit.
                        addresses ? Use.FALLBACK : Use.DIFFERENCE,
                        changed -> TlsSecret.outside(Layout.of(changed), owner).stream()
                                .filter(host -> TlsSecret.isIpAddress(host) == addresses)
                                .toList()));
            }
        }
        if (layout.generatesCertificates() && owners.contains(TlsSecret.CLUSTER)) {
            rows.add(SecurityValues.otherHosts(
                    addresses -> "include \"" + prefix + ".hosts.cluster\" (list $ " + addresses + ")"));
        }
        return rows;
    }

    private static Access.NodePorts ports(KafkaCluster changed, Listener listener) {
        return (Access.NodePorts) same(changed, listener).access();
    }

    private static Listener same(KafkaCluster changed, Listener listener) {
        return changed.listeners().stream()
                .filter(one -> one.name().equals(listener.name()))
                .findFirst()
                .orElseThrow();
    }
}
