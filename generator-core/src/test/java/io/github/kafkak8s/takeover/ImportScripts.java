package io.github.kafkak8s.takeover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The texts with shell commands that {@code import} writes or prints. */
public final class ImportScripts {
    private ImportScripts() {}

    /** The pages and scripts of takeovers with each kind of login, and of two moves, by a name for messages. */
    public static Map<String, String> files() {
        List<Import.Result> results = List.of(
                Source.BITNAMI_31.read(ImportTest.ALL),
                Source.YOLEAN.read(ImportTest.ALL),
                Source.STRIMZI.read(ImportTest.ALL),
                Attempt.ofCase("one-user").run(),
                Attempt.ofCase("one-user").mirror().run(),
                Attempt.ofCase("plain-users-only")
                        .accept("listener:INTERNAL")
                        .replace("CLIENT:SASL_PLAINTEXT", "CLIENT:SASL_SSL")
                        .run(),
                CollectedTest.COLLECTED
                        .replace("clusterIP: None", "clusterIP: 10.96.0.4")
                        .run());
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < results.size(); i++) {
            String prefix = "import " + i + ": ";
            results.get(i).files().forEach((name, text) -> files.put(prefix + name, text));
        }
        return files;
    }

    /** The commands that save {@code meta.properties}, with and without the advertised addresses. */
    public static List<String> nodeFilesCommands() {
        List<String> commands = new ArrayList<>();
        for (String installation : List.of("bitnami-31", "bitnami-22")) {
            Attempt.of(installation)
                    .refusal()
                    .lines()
                    .filter(line -> line.endsWith(">meta.txt"))
                    .forEach(commands::add);
        }
        return commands;
    }
}
