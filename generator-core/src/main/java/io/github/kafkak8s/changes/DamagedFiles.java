package io.github.kafkak8s.changes;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Committed files that are gone, cut off or no YAML any more: nobody knows what runs by them. */
final class DamagedFiles {
    /** Objects that say where records are, how many brokers have them, and who can connect. */
    private static final Pattern NEEDED = Pattern.compile(
            "[0-9]{2}-(statefulset|configmap|persistentvolume|persistentvolumeclaim|networkpolicy|service)-(.+)[.]yaml");
    /** More than any cluster has; each is looked at. */
    private static final int MOST_PODS = 10_000;

    private DamagedFiles() {}

    /** Names them, and returns the files with the rendered ones in their place: nothing else is to be said of them. */
    static SortedMap<String, String> replace(
            Map<String, String> committed, Map<String, String> rendered, Findings findings) {
        SortedMap<String, String> whole = new TreeMap<>(committed);
        new TreeMap<>(committed).forEach((file, text) -> {
            String now = rendered.get(file);
            String damage = text.equals(now) || !file.endsWith(".yaml") ? "" : damage(file, text, now);
            if (!damage.isEmpty()) {
                whole.compute(file, (name, damaged) -> now);
                report(file, damage, findings);
            }
        });
        return whole;
    }

    private static void report(String file, String damage, Findings findings) {
        Matcher needed = NEEDED.matcher(file);
        if (needed.matches()) {
            findings.refuse(new Refusal(
                    Harm.UNREADABLE,
                    needed.group(2),
                    file,
                    "",
                    "",
                    "The committed file " + damage
                            + ". Without it, kafka-k8s cannot check that the running cluster keeps its "
                            + (needed.group(1).matches("networkpolicy|service") ? "clients." : "records."),
                    "Restore the file from Git."));
        } else {
            findings.note(Effect.NONE, file + " " + damage + ", so changes to this file cannot be checked.");
        }
    }

    /** What is wrong with a file; empty if nothing is. */
    private static String damage(String file, String text, String now) {
        if (text.isBlank()) {
            return "is missing or empty";
        }
        try {
            Part object = object(text);
            Matcher needed = NEEDED.matcher(file);
            if (!needed.matches()) {
                return "";
            }
            if (!text.endsWith("\n") || !isWhole(needed.group(1), object, now == null ? new Part(null) : object(now))) {
                return "is incomplete";
            }
            RunningSet pods = RunningSet.of(new Part(null), object);
            if (pods.clusterId().equals(Optional.of(""))) {
                return "has a " + RenderedFormat.FILE + " with an empty cluster-id";
            }
            return pods.hasIds() ? "" : "has a start.sh whose node ids or cluster id cannot be read";
        } catch (IllegalArgumentException e) {
            return e.getMessage().lines().findFirst().orElse("");
        }
    }

    private static Part object(String text) {
        return new Part(Yaml.readAll(text).stream().findFirst().orElse(null));
    }

    private static boolean isWhole(String kind, Part object, Part rendered) {
        return object.at("kind").text().equalsIgnoreCase(kind)
                && !object.name().isEmpty()
                && (!kind.equals("statefulset") || hasVolumes(RunningSet.of(object, new Part(null))))
                && Stream.of("spec/template/spec/volumes", "data/start.sh")
                        .map(path -> path.split("/", -1))
                        .noneMatch(path ->
                                object.at(path).isEmpty() && !rendered.at(path).isEmpty());
    }

    /** Whether it has a sensible number of pods, and a volume for each mount: claim templates are its last lines. */
    private static boolean hasVolumes(RunningSet set) {
        Part replicas = set.object().at("spec", "replicas");
        int pods = replicas.number(replicas.isEmpty() ? 1 : -1);
        List<Part> containers = set.podSpec().at("containers").items();
        Set<String> volumes = Stream.concat(
                        set.podSpec().at("volumes").items().stream()
                                .map(volume -> volume.at("name").text()),
                        set.claimTemplates().stream().map(Part::name))
                .collect(Collectors.toSet());
        return pods >= 0
                && pods <= MOST_PODS
                && !containers.isEmpty()
                && containers.stream()
                        .flatMap(container -> container.at("volumeMounts").items().stream())
                        .allMatch(mount -> volumes.contains(mount.at("name").text()));
    }
}
