package io.github.kafkak8s.e2e;

import io.github.kafkak8s.output.ScratchFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What people type: needs {@code bash}, {@code kubectl} and {@code helm} on the PATH. */
record Shell(Path folder) {
    private static final int MINUTES = 20;
    private static final String OUTPUT = "output";

    /** Output of a script, which fails with its first command that does. */
    String run(String script) {
        // Reading a pipe would wait for the script's end, whatever the time limit.
        try (ScratchFolder scratch = ScratchFolder.of(Map.of(OUTPUT, ""))) {
            Path file = scratch.path().resolve(OUTPUT);
            Process process = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(file.toFile())
                    .start();
            process.getOutputStream().close();
            boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
            String output = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            if (!ended) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                throw new AssertionError("stopped after " + MINUTES + " minutes: " + script + "\n" + output);
            }
            if (process.exitValue() != 0) {
                throw new AssertionError(script + "\n" + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
