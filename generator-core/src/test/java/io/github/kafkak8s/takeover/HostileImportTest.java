package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.HostileTexts;
import io.github.kafkak8s.output.ScratchFolder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;

/** Whatever stands in the input, an import describes it or refuses it in its own words, and what it writes compiles. */
class HostileImportTest {
    private static final String POLICY = """
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: clients
            spec:
              podSelector: {}
              ingress:
              - ports:
                - port: 9000
                  endPort: 32000
                from:
                - ipBlock:
                    cidr: 10.0.0.0/8
                - namespaceSelector:
                    matchLabels:
                      team: shop
                  podSelector:
                    matchExpressions:
                    - key: app
                      operator: In
                      values: [cart]
            """;

    private static int described;

    /** A fixture with some of its lines, or parts of them, replaced, doubled or taken away. */
    @Provide
    Arbitrary<String> damaged() {
        Arbitrary<Integer> where = Arbitraries.integers().between(0, 10_000);
        Arbitrary<String> text = Arbitraries.oneOf(
                Arbitraries.of(HostileTexts.withBroken().values()),
                Arbitraries.strings().ofMaxLength(20));
        Arbitrary<List<Damage>> damages = Combinators.combine(where, Arbitraries.of(Damage.Kind.values()), text)
                .as(Damage::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
        return Combinators.combine(Arbitraries.of(Source.values()), damages).as((source, all) -> {
            List<String> lines = new java.util.ArrayList<>(
                    (source.objects() + POLICY).lines().toList());
            all.forEach(damage -> damage.to(lines));
            return String.join("\n", lines);
        });
    }

    record Damage(int where, Kind kind, String text) {
        enum Kind {
            VALUE,
            LINE,
            TWICE,
            GONE
        }

        void to(List<String> lines) {
            int index = where % lines.size();
            String line = lines.get(index);
            switch (kind) {
                case VALUE -> lines.set(index, line.replaceFirst(": .*", "") + ": " + text);
                case LINE -> lines.set(index, text);
                case TWICE -> lines.add(index, line);
                case GONE -> lines.remove(index);
            }
        }
    }

    @Property(tries = 1500, seed = "20261221")
    void anImportDescribesOrRefuses(@ForAll("damaged") String objects) {
        AnyImport.of(objects, AnyImport.NODE_FILES)
                .filter(result -> ++described % 40 == 0)
                .ifPresent(HostileImportTest::compile);
    }

    private static void compile(Import.Result result) {
        try (ScratchFolder folder = ScratchFolder.of(Map.of())) {
            assertThat(CompiledSource.define(folder.path(), result.className(), result.source()))
                    .isEqualTo(result.cluster());
        } catch (IOException | ReflectiveOperationException e) {
            throw new AssertionError(result.source(), e);
        }
    }

    @AfterContainer
    static void someWereDescribed() {
        assertThat(described).as("descriptions of damaged installations").isGreaterThan(100);
    }

    @Property(tries = 500, seed = "20261221")
    void anyTextIsReadOrRefused(@ForAll String text, @ForAll String files) {
        AnyImport.of(text, files);
    }
}
