package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplateNode.Constant;
import io.github.kafkak8s.chart.template.TemplateNode.Fields;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.TemplateNode.One;
import io.github.kafkak8s.chart.template.TemplateNode.Preferred;
import java.util.List;
import java.util.Optional;

/**
 * Labels and annotations of claim templates in a chart. Kubernetes refuses to update them, so at an upgrade, each StatefulSet keeps
 * its own.
 */
final class RunningClaims {
    private static final String STATEFUL_SETS = "/statefulset.yaml";
    private static final Member CLAIM = new One(Optional.empty(), "kind", new Constant("PersistentVolumeClaim"));

    private RunningClaims() {}

    /**
     * A template that prefers the labels and annotations of the running StatefulSet's claim templates to those of the description.
     *
     * @param prefix of the names of the chart's named templates
     * @param file of the template, in the folder of its component
     */
    static TemplateNode kept(String prefix, String file, TemplateNode template) {
        if (!file.endsWith(STATEFUL_SETS)) {
            return template;
        }
        String component = file.substring(0, file.indexOf('/'));
        return template.withMaps(map -> map.members().contains(CLAIM) ? inClaim(prefix, component, map) : map);
    }

    private static Fields inClaim(String prefix, String component, Fields claim) {
        return new Fields(claim.members().stream()
                .<Member>map(member -> member instanceof One one
                                && one.key().equals("metadata")
                                && one.node() instanceof Fields metadata
                        ? one.with(inMetadata(prefix, component, metadata))
                        : member)
                .toList());
    }

    /** The name is the first entry. The claim templates that the generator writes have constant names. */
    private static Fields inMetadata(String prefix, String component, Fields metadata) {
        List<Member> entries = metadata.members();
        if (entries.get(0) instanceof One first
                && first.key().equals("name")
                && first.node() instanceof Constant name) {
            String running =
                    "include \"%s.runningClaim\" (list $ \"%s\" \"%s\")".formatted(prefix, component, name.tree());
            return new Fields(List.of(first, new Preferred(running, entries.subList(1, entries.size()))));
        }
        return metadata;
    }
}
