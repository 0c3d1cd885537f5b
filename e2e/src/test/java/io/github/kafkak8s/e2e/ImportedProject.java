package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.takeover.CompiledSource;
import io.github.kafkak8s.takeover.Import;
import io.github.kafkak8s.takeover.TopicImport;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A project in which somebody imports a running installation, and then follows the generated page. */
final class ImportedProject {
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    private final Path folder;
    private final Import.Result imported;

    /** Imports by the messages of the goal, and writes what it would. */
    ImportedProject(Path folder, String namespace) throws IOException, ReflectiveOperationException {
        this.folder = folder;
        Shell shell = new Shell(folder);
        String objects = shell.run(KubernetesObjects.EXPORT + namespace);
        String message = catchThrowableOfType(ImportException.class, () -> read(objects, Optional.empty(), false))
                .getMessage();
        if (message.endsWith("-Dkafka-k8s.mirror=true")) {
            imported = read(objects, Optional.empty(), true);
        } else {
            shell.run(message.substring(message.indexOf('{')));
            imported = read(objects, Optional.of(TextFiles.read(folder.resolve("meta.txt"))), false);
        }
        assertThat(CompiledSource.define(folder, imported.className(), imported.source()))
                .isEqualTo(imported.cluster());
        System.out.println(imported.source());
        TextFiles.write(folder, imported.files());
    }

    private static Import.Result read(String objects, Optional<String> nodeFiles, boolean mirror) {
        return Import.of(new Import.Request(
                objects, nodeFiles, Optional.empty(), Set.of(), "com.example", "", "deploy", Optional.empty(), mirror));
    }

    KafkaCluster cluster() {
        return imported.cluster();
    }

    /** What {@code generate} writes. */
    void render(String output, KafkaCluster described) {
        Path own = folder.resolve(output).resolve(described.name());
        Generator.manifests(described)
                .forEach((name, text) ->
                        TextFiles.replace(own.resolve("manifests").resolve(name), text));
        Generator.chart(described, ChartInfo.of("1.0.0"))
                .forEach((name, text) -> TextFiles.replace(own.resolve("chart").resolve(name), text));
    }

    /** The commands of a section of the page, without those of Maven. */
    String section(int number) {
        String page = imported.page();
        int start = page.indexOf("\n## " + number + ".");
        return COMMANDS.matcher(page.substring(start, page.indexOf("\n## ", start + 1)))
                .results()
                .map(block -> block.group(1).replaceAll("(?m)( &&\n)?^mvn .*$", ""))
                .collect(Collectors.joining());
    }

    /** Runs the last step of the page. */
    List<io.github.kafkak8s.model.provisioning.Topic> importTopics() {
        new Shell(folder).run(section(5));
        return TopicImport.of(
                        TextFiles.read(folder.resolve("topics.txt")), cluster().name(), "com.example", "")
                .topics();
    }
}
