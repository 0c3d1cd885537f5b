package io.github.kafkak8s.maven.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.maven.library.LibraryException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelmLoaderTest {

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, linux-amd64",
        "Linux, aarch64, linux-arm64",
        "Mac OS X, x86_64, darwin-amd64",
        "Mac OS X, aarch64, darwin-arm64",
        "Windows 11, amd64, windows-amd64"
    })
    void artifactOfAMachine(String os, String arch, String artifact) throws LibraryException {
        assertThat(HelmLoader.platform(os, arch)).isEqualTo(artifact);
    }

    @Test
    void otherMachinesAreToldSo() {
        assertThatThrownBy(() -> HelmLoader.platform("Linux", "s390x"))
                .isInstanceOf(LibraryException.class)
                .hasMessage("Helm has no library for Linux on s390x, only for linux-amd64, linux-arm64, darwin-amd64,"
                        + " darwin-arm64, windows-amd64. Run the helm command yourself on the chart that kafka-k8s:generate"
                        + " writes.");
    }
}
