package io.github.kafkak8s.chart.frame;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the JinJava templates of the module {@code chart-templates}. */
final class FrameSource {
    private FrameSource() {}

    static String read(String name) {
        try (InputStream template = FrameSource.class.getResourceAsStream(name)) {
            if (template == null) {
                throw new IllegalStateException("chart-templates has no file " + name);
            }
            return new String(template.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
