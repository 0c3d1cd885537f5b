package io.github.kafkak8s.chart.discovery;

import static io.github.kafkak8s.chart.discovery.Toys.fields;
import static io.github.kafkak8s.chart.discovery.Toys.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Places that depend on several switches at once. */
class SwitchedLinesTest {

    @Test
    void linesWithTwoExplanationsShareOneIf() {
        assertThat(template(toy -> fields("a", toy.on() ? "x=1\ny=2\n" : "x=3\ny=4\n"), Toys.ON))
                .isEqualTo("""
                a: |
                  {{- /* Switch */}}
                  {{- if .Values.on }}
                  x=1
                  y=2
                  {{- else }}
                  x=3
                  y=4
                  {{- end }}
                """);
    }

    @Test
    void aLineIsJoinedFromItsItems() {
        String template = template(
                toy -> fields(
                        "a",
                        "ports=" + (toy.tls() ? "TLS:1" : "OPEN:2") + ",CLIENT:3"
                                + (toy.on() ? ",MORE:" + toy.count() : "") + "\n"),
                Toys.TLS,
                Toys.ON,
                Toys.COUNT);

        assertThat(template).isEqualTo("""
                a: |
                  {{- $items := list }}
                  {{- /* Encryption */}}
                  {{- if .Values.tls }}
                  {{- $items = append $items "TLS:1" }}
                  {{- else }}
                  {{- $items = append $items "OPEN:2" }}
                  {{- end }}
                  {{- $items = append $items "CLIENT:3" }}
                  {{- /* Switch */}}
                  {{- if .Values.on }}
                  {{- $items = append $items (printf "MORE:%d" (int .Values.count)) }}
                  {{- end }}
                  ports={{ join "," $items }}
                """);
    }

    @Test
    void aThirdExplanationIsAnElseIf() {
        assertThat(template(toy -> fields("a", toy.on() ? 1L : toy.tls() ? 2L : 3L), asSwitch(Toys.ON), Toys.TLS))
                .isEqualTo("""
                {{- /* Switch */}}
                {{- if .Values.on }}
                a: 1
                {{- else if .Values.tls }}
                a: 2
                {{- else }}
                a: 3
                {{- end }}
                """);
    }

    /** Among a hundred values, some chain of conditions would fit a few probes by chance. */
    @Test
    void onlySwitchesBeginAChain() {
        assertThatThrownBy(() -> template(toy -> fields("a", toy.on() ? 1L : toy.tls() ? 2L : 3L), Toys.ON, Toys.TLS))
                .hasMessageContaining("no value explains it");
    }

    private static Lens<Toy> asSwitch(Lens<Toy> lens) {
        return new Lens<>(
                lens.helm(),
                lens.says(),
                lens.type(),
                lens.standard(),
                lens.set(),
                lens.probes(),
                true,
                Optional.empty());
    }

    @Test
    void aRangeOfDocumentsCanHaveAGuard() {
        String file = Toys.file(
                toy -> toy.on()
                        ? LongStream.range(0, toy.count())
                                .<Object>mapToObj(i -> fields("i", i))
                                .toList()
                        : List.of(),
                Toys.ON,
                Toys.COUNT);

        assertThat(file).isEqualTo("""
                {{- /* Switch */}}
                {{- if .Values.on }}
                {{- range $i := until (int .Values.count) }}
                ---
                i: {{ $i }}
                {{- end }}
                {{- end }}
                """);
    }
}
