package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the command that saves {@code meta.properties} of all pods to {@code meta.txt}. */
public final class NodeFilesCommand {
    private NodeFilesCommand() {}

    /** The command for all StatefulSets of an installation, in one line. */
    public static String of(List<KafkaSet> sets) {
        return sets.stream().map(NodeFilesCommand::print).collect(Collectors.joining("; ", "{ ", "; } >meta.txt"));
    }

    private static String print(KafkaSet set) {
        OutsideServices services = new OutsideServices(List.of(set));
        return TextFile.of(NodeFilesCommand.class, "node-files.sh")
                .when(
                        "ADDRESSES",
                        set.isBroker()
                                && set.listeners().ports().values().stream().anyMatch(services::leadToEachPod))
                .with("PODS", Shell.words(set.pods()))
                .with("NAMESPACE", Shell.word(set.namespace()))
                .with("CONTAINER", Shell.word(set.container().name()))
                .with("LOG_DIR", Shell.word(set.logDirs().get(0)))
                .inline();
    }
}
