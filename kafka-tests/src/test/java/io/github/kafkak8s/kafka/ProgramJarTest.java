package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.build.ProgramPacker;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.provisioner.Provisioner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One jar runs in the images of all Kafka versions, so each version's libraries must compile the program to the same bytes. */
@Tag("settings")
class ProgramJarTest {
    private static final Path SOURCES = Samples.root().resolve("pod-programs/src/main/java");

    @ParameterizedTest
    @EnumSource
    void thisKafkaCompilesToThePackedJar(ProgramJar program) throws IOException {
        byte[] compiled = ProgramPacker.jar(SOURCES, program.file().replace(".jar", ""));

        assertThat(Sha256.hex(compiled)).isEqualTo(program.sha256());
    }

    @Test
    void theTestsRunThePackedProvisioner() {
        assertThat(Provisioner.class.getProtectionDomain().getCodeSource().getLocation())
                .asString()
                .endsWith("/provisioner.jar");
    }
}
