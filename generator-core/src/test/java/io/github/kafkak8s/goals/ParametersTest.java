package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Maven passes on of lists and flags that people typed. */
class ParametersTest {
    @Test
    void namesLoseBlanksAndEmptyElements() {
        assertThat(Parameters.names(Arrays.asList("a:b", "\n  c:d", null, "", "e,\n f", "a:b")))
                .containsExactly("a:b", "c:d", "e", "f");
    }

    @Test
    void filesKeepOnlyTheBlanksWithinTheirNames() {
        File base = new File("module").getAbsoluteFile();
        File other = new File("all.md").getAbsoluteFile();

        assertThat(Parameters.files(
                        Arrays.asList("my plan.md", " out\\plan.json", null, other.getPath()), base.toPath()))
                .map(Path::toFile)
                .containsExactly(new File(base, "my plan.md"), new File(base, "out/plan.json"), other);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "FALSE", "no", "off", "0", ""})
    void whatMeansFalseIsFalse(String word) {
        assertThat(Parameters.flag("chart", word)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "true\r"})
    void trueMayHaveCapitalsAndBlanks(String word) {
        assertThat(Parameters.flag("chart", word)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "1", "on", "'true'", "ture"})
    void otherWordsAreNotTakenForFalse(String word) {
        assertThatThrownBy(() -> Parameters.flag("chart", word))
                .hasMessage("kafka-k8s.chart: \"" + word + "\" is neither true nor false. Write true or false.");
    }
}
