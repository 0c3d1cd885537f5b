package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.network.ListenerRules;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.check.settings.SecurityKeys;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Application.Use;
import io.github.kafkak8s.rewrite.Switched;
import io.github.kafkak8s.scripts.StartScripts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The variables of the frame's templates in a chart with switches. */
final class FrameSwitches {
    /** Texts in the notes that differ with TLS. */
    private static final List<String> BY_TLS =
            List.of("adminServer", "producerOption", "consumerOption", "replicationPort");

    private FrameSwitches() {}

    /**
     * Those of the description with its switches on, and what the templates need to follow the values.
     *
     * @param described the variables of the description itself; those that README.md needs about TLS are added
     */
    static Map<String, Object> context(KafkaCluster cluster, List<ChartValue> values, Map<String, Object> described) {
        Layout off = Layout.of(cluster);
        Layout on = Layout.of(Switched.fully(cluster));
        Map<String, Object> context = new LinkedHashMap<>(described);
        context.putAll(new FrameContext(on.cluster(), values).map());
        context.put("off", off);
        context.put("needs", needs(values));
        Set<Integer> taken = new TreeSet<>(ListenerRules.TAKEN_PORTS.keySet());
        Port.of(cluster.brokers().pods().additions()).forEach(port -> taken.add(port.number()));
        context.put("takenPorts", taken);
        context.put("nodeIp", StartScripts.NODE_IP_VARIABLE);
        context.put("longestStatefulSet", NameRules.LONGEST_STATEFUL_SET);
        context.put("longestLabel", NameRules.LONGEST_LABEL);
        context.put("longestHost", NameRules.LONGEST_HOST);
        if (cluster.chartSwitches().contains(ChartSwitch.TLS)) {
            described.put("tlsAdminServer", context.get("adminServer"));
            described.put(
                    "switchedNames",
                    "`" + String.join("`, `", TlsSecret.of(on).get(0).hosts()) + "`");
            tls(context, described);
            context.put("refusedWithTls", SecurityKeys.refused(on));
            context.put("refusedWithoutTls", SecurityKeys.refused(off));
        }
        return context;
    }

    /** The paths of values by the path of the value that they need. */
    private static Map<String, List<String>> needs(List<ChartValue> values) {
        Map<String, List<String>> needs = new TreeMap<>();
        for (ChartValue value : values) {
            value.needs()
                    .ifPresent(needed -> needs.computeIfAbsent(needed, first -> new ArrayList<>())
                            .add(value.path()));
        }
        return needs;
    }

    private static void tls(Map<String, Object> context, Map<String, Object> described) {
        BY_TLS.forEach(name -> context.put(name, either("tls.enabled", context.get(name), described.get(name))));
        context.put("subject", either("tls.existingSecret", "{{ .Values.tls.subject }}", context.get("subject")));
        context.put("authority", TlsConfig.CA);
        context.put(
                "uses",
                Stream.of(Use.values())
                        .map(use -> Map.of(
                                "field", use.toString(),
                                "key", use.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                                "isShared", ApplicationRules.SHARED.contains(use)))
                        .toList());
    }

    private static String either(String path, Object then, Object otherwise) {
        return "{{ if .Values." + path + " }}" + then + (otherwise.equals("") ? "" : "{{ else }}" + otherwise)
                + "{{ end }}";
    }
}
