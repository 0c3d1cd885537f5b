package io.github.kafkak8s.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.golden.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final Pattern NUMBERED_PLACEHOLDER = Pattern.compile("%[0-9]+[$][sd]");

    private static final String NESTED = """
            first
            #@if OUTER
            #@ A comment.
            #@if INNER
            @VALUE@
            #@else
            not inner
            #@end
            #@else
            not outer
            #@end
            last
            """;

    private static TextFile file(String text) {
        return TextFile.ofText("a.sh", text);
    }

    @Test
    void valuesAreInsertedAsTheyAre() {
        assertThat(file("echo @A@@B@ \"$@\" @A@\n")
                        .with("A", "@B@")
                        .with("B", "$1\\")
                        .text())
                .isEqualTo("echo @B@$1\\ \"$@\" @B@\n");
    }

    @Test
    void aPlaceholderThatIsAWholeLineStandsForAnyNumberOfLines() {
        TextFile file = file("a\n\n@LINES@\nz\n");

        assertThat(file.with("LINES", "").text()).isEqualTo("a\n\nz\n");
        assertThat(file.with("LINES", "b").text()).isEqualTo("a\n\nb\nz\n");
        assertThat(file.with("LINES", "b\nc\n\n").text()).isEqualTo("a\n\nb\nc\n\nz\n");
    }

    @Test
    void onlyRenderedLinesNeedValuesAndConditions() {
        assertThat(file(NESTED).when("OUTER", false).text()).isEqualTo("first\nnot outer\nlast\n");
        assertThat(file(NESTED).when("OUTER", true).when("INNER", false).text()).isEqualTo("first\nnot inner\nlast\n");
        assertThat(file(NESTED)
                        .when("OUTER", true)
                        .when("INNER", true)
                        .with("VALUE", 7)
                        .text())
                .isEqualTo("first\n7\nlast\n");
    }

    @Test
    void windowsLineEndingsGiveTheSameText() {
        assertThat(file(NESTED.replace("\n", "\r\n"))
                        .when("OUTER", true)
                        .when("INNER", true)
                        .with("VALUE", 7)
                        .inline())
                .isEqualTo("first\n7\nlast");
    }

    @Test
    void missingAndUnknownNamesAreErrors() {
        assertThatThrownBy(file(NESTED)::text).hasMessage("a.sh needs a value for OUTER");
        assertThatThrownBy(file("@A@")::text).hasMessage("a.sh needs a value for A");
        assertThatThrownBy(() -> file(NESTED).with("OUTER", 1)).hasMessage("a.sh has no placeholder OUTER");
        assertThatThrownBy(() -> file(NESTED).when("VALUE", true)).hasMessage("a.sh has no condition VALUE");
        assertThatThrownBy(() -> TextFile.of(TextFile.class, "b.sh"))
                .hasMessage("io.github.kafkak8s.text has no resource b.sh");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '#@if A'                     | a.sh lacks the #@end of A
            '#@end'                      | a.sh has an unexpected line: #@end
            '#@if A;#@else;#@else;#@end' | a.sh has an unexpected line: #@else
            '#@fi'                       | a.sh has an unexpected line: #@fi
            'a;  #@if A'                 | a.sh has an unexpected line:   #@if A
            """)
    void malformedConditionsAreErrors(String lines, String message) {
        assertThatThrownBy(() -> file(lines.replace(';', '\n'))).hasMessage(message);
    }

    /** A text that needs the same value twice is easier to read with names. */
    @ParameterizedTest
    @ValueSource(strings = {"description", "generator-core"})
    void noSourceHasNumberedPlaceholders(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Samples.root().resolve(module).resolve("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(NUMBERED_PLACEHOLDER
                                    .matcher(Files.readString(file))
                                    .find())
                            .as("%s has a numbered placeholder; use TextFile", file)
                            .isFalse());
        }
    }
}
