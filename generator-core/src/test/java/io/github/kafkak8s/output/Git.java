package io.github.kafkak8s.output;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak8s.golden.InstalledProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What git says.
 *
 * @param folder where it runs
 */
public record Git(Path folder) {
    public String run(String... arguments) {
        assumeTrue(InstalledProgram.onPath("git").isPresent(), "git is not on the PATH");
        List<String> command = new ArrayList<>(
                List.of("git", "-C", folder.toString(), "-c", "user.name=test", "-c", "user.email=test@example.com"));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            git.waitFor();
            return output;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(String.join(" ", command), e);
        }
    }
}
