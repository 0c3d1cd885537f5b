package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Discovery;
import io.github.kafkak8s.chart.discovery.Named;
import io.github.kafkak8s.chart.discovery.Probes;
import io.github.kafkak8s.chart.discovery.Templates;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplatePrinter;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.resources.ResourceSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The templates whose bodies come from the description. */
final class ChartTemplates {
    /** About the quickest start. With fewer probes, discovery adds more probes, and explains more files twice. */
    private static final Probes.Start START = new Probes.Start(55, 110);

    private final KafkaCluster cluster;
    private final String prefix;
    private final String entries;

    private ChartTemplates(KafkaCluster cluster) {
        this.cluster = cluster;
        this.prefix = ChartValues.prefix(cluster);
        this.entries = prefix + ".entries";
    }

    /** Text by path: one file for each object, and named templates next to the files that use them. */
    static SortedMap<String, String> of(
            KafkaCluster cluster, List<ChartValue> values, Function<KafkaCluster, ResourceSet> resources) {
        return of(cluster, values, resources, START);
    }

    /** The same from other first probes. */
    static SortedMap<String, String> of(
            KafkaCluster described,
            List<ChartValue> values,
            Function<KafkaCluster, ResourceSet> resources,
            Probes.Start start) {
        KafkaCluster cluster = OwnLogging.removed(described);
        ChartTemplates templates = new ChartTemplates(cluster);
        ChartDocuments documents = new ChartDocuments(described, values, resources);
        DerivedValues derived = new DerivedValues(cluster, templates.prefix, documents);
        List<Named<KafkaCluster>> named = derived.named();
        Probes<KafkaCluster> probes = new Probes<>(cluster, ChartValues.lenses(described, values), start);
        Discovery<KafkaCluster> discovery = new Discovery<>(probes, derived.rows(named), named, documents::render);
        SortedMap<String, String> files = templates.printed(discovery.templates());
        // Only a decoration can take a value's effect away. Tests show the effect of each value on the generated
        // objects.
        if (!resources
                .apply(cluster)
                .objects()
                .equals(ClusterResources.of(cluster).objects())) {
            discovery.refuseIdleLenses(String.join("", files.values()));
        }
        return files;
    }

    private SortedMap<String, String> printed(Templates templates) {
        SortedMap<String, String> files = new TreeMap<>();
        templates.files().forEach((name, documents) -> files.put("templates/" + name, file(name, documents)));
        Map<String, String> definitions = new LinkedHashMap<>();
        templates.definitions().forEach((name, body) -> definitions.put(name, definition(name, body)));
        String all = String.join("", files.values()) + String.join("", definitions.values());
        // Pods of several roles may have equal files, and then include the same one.
        definitions.keySet().removeIf(name -> name.endsWith(".yaml") && !all.contains("include \"" + name + "\""));
        definitions.forEach((name, definition) -> {
            String component = component(name);
            String file =
                    Set.of("files", "pod").contains(component) ? "_" + component + ".tpl" : component + "/_helpers.tpl";
            files.merge("templates/" + file, definition, (before, next) -> before + "\n" + next);
        });
        return files;
    }

    private String file(String name, TemplateNode documents) {
        TemplateNode edited = OwnHostNames.preferred(RunningClaims.kept(prefix, name, documents));
        return "{{ include \"" + prefix + ".values\" . -}}\n" + TemplatePrinter.file(edited, entries);
    }

    /** If a value can replace the discovered body, the body gets another name, and the template chooses between body and value. */
    private String definition(String name, TemplateNode discovered) {
        TemplateNode body = OwnHostNames.preferred(discovered);
        if (name.endsWith(DerivedValues.AFFINITY)) {
            String standard = prefix + "." + component(name) + ".defaultAffinity";
            return TemplatePrinter.definition(standard, body, entries) + choice(name, affinity(name, standard));
        }
        if (OwnLogging.isTemplate(cluster, prefix, name)) {
            String generated = prefix + ".generatedLogConfiguration";
            return TemplatePrinter.definition(generated, body, entries)
                    + choice(name, OwnLogging.valueOr(generated, prefix));
        }
        return TemplatePrinter.definition(name, body, entries);
    }

    private static String choice(String name, String helm) {
        return "\n{{- define \"%s\" -}}\n{{- %s }}\n{{- end }}\n".formatted(name, helm);
    }

    /** The value {@code affinity} replaces each part of the default affinity that the value contains. */
    private String affinity(String name, String standard) {
        String component = component(name);
        String section = component.equals(PodSet.Kind.BROKER.component()) ? "" : component + ".";
        return "include \"%s.affinity\" (list (include \"%s\" .) .Values.%saffinity)"
                .formatted(prefix, standard, section);
    }

    private String component(String template) {
        return template.substring(prefix.length() + 1).split("\\.", 2)[0];
    }
}
