package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.Thorough;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real processes that write the same folder: killed at any time, and several at once. */
class KilledWritesTest extends OutputFolderCase {
    private static final int MOST_MILLISECONDS = 40;

    @Test
    @Tag("thorough")
    void aKilledBuildLeavesAWholeFolder() throws IOException, InterruptedException {
        Random random = new Random();
        int unfinished = 0;
        int rounds = Thorough.rounds(5, 200);
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("OWNERS"), "me\n");
        for (int round = 0; round < rounds; round++) {
            Process writer = start(Integer.MAX_VALUE);
            assertThat(writer.inputReader().readLine()).isEqualTo("The first is written.");
            Thread.sleep(random.nextInt(MOST_MILLISECONDS));
            writer.destroyForcibly().waitFor();

            unfinished += Files.exists(folder.resolve("inventory.sha256")) ? 0 : 1;
            ManyWrites.checkIsWhole(output.committed());
            ManyWrites.write(folder, round);
            ManyWrites.checkIsWhole(output.committed());
            assertThat(folder.resolve("OWNERS")).hasContent("me\n");
            assertThat(folder.getParent()).isDirectoryContaining(folder::equals);
            assertThat(names(folder)).hasSize(6);
        }
        System.out.println(rounds + " processes killed, " + unfinished + " of them while they moved files");
    }

    @Test
    @Tag("thorough")
    void buildsAtTheSameTimeWaitForEachOther() throws IOException, InterruptedException {
        int times = Thorough.rounds(50, 1000);
        ManyWrites.write(folder, 0);
        List<Process> writers = List.of(start(times), start(times));
        try {
            while (writers.stream().anyMatch(Process::isAlive)) {
                ManyWrites.checkIsWhole(output.committed());
            }
            for (Process writer : writers) {
                assertThat(writer.waitFor())
                        .as(() -> writer.inputReader().lines().collect(Collectors.joining("\n")))
                        .isZero();
            }
        } finally {
            writers.forEach(Process::destroyForcibly);
        }
    }

    private Process start(int times) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ManyWrites.class.getName(),
                        folder.toString(),
                        Integer.toString(times))
                .redirectErrorStream(true)
                .start();
    }

    private static URL[] classPath() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /** Maven loads the plugin once for each set of its dependencies, and may build the modules in parallel. */
    @Test
    void threadsWaitForEachOtherInAllClassLoaders() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            URLClassLoader loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader());
            writers.add(threads.submit(() -> loader.loadClass(ManyWrites.class.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[] {folder.toString(), "50"})));
        }
        for (Future<?> writer : writers) {
            writer.get();
        }
        threads.shutdown();
        ManyWrites.checkIsWhole(output.committed());
    }
}
