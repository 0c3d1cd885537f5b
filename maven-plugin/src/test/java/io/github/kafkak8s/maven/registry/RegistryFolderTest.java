package io.github.kafkak8s.maven.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryFolderTest {

    @ParameterizedTest
    @CsvSource({
        "oci://registry.example.com/charts, registry.example.com/charts/production/orders:1.0.0",
        "oci://registry.example.com/a/b_c/, registry.example.com/a/b_c/production/orders:1.0.0",
        "oci://localhost:5000, localhost:5000/production/orders:1.0.0",
        "oci://[::1]:5000/, [::1]:5000/production/orders:1.0.0"
    })
    void chartsGoIntoIt(String url, String chart) {
        assertThat(RegistryFolder.of(url).chart("Production/orders", "1.0.0")).hasToString(chart);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "registry.example.com/charts",
                "https://registry.example.com/charts",
                "oci://registry.example.com/charts:1.0.0",
                "oci://registry.example.com/charts@sha256:0",
                "oci:///charts",
                "oci://registry.example.com/Charts",
                "oci://registry.example.com//charts"
            })
    void otherUrlsAreRefused(String url) {
        assertThatThrownBy(() -> RegistryFolder.of(url))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("\"" + url.replaceFirst("//.*@", "//***@")
                        + "\" is not a valid registry URL. Use e.g. oci://registry.example.com/charts, with a lower-case path"
                        + " and without credentials or a version.");
    }

    @Test
    void aLoginInTheUrlIsNotRepeated() {
        assertThatThrownBy(() -> RegistryFolder.of("oci://ann:se@cret@registry.example.com/charts"))
                .hasMessageStartingWith("\"oci://***@registry.example.com/charts\" is not")
                .hasMessageNotContainingAny("ann", "cret@");
    }
}
