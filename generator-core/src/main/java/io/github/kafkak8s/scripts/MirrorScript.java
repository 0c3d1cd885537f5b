package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.MirrorProperties;
import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.pod.KafkaScripts;
import io.github.kafkak8s.text.TextFile;

/** Renders {@code mirror.sh}. */
public final class MirrorScript {
    /** The environment variable with the password for the old cluster. */
    public static final String PASSWORD = "OLD_PASSWORD";

    private MirrorScript() {}

    public static String of(MirrorMaker mirror) {
        KafkaScripts scripts = mirror.settings().image().scripts().orElse(KafkaScripts.APACHE);
        return TextFile.of(MirrorScript.class, "mirror.sh")
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("NO_RESTART", NoRestart.MARK)
                .with("JAR", ProgramJar.MIRROR.file())
                .with("KAFKA_RUN_CLASS", scripts.path("kafka-run-class"))
                .when("LOGIN", mirror.login().isPresent())
                .with("PASSWORD", PASSWORD)
                .with("QUOTED_PASSWORD", MirrorProperties.QUOTED_PASSWORD)
                .text();
    }
}
