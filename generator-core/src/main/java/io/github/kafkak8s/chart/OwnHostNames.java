package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.template.Expression;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplateNode.Either;
import io.github.kafkak8s.chart.template.TemplateNode.Fields;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.TemplateNode.One;
import io.github.kafkak8s.chart.template.TemplateNode.Overridable;
import io.github.kafkak8s.chart.template.TemplateNode.Verbatim;
import io.github.kafkak8s.layout.Names;
import java.util.List;

/** Lets values replace the annotation for newer ExternalDNS. Flux and Kustomize reject YAML that has a key twice. */
final class OwnHostNames {
    private OwnHostNames() {}

    static TemplateNode preferred(TemplateNode template) {
        return template.withMaps(OwnHostNames::inMap);
    }

    private static Fields inMap(Fields map) {
        List<Expression> values = map.members().stream()
                .filter(Verbatim.class::isInstance)
                .map(member -> ((Verbatim) member).all())
                .toList();
        return values.isEmpty()
                ? map
                : new Fields(map.members().stream()
                        .<Member>map(
                                member -> member instanceof One one && Names.NEWER_HOST_ANNOTATION.equals(one.key())
                                        ? one.with(overridable(one.node(), values))
                                        : member)
                        .toList());
    }

    private static TemplateNode overridable(TemplateNode host, List<Expression> values) {
        return host instanceof Either either
                ? new Either(
                        either.condition(), overridable(either.then(), values), overridable(either.otherwise(), values))
                : new Overridable(host, values);
    }
}
