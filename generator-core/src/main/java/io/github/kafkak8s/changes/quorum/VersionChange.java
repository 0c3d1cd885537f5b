package io.github.kafkak8s.changes.quorum;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.config.versions.FeatureLevels;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KafkaVersion;
import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Another line of Kafka: its metadata goes one way only. */
public final class VersionChange {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4}\\.\\d{1,4})\\.\\d{1,4}");

    private VersionChange() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        protocol(before, after, findings);
        FeatureChange.check(before, after, findings);
        Matcher old = VERSION.matcher(before.versionLabel());
        Matcher now = VERSION.matcher(after.versionLabel());
        if (!old.matches() || !now.matches() || before.common(after).isEmpty()) {
            return;
        }
        String line = now.group(1);
        int newer = Version.parse(line).compareTo(Version.parse(old.group(1)));
        if (newer != 0) {
            report(newer, line, before, after, findings);
        }
    }

    /** Brokers with ZooKeeper write records and requests that an older Kafka reads, as long as it is set. */
    private static void protocol(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            String old = was.setting(RenderedKeys.PROTOCOL_VERSION);
            String now = is.setting(RenderedKeys.PROTOCOL_VERSION);
            if (!old.isEmpty() && !old.equals(now)) {
                findings.note(
                        Effect.ONE_WAY,
                        was.name() + ": " + RenderedKeys.PROTOCOL_VERSION + " changes from " + old + " to "
                                + (now.isEmpty() ? "the default of Kafka " + after.versionLabel() : now)
                                + ". After that, older Kafka versions cannot start with this data.");
            }
        });
    }

    private static void defaults(RunningCluster before, RunningCluster after, RunningSet brokers, Findings findings) {
        if (before.version().isEmpty() || after.version().isEmpty()) {
            return;
        }
        String changed = BrokerKeys.changedDefaults(
                        before.version().get(), after.version().get())
                .entrySet()
                .stream()
                .filter(key -> !brokers.settings().containsKey(key.getKey()))
                .map(key -> key.getKey() + " from " + key.getValue().get(0) + " to "
                        + key.getValue().get(1))
                .collect(Collectors.joining(", "));
        if (!changed.isEmpty()) {
            findings.note(
                    Effect.ROLLING_RESTART,
                    "Kafka " + after.versionLabel() + " changes these defaults: " + changed
                            + ". To keep an old default, set it in the description.");
        }
    }

    private static void report(int newer, String line, RunningCluster before, RunningCluster after, Findings findings) {
        // With ZooKeeper there is one line only.
        RunningSet brokers = after.brokers().orElseThrow();
        if (newer < 0) {
            if (findings.refuses(Harm.BELOW_FINALIZED, before.name())) {
                return;
            }
            findings.refuse(new Refusal(
                    Harm.OLDER_KAFKA,
                    before.name(),
                    "version",
                    before.versionLabel(),
                    after.versionLabel(),
                    "An older Kafka cannot start with a newer metadata.version, and you cannot lower the metadata.version.",
                    "Keep version " + before.versionLabel()
                            + ", unless metadata.version still shows the older Kafka in the column FinalizedVersionLevel. To check, run: "
                            + KafkaCommand.of(brokers, "kafka-features", KafkaCommand.server(brokers) + " describe")));
        } else {
            if (line.startsWith("4.") && before.versionLabel().startsWith("3.")) {
                findings.note(
                        Effect.ONE_WAY,
                        "Kafka " + after.versionLabel()
                                + " rejects clients older than 2.1 (KIP-896). Update old clients first, including non-Java clients.");
            }
            defaults(before, after, brokers, findings);
            if (!KafkaVersion.LINES.contains(line)) {
                // Somebody gave the description another image.
                return;
            }
            if (!FeatureChange.isOlder(after.finalizedVersion(), line)) {
                return;
            }
            findings.afterwards(
                    Effect.ONE_WAY,
                    "Later, when you are sure that you will not downgrade, finalize Kafka " + line
                            + ". You cannot undo this step, and the cluster runs without it."
                            + " Set provisioning(p -> p.finalizedVersion(…)) in a later change, or run the command.",
                    KafkaCommand.of(
                            brokers,
                            "kafka-features",
                            KafkaCommand.server(brokers) + " " + FeatureLevels.upgrade(line)));
        }
    }
}
