package io.github.kafkak8s.setups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.golden.Samples;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each statement of the older setups has its effect in a golden. */
class OlderSetupsTest {
    static Stream<Arguments> facts() throws IOException {
        List<Arguments> facts = new ArrayList<>();
        for (OlderSetup setup : OlderSetup.all()) {
            setup.facts().forEach(fact -> facts.add(Arguments.of(setup.sample(), fact.says(), setup, fact)));
        }
        return facts.stream();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("facts")
    void aStatementHasItsEffectOrAReason(String sample, String says, OlderSetup setup, Statement fact)
            throws IOException {
        assertThat(fact.isShown())
                .as("a golden file or a reason")
                .isNotEqualTo(!fact.why().isEmpty());
        if (!fact.isShown()) {
            return;
        }
        assertThat(fact.model()).as("how a description says it").isNotEmpty();
        assertThat(fact.path().isEmpty())
                .as("a path or a line")
                .isNotEqualTo(fact.line().isEmpty());
        GoldenFile golden = GoldenFile.read(Samples.root().resolve(setup.golden(fact)));
        if (fact.path().isEmpty()) {
            assertThat(golden.lines()).as("lines of %s", setup.golden(fact)).contains(fact.line());
        } else {
            assertThat(golden.value(fact.path()).orElse(null))
                    .as("%s of %s", fact.path(), setup.golden(fact))
                    .isEqualTo(fact.value());
        }
    }
}
