package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import java.util.List;
import java.util.stream.Collectors;

/** What prints {@code meta.properties} of all pods: in one line, since Maven writes something before each. */
public final class NodeFilesCommand {
    /** Start scripts find out some addresses, so only the file that Kafka was started with has them. It may have passwords, too. */
    private static final String WITH_ADDRESSES =
            "sh -c 'cat \"$0\"/meta.properties; cat /proc/[0-9]*/cmdline | tr \"\\0\" \"\\n\" | grep \"^[^-].*[.]properties$\" | sort -u"
                    + " | xargs sed -n \"/^advertised.listeners=/p\"' %s";

    private NodeFilesCommand() {}

    /** For all pods of an installation. */
    public static String of(List<KafkaSet> sets) {
        return sets.stream()
                .map(set -> "for pod in %s; do echo \"pod=$pod\"; kubectl exec -n %s \"$pod\" -c %s -- %s; done"
                        .formatted(
                                Shell.words(set.pods()),
                                Shell.word(set.namespace()),
                                Shell.word(set.container().name()),
                                print(set)))
                .collect(Collectors.joining("; ", "{ ", "; } >meta.txt"));
    }

    private static String print(KafkaSet set) {
        OutsideServices services = new OutsideServices(List.of(set));
        String folder = Shell.word(set.logDirs().get(0));
        return set.isBroker() && set.listeners().ports().values().stream().anyMatch(services::leadToEachPod)
                ? WITH_ADDRESSES.formatted(folder)
                : "cat " + folder + "/meta.properties";
    }
}
