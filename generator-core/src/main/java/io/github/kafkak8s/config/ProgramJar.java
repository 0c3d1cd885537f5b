package io.github.kafkak8s.config;

import io.github.kafkak8s.layout.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;

/** The programs that pods run. The module pod-programs builds these jars, with the same bytes on every machine. */
public enum ProgramJar {
    /** The package {@code mirror}. */
    MIRROR("mirror.jar"),
    /** The package {@code node}. */
    NODE("node.jar"),
    /** The package {@code provisioner}. */
    PROVISIONER("provisioner.jar"),
    /** The package {@code sidecar}. */
    SIDECAR("sidecar.jar");

    private final String file;
    private final String base64;
    private final String sha256;

    ProgramJar(String file) {
        byte[] bytes = read(file);
        this.file = file;
        this.base64 = Base64.getEncoder().encodeToString(bytes);
        this.sha256 = Sha256.hex(bytes);
    }

    /** The name of the jar, and its key in the ConfigMap. */
    public String file() {
        return file;
    }

    /** The jar in Base64, for {@code binaryData}. */
    public String base64() {
        return base64;
    }

    /** The jar's SHA-256, as {@code sha256sum} prints it. */
    public String sha256() {
        return sha256;
    }

    private static byte[] read(String file) {
        try (InputStream jar = ProgramJar.class.getResourceAsStream("/io/github/kafkak8s/programs/" + file)) {
            if (jar == null) {
                throw new IllegalStateException(file
                        + " is not on the class path. Add kafka-k8s-pod-programs, or build that module with Maven.");
            }
            return jar.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
