package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.takeover.collected.DescribedConfigs;
import io.github.kafkak8s.takeover.collected.RunningPod;
import io.github.kafkak8s.takeover.comparison.Changes;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.IdleSetting;
import io.github.kafkak8s.takeover.running.Installations;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the section about Kafka's settings: what is known of the old ones, which of the manifests are idle, and which change. */
public final class SettingsSection {
    private SettingsSection() {}

    public static String ofTakeover(List<KafkaSet> sets, Changes changes) {
        return text(sets, true, changes);
    }

    public static String ofMove(Installations.Found old, Changes changes) {
        return text(old instanceof Installations.Workloads running ? running.sets() : List.of(), false, changes);
    }

    /** @param sets none for a custom resource */
    private static String text(List<KafkaSet> sets, boolean isTakeover, Changes compared) {
        String changes = compared.settings().stream().map(SettingsSection::row).collect(Collectors.joining());
        List<IdleSetting> idle = sets.stream()
                .flatMap(set -> IdleSetting.of(set).stream())
                .distinct()
                .toList();
        idle.forEach(setting -> setting.field().became(Outcome.LEFT, setting.reason()));
        String unread =
                bullets(sets.stream().flatMap(set -> set.running().stream()).flatMap(RunningPod::unread));
        String dynamic = bullets(sets.stream()
                .flatMap(set -> set.runningSettings().stream())
                .flatMap(pod -> pod.described().stream().flatMap(described -> dynamic(pod.pod(), described)))
                .distinct());
        return "\n"
                + TextFile.of(SettingsSection.class, "settings.md")
                        .when("RESOURCE", sets.isEmpty())
                        .when("COLLECTED", sets.stream().anyMatch(KafkaSet::isCollected))
                        .when("UNREAD", !unread.isEmpty())
                        .with("UNREAD", unread)
                        .when("IDLE", !idle.isEmpty())
                        .with("IDLE", bullets(idle.stream().map(one -> one.field() + ": " + one.reason() + ".")))
                        .when("DYNAMIC", !dynamic.isEmpty())
                        .when("TAKEOVER", isTakeover)
                        .with("DYNAMIC", dynamic)
                        .when("CHANGES", !changes.isEmpty())
                        .with("CHANGES", changes)
                        .text();
    }

    private static Stream<String> dynamic(RunningPod pod, DescribedConfigs described) {
        return Stream.concat(
                described.clusterWide().entrySet().stream().map(setting -> "all brokers: " + setting),
                described.ofThisBroker().entrySet().stream().map(setting -> pod.name() + ": " + setting));
    }

    static String bullets(Stream<String> lines) {
        return lines.map(line -> "- " + OutcomeTable.plain(line) + "\n").collect(Collectors.joining());
    }

    private static String row(Changes.Setting setting) {
        return Stream.of(setting.key(), setting.before(), setting.after())
                .map(OutcomeTable::code)
                .collect(Collectors.joining(" | ", "| " + setting.servers() + " | ", " |\n"));
    }
}
