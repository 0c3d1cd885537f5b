package io.github.kafkak8s.config;

import io.github.kafkak8s.layout.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;

/**
 * The programs that pods run: packages of this library, compiled. They are resources, so that every build of this library has the
 * same bytes, whatever its compiler; a test compares them with the sources.
 */
public enum ProgramJar {
    /** The package {@code mirror}. */
    MIRROR("mirror.jar"),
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

    /** Its name here, and in the ConfigMap. */
    public String file() {
        return file;
    }

    /** The jar, as {@code binaryData} has it. */
    public String base64() {
        return base64;
    }

    /** Its SHA-256, as {@code sha256sum} prints it. */
    public String sha256() {
        return sha256;
    }

    private static byte[] read(String file) {
        try (InputStream jar = ProgramJar.class.getResourceAsStream(file)) {
            return jar.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
