package io.github.kafkak8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PackageCyclesTest {
    @Test
    void subpackageThatUsesItsCallerIsInACycle() {
        assertThat(PackageCycles.of(Map.of(
                        "config.Files", Set.of("config.tls.Script"),
                        "config.tls.Script", Set.of(),
                        "config.tls.Admin", Set.of("config.Paths"),
                        "config.Paths", Set.of("config.Files"))))
                .containsExactly("config.tls uses config.Paths");
    }

    @Test
    void subpackagesThatUseEachOtherAreInACycle() {
        assertThat(PackageCycles.of(Map.of(
                        "check.pods.Hosts", Set.of("check.network.Peers"),
                        "check.pods.Labels", Set.of(),
                        "check.network.Peers", Set.of("check.pods.Labels"))))
                .containsExactly("check.network uses check.pods", "check.pods uses check.network");
    }

    @Test
    void subpackageMayUseOtherFilesOfItsParent() {
        assertThat(PackageCycles.of(Map.of(
                        "check.Check", Set.of("check.pods.Hosts", "check.Problems"),
                        "check.pods.Hosts", Set.of("check.Problems"),
                        "check.Problems", Set.of("java.util.List"))))
                .isEmpty();
    }
}
