package io.github.kafkak8s.chart.discovery;

import static io.github.kafkak8s.chart.discovery.Toys.fields;
import static io.github.kafkak8s.chart.discovery.Toys.items;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Optional items whose names contain a value, so that neither a position nor a constant tells which item is which. */
class ItemsByNameTest {

    @Test
    void eachItemGetsItsOwnCondition() {
        assertThat(Toys.template(toy -> fields("a", names(toy)), Toys.NAME, Toys.ON, Toys.TLS))
                .isEqualTo("""
                a:
                {{- /* Switch */}}
                {{- if .Values.on }}
                - {{ .Release.Name }}-ui
                {{- end }}
                {{- /* Encryption */}}
                {{- if .Values.tls }}
                - {{ .Release.Name }}-ca
                {{- end }}
                - {{ .Release.Name }}-test
                - mine
                """);
    }

    /** Documents are sorted by name, so the name of the release decides which comes first. */
    @Test
    void documentsMayChangeTheirOrder() {
        String file = Toys.file(
                toy -> names(toy).stream()
                        .sorted(Comparator.comparing(Object::toString))
                        .<Object>map(name -> fields("name", name))
                        .toList(),
                Toys.NAME,
                Toys.ON,
                Toys.TLS);

        assertThat(file)
                .contains("{{- if .Values.on }}\n---\nname: {{ .Release.Name }}-ui\n{{- end }}\n")
                .contains("{{- if .Values.tls }}\n---\nname: {{ .Release.Name }}-ca\n{{- end }}\n")
                .containsOnlyOnce("name: {{ .Release.Name }}-test\n")
                .containsOnlyOnce("name: mine\n");
    }

    private static List<Object> names(Toy toy) {
        return items(
                toy.on() ? toy.name() + "-ui" : null,
                toy.tls() ? toy.name() + "-ca" : null,
                toy.name() + "-test",
                "mine");
    }
}
