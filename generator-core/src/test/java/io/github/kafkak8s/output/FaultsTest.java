package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.output.FaultyDisk.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each operation of each write fails once, and is once where the process is killed. Readers then find the old version or the new
 * one, and files of others as they were. Git sees nothing else, and the next run writes the new version.
 *
 * <p>{@code -Pthorough} also kills the next run at each of its operations.
 */
class FaultsTest {
    /** Says what cannot be deleted now, which is much here. */
    private static final Logger LOG = Logger.getLogger(StagingFolder.class.getName());

    private static int operations;
    private static int faults;

    @TempDir
    Path parent;

    private Path project;
    private Git git;
    private ProjectFiles before;
    private SortedMap<String, SortedMap<String, String>> old;
    private ProjectFiles after;

    @BeforeAll
    static void beQuiet() {
        LOG.setLevel(Level.OFF);
    }

    @BeforeEach
    void makeRepository() throws IOException {
        project = Files.createDirectory(parent.resolve("project"));
        git = new Git(project);
        git.run("init", "--quiet", "--separate-git-dir=" + parent.resolve("git"));
    }

    @AfterAll
    static void report() {
        System.out.println(
                Written.values().length + " writes with " + operations + " operations: " + faults + " faults");
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("EnumOrdinal") // Any order of the kinds gives valid turns.
    void aFaultAtAnyOperationLeavesAWholeVersion(Written written) throws IOException {
        written.prepare(new FaultyDisk(Fault.ERROR, 0).wrapPath(project));
        git.run("add", "--all");
        before = ProjectFiles.in(project);
        old = readFolders();
        before.restore(project);
        FaultyDisk disk = new FaultyDisk(Fault.ERROR, 0);
        write(written, disk);
        after = ProjectFiles.in(project);

        operations += disk.operations();
        // The kinds of write share most operations, so they take turns unless the run is thorough.
        int step = Thorough.rounds(3, 1);
        for (int first = 1 + written.ordinal() % step; first <= disk.operations(); first += step) {
            checkFaults(written, Fault.ERROR, first);
            checkFaults(written, Fault.KILL, first);
            int second = 1;
            while (second < Thorough.rounds(0, Integer.MAX_VALUE) && checkFaults(written, Fault.KILL, first, second)) {
                second++;
            }
        }
    }

    /** Runs with a fault at each of these operations, and then without; says whether there were as many operations. */
    private boolean checkFaults(Written written, Fault fault, int... places) throws IOException {
        before.restore(project);
        String when = written + ", " + fault;
        for (int place : places) {
            when += " at operation " + place;
            FaultyDisk disk = new FaultyDisk(fault, place);
            String message = write(written, disk);
            if (!disk.hasFailed()) {
                return false;
            }
            if (fault == Fault.KILL) {
                checkGit(when);
            }
            checkVersions(when, readFolders());
            assertThat(message).as(when).doesNotContain("\n", "null");
        }
        faults++;
        write(written, new FaultyDisk(fault, 0));
        assertThat(ProjectFiles.in(project)).as(when).isEqualTo(after);
        return true;
    }

    /** What it says if it fails. */
    private String write(Written written, FaultyDisk disk) {
        try {
            written.write(disk.wrapPath(project));
            return "";
        } catch (OutputException e) {
            return e.getMessage();
        } catch (FaultyDisk.Killed e) {
            return "";
        }
    }

    /** What is there after the next goal has read each folder: this finishes what was begun. */
    private SortedMap<String, SortedMap<String, String>> readFolders() throws IOException {
        for (String kind : List.of("manifests", "chart")) {
            try (Stream<Path> paths = Files.walk(project)) {
                paths.filter(path -> path.endsWith("." + kind + ".tmp"))
                        .toList()
                        .forEach(staging -> new OutputFolder(staging.resolveSibling(kind)).committed());
            }
        }
        return ProjectFiles.in(project).wholes();
    }

    private void checkVersions(String when, SortedMap<String, SortedMap<String, String>> now) {
        Map<String, ?> fresh = after.wholes();
        SortedSet<String> all = new TreeSet<>(old.keySet());
        all.addAll(fresh.keySet());
        all.addAll(now.keySet());
        for (String whole : all) {
            assertThat((Object) now.get(whole)).as(when + ": " + whole).isIn(old.get(whole), fresh.get(whole));
        }
    }

    private void checkGit(String when) {
        assertThat(git.run("status", "--porcelain", "--untracked-files=all").lines())
                .as(when)
                .map(line -> line.substring(3))
                .allMatch(file -> Stream.of(old, after.wholes())
                                .flatMap(wholes -> wholes.values().stream())
                                .anyMatch(files -> files.containsKey(file))
                        // Still empty, so it hides nothing yet, and not itself.
                        || file.endsWith(".tmp/.gitignore"));
    }
}
